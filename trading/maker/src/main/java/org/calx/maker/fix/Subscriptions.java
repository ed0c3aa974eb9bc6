package org.calx.maker.fix;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;

/** The subscriptions of a session to each instrument's market data and trading status. */
final class Subscriptions {
    private static final String SNAPSHOT_AND_UPDATES = "1";

    private final FixSession session;
    private final Supplier<String> ids;
    private final List<String> entryTypes;
    private final boolean isLegacy;
    private final Map<String, Listed> byRequestId = new HashMap<>();

    /** @param ids for requests, each another */
    Subscriptions(FixDoor.Version version, FixSession session, Supplier<String> ids, boolean isLegacy) {
        this.session = session;
        this.ids = ids;
        this.isLegacy = isLegacy;
        entryTypes = version == FixDoor.Version.FIX44 ? List.of("0", "1", "2", "6") : List.of("0", "1", "2", "6", "H");
    }

    /** Forgets them all. */
    void clear() {
        byRequestId.clear();
    }

    void add(Listed instrument) {
        requestMarketData(instrument);
        if (!isLegacy) {
            Outgoing status = new Outgoing("e")
                    .set(Tag.SECURITY_STATUS_REQ_ID, ids.get())
                    .set(Tag.SUBSCRIPTION_REQUEST_TYPE, SNAPSHOT_AND_UPDATES);
            instrument.names().forEach(status::set);
            session.send(status);
        }
    }

    private void requestMarketData(Listed instrument) {
        String id = ids.get();
        byRequestId.put(id, instrument);
        Outgoing request = new Outgoing("V")
                .set(Tag.MD_REQ_ID, id)
                .set(Tag.SUBSCRIPTION_REQUEST_TYPE, SNAPSHOT_AND_UPDATES)
                .set(Tag.MARKET_DEPTH, "1")
                .set(Tag.MD_UPDATE_TYPE, "1")
                .add(Tag.NO_MD_ENTRY_TYPES, Tag.MD_ENTRY_TYPE, entryTypes);
        session.send(request.addInstrument(instrument.names()));
    }

    /** Returns the instrument that was requested with an MDReqID, null for none. */
    Listed subject(String requestId) {
        return byRequestId.get(requestId);
    }

    /** Stops quoting the instrument of a rejected request, until it has market data. @return it, null if the id is unknown */
    Listed reject(String requestId) {
        Listed instrument = byRequestId.remove(requestId);
        if (instrument != null) {
            instrument.book.clear();
            instrument.hasMarketData = false;
        }
        return instrument;
    }

    /** Requests again what was rejected. */
    void retry(Iterable<Listed> all) {
        for (Listed instrument : all) {
            if (!instrument.hasMarketData && !isLegacy && !byRequestId.containsValue(instrument)) {
                requestMarketData(instrument);
            }
        }
    }
}
