package org.calx.grid.cli;

import java.time.Duration;
import org.calx.grid.api.Instancing.InstanceView;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.client.BuyerClient;

/** The lines under a quote that say what leaving costs. Each begins with a line break, and is empty if it does not apply. */
final class LeavingNotes {
    private static final long FREE_DAYS = 30;

    private LeavingNotes() {}

    static String of(Quoted.Quote quote) {
        return quote.forWorkload()
                        .map(_ -> "\nThese hours are on the node of your running workload, which will use them.")
                        .orElse("")
                + quote.releaseFee()
                        .map(fee -> "\nGiving up these hours costs " + Terminal.text(fee)
                                + ", or the fall of their price if that is more.")
                        .orElse("");
    }

    static String of(Quoted.InstanceQuote quote) {
        return quote.soldFromS()
                .map(atS -> "\nIts node is already sold from " + Terminal.time(atS)
                        + "; it waits from then until the node is free.")
                .orElse("");
    }

    /** For a job that is long enough to commit to hours. */
    static String ofJob(Demand demand, Quote quote) {
        return demand.tier() != Tier.SPOT
                        && quote.endS() - quote.startS()
                                > Duration.ofDays(FREE_DAYS).toSeconds()
                ? "\nIf it ends early, its hours after the first " + FREE_DAYS + " days can cost the release fee."
                : "";
    }

    /** Asks before an instance gives up hours that were added to it. */
    static void confirmStop(BuyerClient client, Terminal terminal, InstanceView instance) {
        instance.leaseId()
                .map(client::lease)
                .filter(lease -> lease.releaseFee().signum() > 0)
                .ifPresent(lease -> terminal.confirm(
                        "This gives up the hours that were added to " + instance.name() + ", for a fee of "
                                + Terminal.text(lease.releaseFee()) + ".",
                        "Go on?"));
    }
}
