package org.calx.operations.duty;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.calx.api.client.EventFeed;
import org.calx.operations.day.DayStep;
import org.calx.operations.day.DayWork;
import org.calx.view.AccountView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;
import org.calx.view.duty.DutyDay;

/**
 * Gives market makers the tier of fees that they have earned on a business date, when its trading is over. What is still to do is what the venue
 * tells otherwise, so it is done once however often it is run.
 */
public final class DutyTiers implements DayWork {
    /** An account's tier in a product. */
    private record Place(int accountId, int productId) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return accountId == other.accountId
                    ? Integer.compare(productId, other.productId)
                    : Integer.compare(accountId, other.accountId);
        }
    }

    private final VenueMirror venue;
    private final LongFunction<EventFeed> recording;
    private final Map<Integer, List<DutyDay>> found = new TreeMap<>();

    /**
     * @param venue keeps orders
     * @param recording feeds of the recorded events after a number: for dates that the mirror has not seen whole; null for none
     */
    public DutyTiers(VenueMirror venue, LongFunction<EventFeed> recording) {
        this.venue = venue;
        this.recording = recording;
    }

    @Override
    public List<DayStep> due(MarketView market, boolean isOver) {
        List<DayStep> due = new ArrayList<>();
        if (isOver && !venue.duties().all().isEmpty()) {
            earned(market).forEach((place, tier) -> {
                AccountView account = venue.accounts().get(place.accountId());
                ProductView product = venue.listings().product(place.productId());
                if (account.feeTier(place.productId()) != tier) {
                    due.add(new DayStep(
                            DayStep.Kind.FEE_TIER,
                            market.spec,
                            market.businessDay(),
                            account.name + " in " + product.spec.code(),
                            Instant.EPOCH,
                            client -> client.setAccountFeeTier(place.accountId(), place.productId(), tier)));
                }
            });
        }
        return due;
    }

    /** The lowest tier that an account's duties in a product have earned; duties that earn none change nothing. */
    private Map<Place, Integer> earned(MarketView market) {
        Map<Place, Integer> earned = new TreeMap<>();
        for (DutyDay day : days(market)) {
            if (day.isWhole && day.terms.tier() != 0) {
                Place place = new Place(day.terms.accountId(), day.terms.productId());
                earned.merge(place, day.isKept() ? day.terms.tier() : 0, Math::min);
            }
        }
        return earned;
    }

    private List<DutyDay> days(MarketView market) {
        List<DutyDay> seen = RecordedDuties.of(market, venue);
        boolean isKnown = !seen.isEmpty() && seen.stream().allMatch(day -> day.isWhole);
        if (isKnown || recording == null) {
            return seen;
        }
        List<DutyDay> before = found.get(market.spec.marketId());
        if (before == null || before.stream().anyMatch(day -> day.businessDay != market.businessDay())) {
            before = RecordedDuties.find(market, venue, recording);
            found.put(market.spec.marketId(), before);
        }
        return before;
    }
}
