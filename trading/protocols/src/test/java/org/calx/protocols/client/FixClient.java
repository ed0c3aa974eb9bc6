package org.calx.protocols.client;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.calx.connect.fix.Frames;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;

/** A FIX 4.4 client that checks every message against the standard dictionary. */
final class FixClient implements AutoCloseable {
    private static final DataDictionary DICTIONARY = dictionary();

    int sequence;
    String lastOrderId;
    private final Socket socket;
    private final String target;

    FixClient(BrokerRig rig, int nextSequence, String secret) throws IOException {
        this(rig.connect("detect"), "BROKER", nextSequence, "108=300|554=" + secret + "|");
    }

    /** Logs on as acme. */
    FixClient(Socket socket, String target, int nextSequence, String logon) throws IOException {
        this.socket = socket;
        this.target = target;
        sequence = nextSequence;
        socket.setSoTimeout(60_000);
        send("A", "98=0|" + logon);
    }

    private static DataDictionary dictionary() {
        try {
            return new DataDictionary("FIX44.xml");
        } catch (ConfigError e) {
            throw new IllegalStateException(e);
        }
    }

    /** The fields may start with more header fields. */
    void send(String type, String fields) throws IOException {
        String now = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss").format(LocalDateTime.now(ZoneOffset.UTC));
        String body = "35=" + type + "|34=" + sequence++ + "|49=acme|52=" + now + "|56=" + target + "|" + fields;
        String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\u0001');
        socket.getOutputStream()
                .write((text + "10=%03d\u0001".formatted(text.chars().sum() % 256))
                        .getBytes(StandardCharsets.ISO_8859_1));
    }

    String next() throws Exception {
        String text = Frames.read(new DataInputStream(socket.getInputStream()), 1 << 16);
        Message message = new Message(text, DICTIONARY, true);
        DICTIONARY.validate(message);
        lastOrderId = message.getOptionalString(37).orElse(lastOrderId);
        return text.replace('\u0001', '|');
    }

    /** The next message that has this text. */
    String nextWith(String text) throws Exception {
        String message = next();
        return message.contains(text) ? message : nextWith(text);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
