package org.calx.broker.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.calx.broker.client.Instrument;
import org.calx.broker.setup.Setup;

/** One instrument over all venues. */
final class Market {
    final List<Listing> listings = new ArrayList<>();
    final List<Parent> open = new ArrayList<>();
    Setup.Product product;
    long markMicros;
    long bookSequence;
    /** The listing whose middle price moved last. */
    Listing leader;

    long volumeLots;
    // Running sums for benchmarks, which are statistics and not money.
    double volumeTimesPrice;
    private double timeTimesPrice;
    private long markedNs;

    Instrument instrument() {
        return product.instrument();
    }

    String name() {
        return instrument().name();
    }

    /** Sets the mark to the median middle price of the trusted books, if there is one. */
    void remark(long nowNs) {
        timeTimesPrice = timeTimesPrice(nowNs);
        markedNs = nowNs;
        bookSequence = Math.max(bookSequence + 1, TimeUnit.NANOSECONDS.toMicros(nowNs));
        long median = median(listing -> listing.isTrusted() ? listing.middleMicros : 0);
        markMicros = median > 0 ? median : markMicros;
    }

    double timeTimesPrice(long nowNs) {
        return timeTimesPrice + (double) markMicros * (nowNs - markedNs);
    }

    /** The median of the listings' positive values, or 0. */
    long median(ToLongFunction<Listing> value) {
        long[] values = new long[listings.size()];
        int count = 0;
        for (Listing listing : listings) {
            values[count] = value.applyAsLong(listing);
            count += values[count] > 0 ? 1 : 0;
        }
        Arrays.sort(values, 0, count);
        return count == 0 ? 0 : (values[(count - 1) / 2] + values[count / 2]) / 2;
    }

    long tickValueMicros() {
        return instrument().tickMicros() * instrument().unitsPerLot();
    }
}
