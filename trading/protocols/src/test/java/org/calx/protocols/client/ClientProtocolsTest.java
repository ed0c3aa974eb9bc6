package org.calx.protocols.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.calx.broker.core.Input;
import org.calx.broker.journal.JournalReader;
import org.calx.connect.fix.Frames;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import quickfix.DataDictionary;
import quickfix.Message;

@Timeout(120)
class ClientProtocolsTest {
    private static final String ORDER = "55=" + BrokerRig.SYMBOL + "|54=1|40=2|60=20261201-10:00:00|";

    @TempDir
    Path folder;

    /** A FIX 4.4 client that checks every message against the standard dictionary. */
    private static final class FixClient implements AutoCloseable {
        private final DataDictionary dictionary = new DataDictionary("FIX44.xml");
        private final Socket socket;
        private int sequence;

        FixClient(BrokerRig rig, int nextSequence, String secret) throws Exception {
            socket = rig.connect("detect");
            sequence = nextSequence;
            send("A", "98=0|108=300|554=" + secret + "|");
        }

        void send(String type, String fields) throws IOException {
            String now = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss").format(LocalDateTime.now(ZoneOffset.UTC));
            String body = "35=" + type + "|34=" + sequence++ + "|49=acme|52=" + now + "|56=BROKER|" + fields;
            String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\u0001');
            socket.getOutputStream()
                    .write((text + "10=%03d\u0001".formatted(text.chars().sum() % 256)).getBytes(ISO_8859_1));
        }

        String next() throws Exception {
            String text = Frames.read(new DataInputStream(socket.getInputStream()), 1 << 16);
            dictionary.validate(new Message(text, dictionary, true));
            return text.replace('\u0001', '|');
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void aFixClientTradesAndGetsWhatItMissedAfterARestart() throws Exception {
        try (BrokerRig rig = new BrokerRig(folder, "fix.address = \"127.0.0.1:0\", detect.address = \"127.0.0.1:0\"")) {
            try (FixClient stranger = new FixClient(rig, 1, "wrong")) {
                assertThat(stranger.next()).contains("|35=5|", "Password");
            }
            int sequence;
            try (FixClient client = new FixClient(rig, 1, BrokerRig.SECRET)) {
                assertThat(client.next()).contains("|35=A|", "|34=1|");
                trade(client);
                sequence = client.sequence;
            }
            rig.buy("away", 1);
            rig.broker.close();
            rig.start();
            try (FixClient client = new FixClient(rig, sequence, BrokerRig.SECRET)) {
                assertThat(client.next()).contains("|35=A|");
                client.send("2", "7=3|16=3|");
                List<String> got = new ArrayList<>();
                while (got.stream()
                                .filter(each -> each.contains("|150=F|"))
                                .map(each -> each.contains("|11=away|"))
                                .distinct()
                                .count()
                        < 2) {
                    got.add(client.next());
                    // Reports that went into the closing connection are resent on request.
                    if (got.size() == 1) {
                        client.send("2", "7=4|16=0|");
                    }
                }
                assertThat(got).anyMatch(each -> each.contains("|34=3|43=Y|") && each.contains("|31=2.51|"));
            }
        }
    }

    @Test
    void aBustAtTheExchangeReachesTheClientAndItsAccount() throws Exception {
        try (BrokerRig rig = new BrokerRig(folder, "fix.address = \"127.0.0.1:0\", detect.address = \"127.0.0.1:0\"");
                FixClient client = new FixClient(rig, 1, BrokerRig.SECRET)) {
            client.next();
            client.send("D", "11=a|38=4|44=2.51|" + ORDER);
            client.next();
            String fillId = client.next().replaceFirst(".*\\|17=(\\d+)\\|.*", "$1");
            rig.venue.done(rig.venue.operator.bustTrade(BrokerRig.lastTrade(rig.venue)));
            assertThat(client.next()).contains("|150=H|", "|19=" + fillId + "|", "|32=4|", "|31=2.51|", "|12=0|");
            assertThat(rig.broker.read(reports -> reports.accounts()).join())
                    .allMatch(account ->
                            account.cashMicros() == 0 && account.positions().isEmpty());
            rig.broker.close();
            List<Input> inputs = new ArrayList<>();
            new JournalReader(JournalReader.files(folder.resolve("broker-data")).getFirst())
                    .read(entry -> inputs.add(entry.input()));
            assertThat(inputs).as("the spare feed is connected").anyMatch(Input.SpareBook.class::isInstance);
        }
    }

    private static void trade(FixClient client) throws Exception {
        client.send("D", "11=a|38=12|44=2.52|" + ORDER);
        assertThat(client.next()).contains("|11=a|", "|150=0|", "|151=12|");
        assertThat(client.next()).contains("|150=F|", "|32=10|", "|31=2.51|", "|30=alpha|", "|39=1|");
        assertThat(client.next()).contains("|150=F|", "|32=2|", "|31=2.52|", "|14=12|", "|39=2|");
        client.send("D", "11=a|38=12|44=2.52|" + ORDER);
        assertThat(client.next()).contains("|150=I|", "|14=12|");
        for (String bad : List.of(
                "38=1|44=0|",
                "38=1.5|44=2.5|",
                "38=1|44=2.5|44=2.6|",
                "38=1|44=2.5|99=2.4|",
                "38=1|44=2.5|59=3|",
                "38=1|44=2.5|1=other|")) {
            client.send("D", "11=bad|" + bad + ORDER);
            assertThat(client.next()).as(bad).contains("|150=8|", "INVALID_REQUEST");
        }
        client.send("D", "11=b|38=3|44=2.48|848=lurk min_lots=2|" + ORDER);
        assertThat(client.next()).contains("|11=b|", "|150=0|");
        client.send("G", "11=c|41=b|38=4|44=2.47|" + ORDER);
        assertThat(client.next()).contains("|11=c|", "|41=b|", "|150=5|", "|38=4|", "|44=2.47|");
        client.send("F", "11=d|41=c|" + ORDER);
        assertThat(client.next()).contains("|11=d|", "|41=c|", "|150=4|", "|151=0|");
        client.send("F", "11=e|41=a|" + ORDER);
        assertThat(client.next()).contains("|35=9|", "|102=0|");
    }

    @Test
    void mqttSendsTheRetainedBookAndThenItsChangesAndSurvivesNoise() throws Exception {
        byte[] greeting = HexFormat.of()
                .parseHex("100c00044d5154540402003c0000" + "82100001000b"
                        + HexFormat.of().formatHex("calx/book/+".getBytes(UTF_8)) + "00");
        long seed = Long.parseLong(System.getenv().getOrDefault("CALX_SEED", "1"));
        System.out.println("CALX_SEED=" + seed);
        Random random = new Random(seed);
        try (BrokerRig rig =
                new BrokerRig(folder, "mqtt.address = \"127.0.0.1:0\", detect.address = \"127.0.0.1:0\"")) {
            for (int run = 0; run < 100; run++) {
                byte[] damaged = greeting.clone();
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                try (Socket socket = rig.connect(run % 2 == 0 ? "mqtt" : "detect")) {
                    socket.getOutputStream().write(damaged);
                }
            }
            try (Socket socket = rig.connect("detect")) {
                for (byte each : greeting) {
                    socket.getOutputStream().write(each);
                }
                InputStream in = socket.getInputStream();
                assertThat(HexFormat.of().formatHex(in.readNBytes(9))).isEqualTo("20020000" + "9003000100");
                // The first snapshot may be from before the venue was connected.
                assertThat(Stream.generate(() -> publication(in))
                                .filter(each -> each.contains("2.51"))
                                .findFirst()
                                .orElseThrow())
                        .contains(
                                "calx/book/" + BrokerRig.SYMBOL,
                                "\"asks\":[{\"venue\":\"alpha\",\"price\":\"2.51\",\"lots\":10}");
                rig.buy("m", 4);
                assertThat(Stream.generate(() -> publication(in))
                                .filter(each -> each.contains("\"price\":\"2.51\",\"lots\":6"))
                                .findFirst())
                        .isPresent();
            }
        }
    }

    private static String publication(InputStream in) {
        try {
            assertThat(in.read() >> 4).isEqualTo(3);
            int low = in.read();
            return new String(in.readNBytes(low < 0x80 ? low : low - 0x80 + (in.read() << 7)), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void confirmationsAndPaymentsBecomeFilesThatSayWhatTheyLose() throws IOException {
        try (BrokerRig rig = new BrokerRig(
                folder,
                "advices { folder = out, formats = [iso20022, mt], bic = GOLDUS33, receivers.acme = BARCGB2L }")) {
            rig.broker
                    .request(new Input.Pay("acme", "USD", 5_000_500_000L, "wire 1"))
                    .join();
            rig.broker
                    .request(new Input.Pay("other", "USD", 1_000_000L, "wire 2"))
                    .join();
            rig.buy("a-client-order-id-of-28-char", 1);
            Poll.until("all are written", () -> Stream.of(":23G:NEWM", "receiver is missing")
                    .allMatch(written()::contains));
            assertThat(written())
                    .contains(
                            "<Amt Ccy=\"USD\">5000.5</Amt>",
                            "USD5000,5",
                            "<Amt Ccy=\"USD\">2.51</Amt>",
                            ":90B::DEAL//ACTU/USD2,51",
                            "commission 1.005 is rounded to 1.00",
                            "becomes 'a-client-order-i'");
        }
    }

    private String written() {
        StringBuilder all = new StringBuilder();
        for (File file : Objects.requireNonNullElse(
                folder.resolve("out").toFile().listFiles((_, name) -> !name.startsWith(".")), new File[0])) {
            try {
                all.append(Files.readString(file.toPath()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return all.toString();
    }
}
