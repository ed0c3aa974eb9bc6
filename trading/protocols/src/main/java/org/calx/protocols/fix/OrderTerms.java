package org.calx.protocols.fix;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.Tag;
import org.calx.model.Side;

/** Reads an order from a NewOrderSingle or an OrderCancelReplaceRequest. Whatever it rejects is a {@link BrokerException} or a {@link MisfitException}. */
final class OrderTerms {
    /** Fields that would change what an order means, and that the broker does not implement: instructions, stops, displays, expiries, pegs. */
    private static final Set<Integer> UNSUPPORTED =
            Set.of(18, 78, 99, 110, 111, 126, 152, 168, 210, 211, 388, 432, 516, 847, 849, 957, 1100, 1138);

    private static final Set<Integer> ONCE = Set.of(1, 11, 38, 40, 41, 44, 54, 55, 59, 100, 848);

    private OrderTerms() {}

    static OrderRequest order(Fields message, String client) {
        check(message, client);
        require(Set.of("1", "2").contains(message.text(Tag.SIDE)), Tag.SIDE + " must be 1 or 2");
        String strategy = message.has(Tag.EX_DESTINATION) ? "directed" : "";
        Map<String, String> parameters = new TreeMap<>();
        if (message.has(Tag.EX_DESTINATION)) {
            parameters.put("venue", message.text(Tag.EX_DESTINATION));
        }
        String[] words = message.text(Tag.TARGET_STRATEGY_PARAMETERS).strip().split(" +");
        for (int i = 1; i < words.length; i++) {
            String[] pair = words[i].split("=", 2);
            require(
                    pair.length == 2 && parameters.put(pair[0], pair[1]) == null,
                    Tag.TARGET_STRATEGY_PARAMETERS + " must be like: twap duration=60s slices=4");
        }
        return new OrderRequest(
                message.text(Tag.CL_ORD_ID),
                message.text(Tag.SYMBOL),
                message.is(Tag.SIDE, "1") ? Side.BUY : Side.SELL,
                message.whole(Tag.ORDER_QTY),
                limitMicros(message),
                words[0].isEmpty() ? strategy : words[0],
                parameters);
    }

    private static void check(Fields message, String client) {
        message.tags().filter(UNSUPPORTED::contains).forEach(tag -> require(false, "tag " + tag + " is not supported"));
        Set<Integer> seen = new HashSet<>();
        message.tags().filter(ONCE::contains).forEach(tag -> require(seen.add(tag), "tag " + tag + " appears twice"));
        require(
                !message.has(Tag.ACCOUNT) || message.is(Tag.ACCOUNT, client),
                Tag.ACCOUNT + " must be the client's name");
        require(
                Set.of("", "0", "1").contains(message.text(Tag.TIME_IN_FORCE)),
                Tag.TIME_IN_FORCE + " must be 0 or 1; the strategy decides how long an order works");
    }

    /** Zero is the broker's own word for a market order, so it must not get in as a limit. */
    private static long limitMicros(Fields message) {
        if (message.is(Tag.ORD_TYPE, "1")) {
            require(!message.has(Tag.PRICE), "a market order has no " + Tag.PRICE);
            return 0;
        }
        require(message.is(Tag.ORD_TYPE, "2"), Tag.ORD_TYPE + " must be 1 or 2");
        require(message.micros(Tag.PRICE) > 0, Tag.PRICE + " must be above zero");
        return message.micros(Tag.PRICE);
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new BrokerException(BrokerException.Reason.INVALID_REQUEST, otherwise);
        }
    }
}
