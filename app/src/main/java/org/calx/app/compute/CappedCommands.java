package org.calx.app.compute;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.IndexTracking;
import org.calx.analytics.internal.bill.SlopeEvidence;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.cli.Terminal;
import org.calx.grid.client.RpcException;
import org.calx.model.Side;
import org.calx.risk.internal.house.HedgeShapes.CappedExits;
import org.calx.risk.internal.house.HedgeShapes.CappedLeg;
import org.calx.risk.internal.house.HedgeShapes.CappedOffer;
import org.calx.risk.internal.house.HedgeShapes.HedgeComparison;
import org.calx.risk.internal.house.HedgeShapes.HedgeNeed;
import org.calx.risk.internal.house.HedgeShapes.WaitingOrder;
import org.calx.service.method.NoParams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The commands that compare hedges, and open and close a capped one. */
final class CappedCommands {
    private static final String SERVICE = "risk service";

    private static final String WAITS = "trades when the next day's prices arrive, if its price still holds";

    private CappedCommands() {}

    private static Optional<String> note(Optional<String> obstacle, boolean waits) {
        return obstacle.or(() -> Optional.of(WAITS).filter(_ -> waits));
    }

    private static String waitingOrders(HedgeComparison comparison) {
        List<WaitingOrder> orders =
                comparison.ways().stream().flatMap(way -> way.orders().stream()).toList();
        return orders.isEmpty()
                ? ""
                : "%nFor waiting futures, leave these limit orders in the books:%n%s"
                        .formatted(Terminal.table(
                                "FUTURE,LOTS,LIMIT",
                                orders,
                                order -> List.of(order.instrumentName(), order.amount(), order.price())));
    }

    private static String waitingOffers(CappedExits held) {
        return held.waiting().isEmpty()
                ? ""
                : "%nOffers that wait; name one to withdraw it:%n%s"
                        .formatted(Terminal.table(
                                "OFFER,HEDGE,MONTHS,GPUS",
                                held.waiting(),
                                offer -> List.of(
                                        offer.signature(), offer.instrumentName(), offer.months(), offer.amount())));
    }

    record Withdrawal(String signature) {}

    static final class Need {
        @Parameters(paramLabel = "PRODUCT", description = "A compute product, such as H100.")
        private String product;

        @Option(names = "--gpus", paramLabel = "N", required = true, description = "GPUs, or lots, in each month.")
        private long gpus;

        @Option(names = "--from", paramLabel = "MONTH", description = "The first month to hedge (default: the next).")
        private String from;

        @Option(
                names = "--months",
                paramLabel = "N",
                defaultValue = "12",
                description = "Months to hedge (default: ${DEFAULT-VALUE}).")
        private int months;

        @Option(names = "--sell", description = "Hedge rent that you earn, as a provider.")
        private boolean sells;

        HedgeNeed params() {
            return new HedgeNeed(product, sells ? Side.SELL : Side.BUY, gpus, Optional.ofNullable(from), months);
        }
    }

    @Command(name = "compare", description = "Compare futures, a capped hedge and a firm contract by price and cash.")
    static final class Compare extends GridCall {
        @Mixin
        private Need need;

        @Override
        String missingService() {
            return SERVICE;
        }

        @Override
        void run() {
            HedgeComparison result = rpc().call("private/risk.compare_hedges", need.params(), HedgeComparison.class);
            terminal()
                    .result(
                            result,
                            () -> indexNotes()
                                    + "The rent is %.2f %s, at %.4f an hour on the curve. The move is %.0f %% against the hedge.%n%s"
                                            .formatted(
                                                    result.rent(),
                                                    result.currency(),
                                                    result.curvePrice(),
                                                    result.move().movePointRight(2),
                                                    Terminal.table(
                                                            "WAY,PRICE,CASH NOW,CASH FOR THE MOVE,HOLDS FROM,TO,NOTE",
                                                            result.ways(),
                                                            way -> List.of(
                                                                    way.kind(),
                                                                    way.price(),
                                                                    way.cashNow(),
                                                                    way.cashAtWorst(),
                                                                    way.low(),
                                                                    way.high(),
                                                                    note(way.obstacle(), way.waits()))))
                                    + waitingOrders(result));
        }

        /** Whether the index fits the customer's rents, and the evidence of its slope. The prices hold without the analytics service. */
        private String indexNotes() {
            try {
                IndexTracking tracking = rpc().call(
                                "private/analytics.get_own_tracking",
                                new IndexTracking.TrackingQuery(need.product),
                                IndexTracking.class);
                return Stream.of(tracking.advice(), tracking.slope().map(SlopeEvidence::describe))
                        .flatMap(Optional::stream)
                        .map("%s%n"::formatted)
                        .collect(Collectors.joining());
            } catch (RpcException _) {
                return "It is unknown whether the index follows your rents.%n".formatted();
            }
        }
    }

    abstract static class Trading extends GridCall.Asking {
        @Override
        String missingService() {
            return SERVICE;
        }

        void trade(CappedOffer offer, String question) {
            if (offer.obstacle().isPresent()) {
                throw new UserError(ExitCode.UNAVAILABLE, offer.obstacle().get());
            }
            CappedLeg leg = offer.trade().trades().getFirst();
            terminal()
                    .confirm(
                            "You %s %d GPUs for %d months at %.4f an hour, which holds for a mean index from %.3f to %.3f. This %s %.2f %s."
                                    .formatted(
                                            leg.direction() == Side.BUY ? "buy" : "sell",
                                            leg.amount(),
                                            offer.trade().swapMonths(),
                                            offer.price(),
                                            offer.low(),
                                            offer.high(),
                                            offer.cash().signum() < 0 ? "frees" : "ties up",
                                            offer.cash().abs(),
                                            offer.currency()),
                            offer.waits() ? "It " + WAITS + ". " + question : question);
            if (offer.waits()) {
                rpc().call("private/verify_block_trade", offer.trade(), JsonNode.class);
                terminal()
                        .result(
                                offer,
                                () -> "Not traded yet: the offer " + WAITS
                                        + ". It lasts five days; calx hedge close lists it.");
                return;
            }
            rpc().call("private/execute_block_trade", offer.trade(), JsonNode.class);
            terminal().result(offer, () -> "Traded %d months from %s."
                    .formatted(offer.trade().swapMonths(), leg.instrumentName()));
        }
    }

    @Command(name = "cap", description = "Open a capped hedge, which ties up a fifth of the rent and is never called.")
    static final class Cap extends Trading {
        @Mixin
        private Need need;

        @Override
        void run() {
            trade(rpc().call("private/risk.prepare_capped_hedge", need.params(), CappedOffer.class), "Open it?");
        }
    }

    @Command(name = "close", description = "Close a capped hedge, or list them with their closing prices.")
    static final class Close extends Trading {
        @Parameters(
                paramLabel = "HEDGE",
                arity = "0..1",
                description = "Its first month, or the number of a waiting offer to withdraw.")
        private String name;

        @Override
        void run() {
            CappedExits held = rpc().call("private/risk.get_capped_exits", new NoParams(), CappedExits.class);
            if (name == null) {
                terminal()
                        .result(
                                held,
                                () -> Terminal.table(
                                                "HEDGE,MONTHS,GPUS,PRICE,FREES,NOTE",
                                                held.exits(),
                                                exit -> List.of(
                                                        leg(exit).instrumentName(),
                                                        exit.trade().swapMonths(),
                                                        leg(exit).amount(),
                                                        exit.price(),
                                                        exit.cash().negate(),
                                                        note(exit.obstacle(), exit.waits())))
                                        + waitingOffers(held));
                return;
            }
            if (held.waiting().stream().anyMatch(offer -> offer.signature().equals(name))) {
                Withdrawal offer = new Withdrawal(name);
                rpc().call("private/invalidate_block_trade_signature", offer, JsonNode.class);
                terminal().result(offer, () -> "Withdrew offer " + name + ".");
                return;
            }
            trade(
                    held.exits().stream()
                            .filter(exit -> leg(exit).instrumentName().equals(name))
                            .findFirst()
                            .orElseThrow(() -> new UserError(
                                    ExitCode.NOT_FOUND,
                                    "you have no capped hedge " + name + "; leave the name out to list them")),
                    "Close it?");
        }

        private static CappedLeg leg(CappedOffer exit) {
            return exit.trade().trades().getFirst();
        }
    }
}
