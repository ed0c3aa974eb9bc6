package org.calx.lab.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.api.client.SequencedClient;
import org.calx.api.internal.file.Bundled;
import org.calx.cluster.InProcessExchange;
import org.calx.index.ReferencePrices;
import org.calx.lab.internal.market.DemoCurrency;
import org.calx.maker.Decision;
import org.calx.maker.DecisionLog;
import org.calx.maker.FlowSettings;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import org.calx.maker.flow.FlowModel;
import org.calx.model.Currency;

/**
 * Some business dates of the demo market with informed traders, in virtual time. It lists one product, with about that product's share of the orders.
 *
 * @param dailyProfits the option maker's P&L on each whole date, after fees and hedges, in dollars
 * @param spoofer zeros without one
 */
public record FlowTrial(List<Double> dailyProfits, Spoofed spoofer) {
    /** The length of a business date. */
    public static final long DAY_NS = 20_000_000_000L;

    private static final long STEP_NS = 100_000_000;
    private static final int COMMANDS_PER_SECOND = 60;
    private static final long START_NS = 1_785_000_000_000_000_000L;
    private static final ReferencePrices PRICES = ReferencePrices.builtIn();

    /**
     * What a {@link Spoofer} did.
     *
     * @param profit after fees, at the marks, in dollars
     * @param tradedLots as the aggressor
     * @param filledLots of the orders that it meant to cancel
     */
    public record Spoofed(double profit, long tradedLots, long filledLots) {}

    /** The maker with its default settings. */
    public static MakerSettings plain() {
        return MakerSettings.usual(List.of(DemoProduct.MAIN_MODEL));
    }

    /** Settings with a model, validated or not, and a limit on its shift that suits this market's large moves. */
    public static MakerSettings armed(MakerSettings settings, FlowModel model) {
        return Parameters.change(
                settings,
                Map.of(
                        "flow.mode",
                        "armed",
                        "flow.max-shift",
                        "0.2",
                        FlowSettings.MODEL,
                        model.withValidated(true).json()));
    }

    /** The settings with the model that {@code calx bench maker-flow} has trained, for the length of a demo's business dates. */
    static MakerSettings trained(MakerSettings settings, DemoConfig config) {
        FlowModel model = FlowModel.ofJson(Bundled.text(FlowTrial.class, "flow-model.json"));
        return armed(settings, model.slowed((double) config.dayNs() / DAY_NS));
    }

    /** The first date starts in the middle and does not count. */
    public static FlowTrial run(long seed, int days, MakerSettings settings, DecisionLog log, Spoofing spoofing) {
        boolean hasSpoofer = spoofing != Spoofing.ABSENT;
        long[] nowNs = {0};
        List<Double> profits = new ArrayList<>();
        InProcessExchange exchange = new InProcessExchange(() -> START_NS + nowNs[0]);
        Connector connector = (senderId, key) -> new SequencedClient(senderId, 1, key, exchange, exchange.feed(0));
        try (DemoMarket market = new DemoMarket(
                        connector,
                        PRICES,
                        new DemoRoster(List.of(), List.of(), DemoKeys.NONE),
                        new DemoConfig(DAY_NS, seed, COMMANDS_PER_SECOND, true),
                        new DemoPace(DAY_NS),
                        _ -> {},
                        settings,
                        told -> {
                            if (told instanceof Decision.DayEnded ended) {
                                profits.add((double) ended.profit().totalMicros() / Currency.MICROS);
                            }
                        },
                        log,
                        List.of(DemoProduct.compute(1, PRICES.compute(DemoProduct.MAIN_MODEL), DemoCurrency.USD)));
                Spoofer spoofer = hasSpoofer ? new Spoofer(connector, spoofing) : null) {
            while (profits.size() <= days) {
                nowNs[0] += STEP_NS;
                market.doWork(nowNs[0]);
                if (hasSpoofer) {
                    spoofer.doWork(nowNs[0]);
                }
            }
            return new FlowTrial(
                    List.copyOf(profits.subList(1, profits.size())),
                    hasSpoofer ? spoofer.result() : new Spoofed(0, 0, 0));
        }
    }

    public double mean() {
        return dailyProfits.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }
}
