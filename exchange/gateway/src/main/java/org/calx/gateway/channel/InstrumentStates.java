package org.calx.gateway.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.Prices;
import org.calx.view.Changes;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import tools.jackson.databind.JsonNode;

/** The messages of {@code instrument.state}: an instrument is listed, starts or stops trading, or expires. */
final class InstrumentStates implements Function<Changes, Stream<? extends JsonNode>> {
    private final Listings listings;
    private final Predicate<InstrumentView> wanted;

    /** Whether each live instrument trades, by id. */
    private final Map<Integer, Boolean> trading = new HashMap<>();

    InstrumentStates(Listings listings, Predicate<InstrumentView> wanted) {
        this.listings = listings;
        this.wanted = wanted;
        listings.live().forEach(instrument -> trading.put(instrument.spec.instrumentId(), instrument.isOpen()));
    }

    @Override
    public Stream<JsonNode> apply(Changes changes) {
        List<JsonNode> rows = new ArrayList<>();
        changes.instruments().forEach(instrument -> compare(instrument, changes, rows));
        if (changes.venue()) {
            listings.live().forEach(instrument -> compare(instrument, changes, rows));
        }
        return rows.stream();
    }

    private void compare(InstrumentView instrument, Changes changes, List<JsonNode> rows) {
        if (!wanted.test(instrument)) {
            return;
        }
        int id = instrument.spec.instrumentId();
        if (instrument.isExpired()) {
            if (trading.remove(id) != null) {
                rows.add(row(instrument, "terminated", changes));
            }
            return;
        }
        Boolean before = trading.put(id, instrument.isOpen());
        if (before == null) {
            rows.add(row(instrument, "created", changes));
        }
        if (instrument.isOpen() != Boolean.TRUE.equals(before)) {
            rows.add(row(instrument, instrument.isOpen() ? "started" : "closed", changes));
        }
    }

    private static JsonNode row(InstrumentView instrument, String state, Changes changes) {
        return Json.object()
                .put("instrument_name", instrument.spec.symbol())
                .put("state", state)
                .put("timestamp", Prices.ms(changes.timestampNs()));
    }
}
