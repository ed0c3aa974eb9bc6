package org.calx.maker.deribit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.calx.maker.ListedMonths;
import org.calx.maker.Picture;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.ReplyTimes;
import org.calx.maker.Vitals;
import tools.jackson.databind.JsonNode;

/** What the venue has told of the products: listings, tickers, what is held and the account's money. Makes pictures of it. */
final class Market {
    private static final String TICKER = "ticker.";
    private static final String CHANGES = "user.changes.any.any.raw";
    private static final String MONEY = "user.portfolio.";
    /** Where a trial venue, whose days are shorter, tells its own time; others do not know it. */
    private static final String CLOCK = "calx.venue";

    private static final int MOST_TRADES = 1_000;

    final ProtectionMirror protection = new ProtectionMirror();

    private final List<String> products;
    private final OwnOrders orders;
    private final ListedMonths months;
    private final Map<String, Listed> byName = new HashMap<>();
    private final Map<Integer, Listed> byId = new HashMap<>();
    private final Set<String> channels = new HashSet<>();
    private String currency = "USD";
    private long timeMs;
    private long venueMs;
    private long knownMs;
    private long equityMicros;
    private long fundsMicros;
    private long marginMicros;
    private long feesMicros;

    Market(List<String> products, OwnOrders orders) {
        this.products = products;
        this.orders = orders;
        months = new ListedMonths(products, orders);
    }

    /** Takes in {@code public/get_instruments}. @return channels that nobody listens to yet */
    List<String> list(JsonNode rows) {
        List<String> wanted = new ArrayList<>();
        for (JsonNode row : rows) {
            if (Listed.isOf(products, row)
                    && !byName.containsKey(row.path("instrument_name").asString())) {
                Listed listed = new Listed(row);
                byName.put(listed.name, listed);
                byId.put(listed.id, listed);
                currency = listed.currency;
            }
        }
        byName.keySet().forEach(name -> wanted.add(TICKER + name + ".100ms"));
        wanted.add(CHANGES);
        wanted.add(CLOCK);
        wanted.add(MONEY + currency);
        wanted.removeIf(channel -> !channels.add(channel));
        return wanted;
    }

    /** A new connection has no channels. */
    void forgetChannels() {
        channels.clear();
    }

    /** Currency of the account's money. */
    String currency() {
        return currency;
    }

    Listed byId(int id) {
        return byId.get(id);
    }

    /** Takes in a notice of a channel. */
    void tell(String channel, JsonNode data) {
        if (channel.startsWith(TICKER)) {
            timeMs = Math.max(timeMs, data.path("timestamp").asLong(0));
            Listed listed = byName.get(data.path("instrument_name").asString(""));
            if (listed != null) {
                listed.tell(data);
            }
        } else if (channel.equals(CLOCK)) {
            venueMs = data.path("venue_time").asLong(0);
        } else if (channel.startsWith(MONEY)) {
            setMoney(data);
        } else if (channel.equals(CHANGES)) {
            change(data);
        }
    }

    private void change(JsonNode data) {
        if (data.isArray()) {
            data.forEach(this::change);
            return;
        }
        data.path("trades").forEach(this::addTrade);
        data.path("positions").forEach(this::setPosition);
        data.path("orders").forEach(this::setOrder);
    }

    void setOrders(JsonNode all) {
        orders.beginSnapshot();
        all.forEach(this::setOrder);
        orders.endSnapshot();
    }

    private void setOrder(JsonNode order) {
        Listed listed = byName.get(order.path("instrument_name").asString(""));
        if (listed != null) {
            orders.tell(listed, order);
        }
    }

    void setPositions(JsonNode all) {
        byName.values().forEach(listed -> listed.setLots(0));
        all.forEach(this::setPosition);
    }

    private void setPosition(JsonNode position) {
        Listed listed = byName.get(position.path("instrument_name").asString(""));
        if (listed != null) {
            listed.setLots(position.path("size").asLong(0));
        }
    }

    void setMoney(JsonNode summary) {
        fundsMicros = Listed.micros(summary.path("margin_balance"));
        marginMicros = Listed.micros(summary.path("initial_margin"));
        equityMicros = fundsMicros + Listed.micros(summary.path("options_value"));
    }

    /** Asks for trades since the last connection; the first one asks for those from now on. */
    Map<String, Object> missedTrades() {
        knownMs = knownMs == 0 ? Math.max(timeMs, System.currentTimeMillis()) : knownMs;
        return Map.of("currency", currency, "start_timestamp", knownMs, "count", MOST_TRADES, "sorting", "asc");
    }

    void addMissedTrades(JsonNode answer) {
        answer.path("trades").forEach(this::addTrade);
    }

    private void addTrade(JsonNode trade) {
        Listed listed = byName.get(trade.path("instrument_name").asString(""));
        if (listed != null) {
            knownMs = Math.max(knownMs, trade.path("timestamp").asLong(0));
            // So that a recording knows of no trade after its last picture's time.
            timeMs = Math.max(timeMs, trade.path("timestamp").asLong(0));
            feesMicros += listed.addTrade(trade, protection);
        }
    }

    /** The time that last days are told in. */
    private long nowMs() {
        return venueMs == 0 ? timeMs : venueMs;
    }

    Picture picture(long ageNs) {
        return new Picture(
                TimeUnit.MILLISECONDS.toNanos(timeMs),
                ageNs,
                (int) TimeUnit.MILLISECONDS.toDays(nowMs()),
                equityMicros,
                feesMicros,
                0,
                months.at(nowMs(), byName.values()));
    }

    Vitals vitals(ReplyTimes replies) {
        return replies.vitals(fundsMicros, marginMicros, 0);
    }
}
