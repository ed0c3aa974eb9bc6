package org.calx.maker.fix;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.Tag;
import org.calx.maker.port.MemoryVenue;

/**
 * A FIX venue that sends as little as the standard requires: no tick in a SecurityList, no report where there are no orders, no count or end of
 * reports, and trading status only on request. A test replaces the answers that it is about. Messages are written {@code 35=y|55=A}.
 */
final class ScriptedFixVenue extends MemoryVenue {
    static final String FUTURE = "55=H100-F|167=FUT|541=20991231|231=730";
    static final String CALL = "55=H100-C|167=OPT|461=OCEFCX|541=20991231|202=2.5|231=730";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /** The answers to each MsgType. */
    final Map<String, Function<Fields, List<String>>> answers = new HashMap<>();

    final List<Fields> received = new ArrayList<>();
    private long sequence;

    ScriptedFixVenue() {
        answers.put("A", _ -> List.of("35=A|98=0|108=10"));
        answers.put("1", request -> List.of("35=0|112=" + request.text(Tag.TEST_REQ_ID)));
        list(FUTURE, CALL);
        answers.put(
                "V",
                request -> List.of("35=W|262=" + request.text(Tag.MD_REQ_ID) + "|55=" + request.text(Tag.SYMBOL)
                        + "|268=1|269=6|270=" + (request.is(Tag.SYMBOL, "H100-F") ? "2.51" : "0.20")));
        answers.put(
                "AN",
                request -> List.of(
                        request.has(Tag.ACCOUNT)
                                ? "35=AO|710=" + request.text(Tag.POS_REQ_ID) + "|728=2|729=0"
                                : "35=3|45=" + number(request) + "|371=1|372=AN|373=1|58=Required tag missing"));
        answers.put("D", order -> List.of(report(order, "150=0|39=0|14=0|151=" + order.text(Tag.ORDER_QTY))));
        answers.put(
                "F",
                order -> List.of(report(order, "41=" + order.text(Tag.ORIG_CL_ORD_ID) + "|150=4|39=4|14=0|151=0")));
    }

    void list(String... rows) {
        answers.put(
                "x",
                request -> List.of("35=y|320=" + request.text(Tag.SECURITY_REQ_ID) + "|560=0|146=" + rows.length + "|"
                        + String.join("|", rows)));
    }

    /** Answers a position request with a report for each text. */
    void positions(String... reports) {
        answers.put("AN", request -> List.of(reports).stream()
                .map(report -> "35=AP|710=" + request.text(Tag.POS_REQ_ID) + "|728=0|" + report)
                .toList());
    }

    static String report(Fields order, String state) {
        String price = order.has(Tag.PRICE) ? "|44=" + order.text(Tag.PRICE) : "";
        return "35=8|11=" + order.text(Tag.CL_ORD_ID) + "|55=" + order.text(Tag.SYMBOL) + "|54=" + order.text(Tag.SIDE)
                + price + "|" + state;
    }

    /** The MsgSeqNum of a request: the first one of a session has 1. */
    int number(Fields request) {
        return received.indexOf(request) + 1;
    }

    List<Fields> received(String type) {
        return received.stream()
                .filter(message -> message.is(Tag.MSG_TYPE, type))
                .toList();
    }

    /** Sends messages, and lets the connector read them. */
    void send(String... messages) {
        List.of(messages).forEach(this::write);
        run(0.1);
    }

    private void write(String message) {
        String[] parts = message.split("\\|", 2);
        String header = "8=FIX.4.4|9=0|" + parts[0] + "|34=" + ++sequence + "|49=VENUE|52=" + TIME.format(Instant.now())
                + "|56=MAKER|";
        emit((header + parts[1] + "|10=000|").replace('|', '\u0001'));
    }

    @Override
    protected void receive(String message) {
        Fields request = Fields.of(message);
        received.add(request);
        answers.getOrDefault(request.text(Tag.MSG_TYPE), _ -> List.of())
                .apply(request)
                .forEach(this::write);
    }

    @Override
    protected void onDisconnect() {
        // FIX has no cancel-on-disconnect.
    }
}
