package org.calx.acceptance.simulator.venue.machines;

import java.math.BigDecimal;
import java.util.List;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.rent.Mirror;
import org.calx.acceptance.simulator.venue.rent.ShownTerms;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.state.Lease;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;

/**
 * A new rental or contract costs what its provider has asked. The other checks start from the buyer's quote, and so would miss a price
 * that is wrong for both. This one needs a venue whose buyers all have the same VAT in their prices.
 */
record AskedPrices(Scene scene) implements Check {
    private static final String CHECK = "asked-price";
    private static final BigDecimal GUARANTEED_FACTOR = new BigDecimal("1.1");

    @Override
    public void onCall(Call call) {
        if (call.did(Scene.GRID + "answer_tender") && call.params().has("price")) {
            call.result()
                    .get("answers")
                    .forEach(answer -> compare(
                            "tender " + call.params().get("tender_id"),
                            ShownTerms.micros(answer.get("price").decimalValue()),
                            call.params().get("price").decimalValue()));
        }
    }

    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> entries) {
        if (JournalFeed.GRID.equals(service)) {
            scene.store.leases.changes().stream()
                    .filter(change -> change.before() == null)
                    .map(Mirror.Change::after)
                    .filter(lease -> lease.origin == Lease.Origin.RENT && lease.state == LeaseState.PENDING)
                    .filter(lease -> lease.contractId == 0 && !lease.isTraded && !lease.hasOfferPrice)
                    .forEach(this::checkRental);
        }
    }

    private void checkRental(Lease lease) {
        var cluster = scene.store.clusters.get(lease.clusterId);
        var asked = cluster.prices.get(lease.model);
        if (!asked.dynamic() && cluster.falls.isEmpty()) {
            BigDecimal price =
                    switch (lease.tier) {
                        case SPOT -> asked.spotPrice().orElse(asked.price());
                        case STANDARD -> asked.price();
                        case GUARANTEED -> asked.price().multiply(GUARANTEED_FACTOR);
                    };
            compare("lease " + lease.id, lease.priceMicros(), price);
        }
    }

    private void compare(String subject, long priceMicros, BigDecimal asked) {
        boolean hasTwoRates = TaxArea.rateChangeS(scene.world.setup()).isPresent();
        if (scene.judgesUnless(CHECK, hasTwoRates) && priceMicros != ShownTerms.micros(asked)) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    CHECK,
                    subject,
                    "costs %s, and its provider has asked %s".formatted(Money.ofMicros(priceMicros), asked));
        }
    }
}
