package org.calx.bench.peer.exchangecore;

import exchange.core2.core.ExchangeApi;
import exchange.core2.core.ExchangeCore;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.CoreWaitStrategy;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.api.ApiAddUser;
import exchange.core2.core.common.api.ApiAdjustUserBalance;
import exchange.core2.core.common.api.ApiCancelOrder;
import exchange.core2.core.common.api.ApiCommand;
import exchange.core2.core.common.api.ApiMoveOrder;
import exchange.core2.core.common.api.ApiPlaceOrder;
import exchange.core2.core.common.api.binary.BatchAddSymbolsCommand;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.OrdersProcessingConfiguration;
import exchange.core2.core.common.config.PerformanceConfiguration;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * exchange-core's whole pipeline, margin on, under the commands in a file: {@code ExchangeCorePipeline FILE}. It runs on JDK 17 and no newer
 * one, so {@code bench core} starts it from this source, by that JDK, and it uses nothing of ours.
 *
 * <p>For each line on standard input it opens a new exchange, gives it all commands and answers {@code turn NANOSECONDS TRADES REFUSALS CPU_NANOSECONDS}. Its
 * threads end with the turn, because they would take a processor from whoever is next.
 */
public final class ExchangeCorePipeline {
    private static final int CURRENCY = 1;
    private static final int RING = 32_768;
    private static final long DEPOSIT = 1L << 50;
    private static final long MARGIN = 1_500;

    private final List<ApiCommand> commands = new ArrayList<>();
    private int accounts;
    private int instruments;
    private long trades;
    private long refusals;
    private long cpuNs;

    private ExchangeCorePipeline() {}

    /** Runs until standard input ends. */
    public static void main(String[] arguments) throws Exception {
        ExchangeCorePipeline pipeline = new ExchangeCorePipeline();
        pipeline.read(Path.of(arguments[0]));
        BufferedReader turns = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (turns.readLine() != null) {
            System.out.println(
                    "turn " + pipeline.run() + " " + pipeline.trades + " " + pipeline.refusals + " " + pipeline.cpuNs);
        }
    }

    /** Seven numbers a command: kind (0 enters, 1 moves, 2 cancels), order, account, instrument, side, price, lots. */
    private void read(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
            for (int left = in.readInt(); left > 0; left--) {
                int kind = in.readInt();
                int order = in.readInt();
                int account = in.readInt();
                int instrument = in.readInt();
                OrderAction side = in.readInt() == 0 ? OrderAction.BID : OrderAction.ASK;
                int price = in.readInt();
                int lots = in.readInt();
                accounts = Math.max(accounts, account);
                instruments = Math.max(instruments, instrument);
                commands.add(
                        switch (kind) {
                            case 0 ->
                                new ApiPlaceOrder(
                                        price, lots, order, side, OrderType.GTC, account, instrument, 0, price);
                            case 1 -> new ApiMoveOrder(order, price, account, instrument);
                            default -> new ApiCancelOrder(order, account, instrument);
                        });
            }
        }
    }

    private long run() throws Exception {
        trades = 0;
        refusals = 0;
        ExchangeCore exchange = ExchangeCore.builder()
                .resultsConsumer((command, sequence) -> count(command))
                .exchangeConfiguration(configuration())
                .build();
        exchange.startup();
        ExchangeApi api = exchange.getApi();
        open(api);
        System.gc();
        long cpuBeforeNs = processCpuNs();
        long beginNs = System.nanoTime();
        api.submitCommandsSync(commands);
        long passedNs = System.nanoTime() - beginNs;
        cpuNs = processCpuNs() - cpuBeforeNs;
        exchange.shutdown(10, TimeUnit.SECONDS);
        return passedNs;
    }

    private static long processCpuNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    /** One thread for risk and one for matching, as suits few processors, and threads that yield: the fastest there. */
    private static ExchangeConfiguration configuration() {
        return ExchangeConfiguration.defaultBuilder()
                .ordersProcessingCfg(OrdersProcessingConfiguration.builder()
                        .riskProcessingMode(OrdersProcessingConfiguration.RiskProcessingMode.FULL_PER_CURRENCY)
                        .marginTradingMode(OrdersProcessingConfiguration.MarginTradingMode.MARGIN_TRADING_ENABLED)
                        .build())
                .performanceCfg(PerformanceConfiguration.throughputPerformanceBuilder()
                        .ringBufferSize(RING)
                        .matchingEnginesNum(1)
                        .riskEnginesNum(1)
                        .threadFactory(Thread::new)
                        .waitStrategy(CoreWaitStrategy.YIELDING)
                        .build())
                .build();
    }

    private void open(ExchangeApi api) throws Exception {
        for (int id = 1; id <= instruments; id++) {
            CoreSymbolSpecification futures = CoreSymbolSpecification.builder()
                    .symbolId(id)
                    .type(SymbolType.FUTURES_CONTRACT)
                    .baseCurrency(1 + CURRENCY + id)
                    .quoteCurrency(CURRENCY)
                    .baseScaleK(1)
                    .quoteScaleK(1)
                    .marginBuy(MARGIN)
                    .marginSell(MARGIN)
                    .takerFee(2)
                    .makerFee(1)
                    .build();
            accept(api.submitBinaryDataAsync(new BatchAddSymbolsCommand(futures))
                    .get());
        }
        for (int id = 1; id <= accounts; id++) {
            accept(api.submitCommandAsync(ApiAddUser.builder().uid(id).build()).get());
            accept(api.submitCommandAsync(new ApiAdjustUserBalance(id, CURRENCY, DEPOSIT, 1))
                    .get());
        }
    }

    private static void accept(CommandResultCode result) {
        if (result != CommandResultCode.SUCCESS && result != CommandResultCode.ACCEPTED) {
            throw new IllegalStateException("refused: " + result);
        }
    }

    private void count(OrderCommand command) {
        if (command.resultCode != CommandResultCode.SUCCESS) {
            refusals++;
        }
        for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
            if (event.eventType == MatcherEventType.TRADE) {
                trades++;
            }
        }
    }
}
