package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.broker.Desk.CENT;
import static org.calx.broker.Desk.venue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.broker.client.Series;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** The default cost of a miss keeps its value in money when a product has a finer tick. */
class MissCostTest {
    /** The firm venue is five ticks dearer, which is more than two ticks and less than two base ticks. */
    @Test
    void aMissCostsTwoBaseTicks() {
        assertThat(lotsAtTheFirmVenue(0)).isLessThan(lotsAtTheFirmVenue(10 * CENT));
    }

    private static long lotsAtTheFirmVenue(long baseTickMicros) {
        Desk desk = new Desk(venue("fading"), venue("firm")).quote("firm", 249, 255, 1_000);
        Series series = new Series(
                Desk.H100, "H100", Series.Kind.FUTURE, "USD", 730, CENT, 0, 0, 0, "", false, Integer.MAX_VALUE);
        Stream.of(new VenueNews.BaseTicks(Map.of("H100", baseTickMicros)), new VenueNews.Listed(List.of(series)))
                .forEach(news -> desk.rig.apply(new Input.Extended(new Change.News("firm", news))));
        desk.rig.venue("fading").onArrival(_ -> desk.book("fading").withdraw(Side.SELL, _ -> true));
        for (int i = 0; i < 20; i++) {
            desk.run(10).quote("fading", 249, 250, 10).run(10).buy("surest-fill", 10, 255, "time_in_force", "ioc");
        }
        return desk.run(10).fills("firm");
    }
}
