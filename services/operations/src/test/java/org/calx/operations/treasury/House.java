package org.calx.operations.treasury;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.app.bank.CreditTransfer;
import org.calx.app.config.ConfigFile;
import org.calx.model.Currency;
import org.calx.model.PaymentReference;
import org.calx.model.PrivilegeSet;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.operations.treasury.Shapes.Liquidity;
import org.calx.operations.treasury.Shapes.Release;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.testkit.service.HostedService;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import tools.jackson.databind.JsonNode;

/** The treasury beside a real exchange and simulated banks, on a virtual clock. One account has 1,000,000: 900,000 at the first bank. */
final class House implements AutoCloseable {
    static final int ACCOUNT = 1;
    static final String IBAN = "DE02120300000000202051";
    static final String CONFIG = """
        holder = "Calx Clearing"
        day-end-bank = day-end
        banks.zurich { account = "BANKUS33/1", folder = zurich, priority = 1, recall = true }
        banks.austin { account = "BANKUS44/2", folder = austin, priority = 2 }
        lines.dear { lender = South, account = "LENDUS44/4", folder = dear, limit = 500000, rate = 0.09 }
        lines.cheap { lender = North, account = "LENDUS33/3", folder = cheap, limit = 200000, rate = 0.036 }
        """;

    private static final int TREASURY = 20;
    private static final int GATEWAY = 21;

    Instant now = Instant.parse("2027-01-15T12:00:00Z");
    final ClockedVenue venue;
    final VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
    final ExchangeClient gateway;
    final Path folder;
    final Settings settings;
    final SimulatedBanks banks;
    ServiceRuntime runtime;
    TreasuryService service;

    private final TreasuryProvider provider = new TreasuryProvider(() -> now);
    private final HostedService hosted;

    House(Path folder) throws IOException {
        this(folder, ProtocolVersion.newest());
    }

    House(Path folder, ProtocolVersion protocol) throws IOException {
        venue = new ClockedVenue(now, LocalDate.of(2027, 1, 15), VenueLimits.defaults(), protocol.number());
        gateway = venue.exchange.client(GATEWAY, 1);
        this.folder = folder;
        Path config = Files.writeString(folder.resolve("treasury.conf"), CONFIG);
        settings = Settings.of(ConfigFile.read(config, provider.configKeys()), "");
        hosted = new HostedService(venue.exchange, provider, TREASURY, config);
        ExchangeClient operator = venue.operator;
        operator.addReader(mirror);
        while (!mirror.isReady()) {
            venue.done(operator.requestImage());
        }
        venue.done(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        venue.done(operator.registerSender(TREASURY, SenderRole.SERVICE, 0));
        venue.done(operator.setPrivileges(TREASURY, PrivilegeSet.of(provider.privileges())));
        venue.done(operator.openAccount(ACCOUNT, "quartz"));
        banks = new SimulatedBanks(settings.routes());
        deposit("zurich", 900_000);
        deposit("austin", 100_000);
        restart();
        pass(2);
    }

    void deposit(String bank, long amount) {
        venue.done(venue.operator.deposit(ACCOUNT, Currency.USD, amount * Currency.MICROS));
        banks.deposit(settings.route(bank).orElseThrow(), amount * Currency.MICROS);
    }

    /** Drops the process without warning, and starts another on its store. */
    void restart() {
        hosted.restart();
        runtime = hosted.runtime;
        service = (TreasuryService) hosted.service;
    }

    void work() {
        for (int idle = 0; idle < 2; ) {
            idle = hosted.cycle() + venue.operator.poll() == 0 ? idle + 1 : 0;
        }
    }

    /** Each second the treasury works, and then the banks. */
    void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            skip(Duration.ofSeconds(1));
            banks.work();
        }
    }

    /** Moves the clock, and lets the treasury alone work. */
    void skip(Duration time) {
        work();
        now = now.plus(time);
        work();
    }

    RejectReason send(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            gateway.poll();
        }
        return command.join().reason();
    }

    /** @return the id of a new pending withdrawal */
    long request(long micros, String address) {
        assertThat(send(gateway.requestWithdrawal(ACCOUNT, Currency.USD, micros, address)))
                .isEqualTo(RejectReason.NONE);
        work();
        return mirror.payments().newestFirst(ACCOUNT).iterator().next().withdrawalId();
    }

    long withdraw(long amount) {
        long id = request(amount * Currency.MICROS, IBAN);
        call("release", new Release(id, "Quartz <AI> & Co", IBAN));
        return id;
    }

    JsonNode call(String method, Record params) {
        return hosted.call(
                "private/treasury." + method, Caller.operator(1, "operator"), ApiJson.MAPPER.valueToTree(params));
    }

    Liquidity liquidity() {
        return service.latest();
    }

    /** The transfers by which banks have paid a withdrawal. */
    List<CreditTransfer> paid(long withdrawalId) {
        return banks.executed().stream()
                .filter(transfer -> transfer.remittance().startsWith(PaymentReference.ofWithdrawal(withdrawalId)))
                .toList();
    }

    BigDecimal balance(String route) {
        return Shapes.amount(banks.balanceMicros(route));
    }

    @Override
    public void close() {
        hosted.close();
    }
}
