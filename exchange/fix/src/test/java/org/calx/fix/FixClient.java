package org.calx.fix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.calx.fix.message.FixVersion;
import org.calx.fix.message.Frames;
import org.calx.testkit.venue.SmallVenue;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;
import quickfix.MessageUtils;

/**
 * A client without a session layer: tests write fields with {@code |} and control every sequence number. Each message from the
 * acceptor must be valid under QuickFIX/J's unmodified dictionaries.
 */
final class FixClient implements AutoCloseable {
    private static final Map<String, DataDictionary> STANDARD = new ConcurrentHashMap<>();
    private static final int TIMEOUT_MS = Integer.getInteger("fix.timeout", 120_000);

    int nextOut = 1;
    /** The number after the highest one received. */
    int nextIn = 1;

    private final FixVenue venue;
    private final FixVersion version;
    private final String sender;
    private final String target;
    private Socket socket;
    private InputStream in;

    FixClient(FixVenue venue, FixVersion version, String sender, String target) {
        this.venue = venue;
        this.version = version;
        this.sender = sender;
        this.target = target;
        reconnect();
    }

    FixClient reconnect() {
        try {
            close();
            return use(new Socket(
                    InetAddress.getLoopbackAddress(), venue.acceptor.address().port()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    FixClient use(Socket connected) throws IOException {
        close();
        socket = connected;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
        return this;
    }

    FixClient sendLogon(String key, String secret, String more) {
        return send(
                "A",
                "98=0|108=300|553=" + key + "|554=" + secret + (version == FixVersion.FIX44 ? "" : "|1137=9") + more);
    }

    FixClient logOn(String key, String secret, String more) {
        sendLogon(key, secret, more).expect("35=A");
        return this;
    }

    /** Logs the trader on again and asks for everything that was missed. @return the missed application messages */
    List<Received> recover() {
        int missing = nextIn;
        reconnect().sendLogon(SmallVenue.KEY, SmallVenue.SECRET, "").expect("35=A");
        int until = nextIn;
        send("2", "7=" + missing + "|16=" + (until - 1));
        List<Received> missed = new ArrayList<>();
        while (missing < until) {
            Received message = read();
            if (message.get(43) == null && message.get(35).equals("2")) {
                continue;
            }
            message.has("43=Y|34=" + missing);
            missing = message.get(35).equals("4") ? Integer.parseInt(message.get(36)) : missing + 1;
            if (!message.get(35).equals("4")) {
                missed.add(message);
            }
        }
        return missed;
    }

    static String now() {
        return Frames.timestamp(Instant.now());
    }

    /** A message with the next sequence number, without its frame. The fields may start with more header fields. */
    String body(String type, String fields) {
        String header = "35=%s|34=%s|49=%s|52=%s|56=%s|".formatted(type, nextOut++, sender, now(), target);
        return (header + fields.replace("=NOW", "=" + now()) + (fields.isEmpty() ? "" : "|")).replace('|', Frames.SOH);
    }

    FixClient send(String type, String fields) {
        return write(Frames.frame(version.beginString(), body(type, fields)));
    }

    /** An order in the December future. */
    FixClient order(String clOrdId, String fields) {
        return send("D", "11=" + clOrdId + "|55=" + SmallVenue.SYMBOL + "|60=NOW|" + fields);
    }

    FixClient write(String bytes) {
        try {
            socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The next message, null once the connection has ended. */
    Received read() {
        try {
            String text = Frames.read(in);
            if (text == null) {
                return null;
            }
            DataDictionary transport = standard(version == FixVersion.FIX44 ? "FIX44.xml" : "FIXT11.xml");
            DataDictionary body = version == FixVersion.FIX44 || MessageUtils.isAdminMessage(Frames.value(text, 35))
                    ? transport
                    : standard("FIX50SP2.xml");
            body.validate(new Message(text, transport, body, true), version != FixVersion.FIX44);
            Received message = new Received(text.replace(Frames.SOH, '|'));
            nextIn = Math.max(nextIn, Integer.parseInt(message.get(34)) + 1);
            return message;
        } catch (SocketException _) {
            return null;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static DataDictionary standard(String file) {
        return STANDARD.computeIfAbsent(file, _ -> {
            try {
                return new DataDictionary(file);
            } catch (ConfigError e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** Reads the next message, which must have these fields. */
    Received expect(String fields) {
        Received message = read();
        assertThat(message).as("a message with " + fields).isNotNull();
        return message.has(fields);
    }

    /** Everything up to the answer to a query, which waits for all earlier requests. */
    List<Received> drain() {
        send("H", "11=?|54=1|55=?|790=drain");
        List<Received> messages = new ArrayList<>();
        for (Received next = read(); !"drain".equals(next.get(790)); next = read()) {
            messages.add(next);
        }
        return messages;
    }

    /** All that arrives until the connection ends. */
    String readRaw() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    record Received(String text) {
        /** The first value of a tag, or null. */
        String get(int tag) {
            return all(tag).stream().findFirst().orElse(null);
        }

        List<String> all(int tag) {
            String prefix = tag + "=";
            return Arrays.stream(text.split("\\|"))
                    .filter(field -> field.startsWith(prefix))
                    .map(field -> field.substring(prefix.length()))
                    .toList();
        }

        /** Asserts fields; a value that ends with {@code *} is a prefix. */
        Received has(String fields) {
            for (String field : fields.split("\\|")) {
                assertThat(text)
                        .contains("|" + (field.endsWith("*") ? field.substring(0, field.length() - 1) : field + "|"));
            }
            return this;
        }
    }
}
