package org.calx.supervision.history;

import java.util.List;
import java.util.Map;
import org.calx.api.client.OrderOrigin;
import org.calx.model.ShortText;
import org.calx.supervision.market.Book;

/** Collects the dimensions that stay with an order from the events that describe it. */
final class OrderTermsRecord {
    private static final String NULL = Long.toString(Long.MIN_VALUE);
    private static final List<String> LABEL_PARTS = List.of("third", "fourth", "fifth", "sixth", "seventh", "eighth");
    private static final Map<String, Dimension> ALWAYS = Map.of(
            "timeInForce",
            Dimension.VALIDITY,
            "postOnly",
            Dimension.POST_ONLY,
            "reduceOnly",
            Dimension.REDUCE_ONLY,
            "selfMatch",
            Dimension.SELF_MATCH,
            "auctionOnly",
            Dimension.AUCTION_RESTRICTION,
            "triggerPrice",
            Dimension.TRIGGER,
            "type",
            Dimension.TYPE,
            "side",
            Dimension.SIDE);
    private static final Map<String, Dimension> UNLESS_ZERO = Map.of(
            "quoteGroup",
            Dimension.QUOTE_GROUP,
            "linkedOrderId",
            Dimension.LINKED_ORDER,
            "entryOrderId",
            Dimension.PARENT,
            "decisionMaker",
            Dimension.DECISION_MAKER,
            "algorithm",
            Dimension.ALGORITHM,
            "nonExecutingBroker",
            Dimension.NON_EXECUTING_BROKER,
            "minimumLots",
            Dimension.MINIMUM,
            "sessionNumber",
            Dimension.SESSION);

    private OrderTermsRecord() {}

    static void describe(Map<Dimension, String> terms, Replay.Step step, Book book) {
        step.fields().forEach((name, value) -> {
            if (ALWAYS.containsKey(name) || UNLESS_ZERO.containsKey(name) && !"0".equals(value)) {
                terms.put(ALWAYS.getOrDefault(name, UNLESS_ZERO.get(name)), value);
            } else if (book != null && !value.equals(NULL)) {
                switch (name) {
                    case "triggerTicks", "stopTicks" -> terms.put(Dimension.STOP, price(book, value));
                    case "trailTicks" ->
                        terms.put(Dimension.TRAILING_DISTANCE, "0".equals(value) ? null : price(book, value));
                    case "goodTilNs" ->
                        terms.put(
                                Dimension.EXPIRY, "0".equals(value) ? null : OrderRecorder.time(Long.parseLong(value)));
                    default -> {}
                }
            }
        });
        if (step.number("origin") != 0) {
            terms.put(
                    Dimension.PROTOCOL,
                    OrderOrigin.protocol(step.number("origin")).map(Enum::name).orElse(null));
            terms.put(Dimension.KEY, OrderOrigin.keyToken(step.number("origin")));
        }
        times(terms, step.number("sentNs"), step.number("receivedNs"));
        String kind = step.logged().kind();
        if ("OrderAccepted".equals(kind) || "OrderRejected".equals(kind) || "OrderAmended".equals(kind)) {
            terms.put(
                    Dimension.LIMIT,
                    book == null ? null : price(book, step.fields().get("priceTicks")));
            terms.put(Dimension.QUANTITY, step.fields().get("quantityLots"));
        }
        if (step.fields().containsKey("clientOrderIdHigh")) {
            terms.put(
                    Dimension.CLIENT_ORDER,
                    ShortText.text(step.number("clientOrderIdHigh"), step.number("clientOrderIdLow")));
            terms.putIfAbsent(Dimension.LABEL, ShortText.text(step.number("labelHigh"), step.number("labelLow")));
        }
        if ("OrderLabelled".equals(kind)
                && terms.getOrDefault(Dimension.LABEL, "").length() == ShortText.MAX_LENGTH) {
            for (int i = 0; i < LABEL_PARTS.size(); i += 2) {
                terms.merge(
                        Dimension.LABEL,
                        ShortText.text(step.number(LABEL_PARTS.get(i)), step.number(LABEL_PARTS.get(i + 1))),
                        String::concat);
            }
        }
    }

    private static void times(Map<Dimension, String> terms, long sentNs, long receivedNs) {
        if (receivedNs != 0) {
            terms.put(Dimension.RECEIVED, OrderRecorder.time(receivedNs));
        }
        if (sentNs != 0) {
            terms.put(Dimension.SENT, OrderRecorder.time(sentNs));
            terms.put(Dimension.CLOCK_OFFSET, receivedNs == 0 ? null : Long.toString(receivedNs - sentNs));
        }
    }

    private static String price(Book book, String ticks) {
        return book.price(Long.parseLong(ticks)).toPlainString();
    }
}
