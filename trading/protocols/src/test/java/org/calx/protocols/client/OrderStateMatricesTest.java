package org.calx.protocols.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.calx.model.Side;
import org.calx.protocols.venue.AcceptorVenue;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Plays every row of {@code order-state-matrices.txt} at the venue's FIX port and at the broker's. */
class OrderStateMatricesTest {
    private static final DateTimeFormatter TRANSACT_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss").withZone(ZoneOffset.UTC);

    private static final List<Integer> REPORT_COLUMNS = List.of(11, 41, 150, 39, 38, 14, 151);
    private static final List<Integer> REJECT_COLUMNS = List.of(11, 41, 39, 102);

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> atTheVenue() throws Exception {
        AcceptorVenue venue = new AcceptorVenue(folder);
        FixClient client = new FixClient(
                new Socket(
                        InetAddress.getLoopbackAddress(),
                        venue.acceptor.address().port()),
                "CALX",
                1,
                "108=300|553=" + SmallVenue.KEY + "|554=" + SmallVenue.SECRET + "|");
        return matrices(venue, client).onClose(() -> CloseHelper.closeAll(client, venue));
    }

    @TestFactory
    Stream<DynamicTest> atTheBroker() throws Exception {
        BrokerRig rig = new BrokerRig(folder, "fix.address = \"127.0.0.1:0\"");
        FixClient client = new FixClient(rig.connect("fix"), "BROKER", 1, "108=300|554=" + BrokerRig.SECRET + "|");
        return matrices(rig.venue, client).onClose(() -> CloseHelper.closeAll(client, rig));
    }

    private static Stream<DynamicTest> matrices(SmallVenue venue, FixClient client) throws Exception {
        client.nextWith("|35=A|");
        String[] blocks = Files.readString(Path.of(OrderStateMatricesTest.class
                        .getResource("/order-state-matrices.txt")
                        .toURI()))
                .split("\n\n");
        return IntStream.range(1, blocks.length)
                .mapToObj(i ->
                        DynamicTest.dynamicTest(blocks[i].lines().findFirst().orElseThrow(), () -> {
                            for (String row : blocks[i].lines().skip(1).toList()) {
                                play(row.replaceAll("\\b([V-Z])\\b(?<!97=Y)", "$1" + i), venue, client);
                            }
                        }));
    }

    private static void play(String row, SmallVenue venue, FixClient client) throws Exception {
        List<String> words = List.of(row.split(" +"));
        List<String> rest = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "new" -> send(client, "D", List.of(11, 38), rest);
            case "cancel" -> send(client, "F", List.of(11, 41), rest);
            case "replace" -> send(client, "G", List.of(11, 41, 38), rest);
            case "status" -> send(client, "H", List.of(11), rest);
            case "fill" ->
                venue.done(venue.operator.submitOrder(org.calx.api.client.OrderRequest.limit(
                        SmallVenue.MAKER_ACCOUNT, 1, Side.SELL, 250, Long.parseLong(rest.getFirst()))));
            case "bust" -> venue.done(venue.operator.bustTrade(BrokerRig.lastTrade(venue)));
            case "correct" ->
                venue.done(venue.operator.adjustTrade(BrokerRig.lastTrade(venue), Long.parseLong(rest.getFirst())));
            case "report" -> expect(row, client, "8", fields(REPORT_COLUMNS, rest));
            case "reject" -> expect(row, client, "9", fields(REJECT_COLUMNS, rest));
            default -> throw new IllegalArgumentException(row);
        }
    }

    /** The columns, and then any further fields as tag=value. */
    private static Map<Integer, String> fields(List<Integer> columns, List<String> words) {
        Map<Integer, String> fields = new LinkedHashMap<>();
        words.stream()
                .skip(columns.size())
                .map(field -> field.split("="))
                .forEach(field -> fields.put(Integer.valueOf(field[0]), field[1]));
        IntStream.range(0, columns.size()).forEach(i -> fields.put(columns.get(i), words.get(i)));
        return fields;
    }

    private static void send(FixClient client, String type, List<Integer> columns, List<String> words)
            throws IOException {
        Map<Integer, String> fields = fields(columns, words);
        fields.replace(37, "$", client.lastOrderId);
        fields.putIfAbsent(55, SmallVenue.SYMBOL);
        fields.putIfAbsent(54, "1");
        if (!"H".equals(type)) {
            fields.put(60, TRANSACT_TIME.format(Instant.now()));
        }
        if (fields.containsKey(38)) {
            fields.putIfAbsent(40, "2");
            fields.putIfAbsent(44, "2.5");
        }
        client.send(
                type,
                fields.entrySet().stream()
                        .map(field -> field.getKey() + "=" + field.getValue() + "|")
                        .collect(Collectors.joining()));
    }

    private static void expect(String row, FixClient client, String type, Map<Integer, String> fields)
            throws Exception {
        String message = client.next();
        if (message.contains("|150=6|") || message.contains("|150=E|")) {
            // The matrices leave these to the sell side. They must name the request that is answered next.
            assertThat(message).as(row).contains("|11=" + fields.get(11) + "|", "|41=" + fields.get(41) + "|");
            message = client.next();
        }
        assertThat(message).as(row).contains("|35=" + type + "|");
        for (Map.Entry<Integer, String> field : fields.entrySet()) {
            if ("-".equals(field.getValue())) {
                assertThat(message).as(row).doesNotContain("|" + field.getKey() + "=");
            } else if (!"*".equals(field.getValue())) {
                assertThat(message).as(row).contains("|" + field.getKey() + "=" + field.getValue() + "|");
            }
        }
    }
}
