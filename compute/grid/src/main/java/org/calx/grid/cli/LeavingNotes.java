package org.calx.grid.cli;

import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.grid.api.Instancing.InstanceView;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.WholePrice;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.client.BuyerClient;

/** The lines under a quote that state its whole price and what leaving costs. Each begins with a line break, and is empty if it does not apply. */
final class LeavingNotes {

    private LeavingNotes() {}

    static String of(Quoted.Quote quote) {
        return quote.forWorkload()
                        .map(_ -> "\nThese hours are on the node of your running workload, which will use them.")
                        .orElse("")
                + of(quote.wholePrice());
    }

    static String of(Quoted.InstanceQuote quote) {
        return quote.soldFromS()
                        .map(atS -> "\nIts node is already sold from " + Terminal.time(atS)
                                + "; it waits from then until the node is free.")
                        .orElse("")
                + of(quote.wholePrice());
    }

    /** Empty at a venue that is too old to say. */
    static String of(BuyerClient client, Purchase purchase) {
        return of(client.callIfKnown("get_whole_price", purchase, WholePrice.class));
    }

    static String of(Optional<WholePrice> price) {
        return price.stream()
                .flatMap(whole -> whole.text().lines())
                .map(line -> "\n" + Terminal.text(line))
                .collect(Collectors.joining());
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
