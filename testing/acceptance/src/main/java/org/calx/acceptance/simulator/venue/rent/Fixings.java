package org.calx.acceptance.simulator.venue.rent;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Fixing;

/** The fixings of the machines' model in the log. */
final class Fixings {
    /** A working service has read an event within this time. */
    private static final Duration MAX_LAG = Duration.ofMinutes(1);

    private record Published(long timeS, Fixing fixing) {}

    private final World world;
    private final String model;
    private final List<Published> published = new ArrayList<>();
    private int productId = -1;
    private int readEvents;

    Fixings(World world) {
        this.world = world;
        model = world.setup().models().getFirst();
    }

    /** Reads the log again, which may have gone back. */
    void reset() {
        published.clear();
        readEvents = 0;
    }

    /** Today's curve, and then the earlier ones that the market may still have because it has not read the latest fixings. */
    Stream<Curve> curves() {
        read();
        Instant recently = world.now().minus(MAX_LAG);
        long knownS = world.incidents().since(recently).stream()
                .filter(fault -> fault.kind() != Incident.Kind.PROVIDER)
                .mapToLong(fault -> fault.lostSince().minus(MAX_LAG).getEpochSecond())
                .reduce(recently.getEpochSecond(), Math::min);
        long minCount = published.stream().filter(each -> each.timeS < knownS).count();
        return IntStream.iterate(published.size(), count -> count >= minCount, count -> count - 1)
                .mapToObj(this::curve);
    }

    private Curve curve(int count) {
        NavigableMap<Integer, Fixing> byDay = new TreeMap<>();
        published.subList(0, count).forEach(each -> byDay.put(each.fixing.day(), each.fixing));
        return new Curve(
                byDay,
                ShownTerms.micros(world.setup().price(model, world.setup().firstDate())),
                world.now().getEpochSecond());
    }

    private void read() {
        List<LoggedEvent> events = world.venue().events();
        while (readEvents < events.size()) {
            LoggedEvent logged = events.get(readEvents++);
            if (logged.event() instanceof ExchangeEvent.ProductDefined(var product)
                    && product.code().equals(model)) {
                productId = product.productId();
            } else if (logged.event() instanceof ExchangeEvent.FixingPublished(Fixing fixing)
                    && fixing.productId() == productId) {
                published.add(new Published(TimeUnit.NANOSECONDS.toSeconds(logged.timestampNs()), fixing));
            }
        }
    }
}
