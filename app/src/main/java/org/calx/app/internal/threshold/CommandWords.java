package org.calx.app.internal.threshold;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.codec.CommandEnvelopeDecoder;
import org.calx.api.codec.MessageHeaderDecoder;
import org.calx.api.codec.PublicKeyDecoder;
import org.calx.api.internal.hash.Hashes;
import org.calx.api.wire.CommandEncoder;
import org.calx.model.PublicKey;
import org.calx.support.keys.threshold.Participation;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** A command in words, decoded from nothing but its bytes and this build's catalogue. */
record CommandWords(Participation.Subject subject, String text) {
    private static final Set<String> READS = Set.of("Heartbeat", "RequestImage");
    private static final Map<String, Element> COMMANDS = readCatalogue();
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");
    private static final int MICRO_DIGITS = 6;

    /** Rejects anything but one whole command. Synchronized, because even reading a DOM is not thread-safe. */
    static synchronized CommandWords of(byte[] bytes) {
        int bodyOffset = MessageHeaderDecoder.ENCODED_LENGTH;
        // The padding keeps a short message's fields inside the buffer, whose bounds checks may be turned off.
        UnsafeBuffer buffer = new UnsafeBuffer(Arrays.copyOf(bytes, bytes.length + CommandEncoder.BUFFER_LENGTH));
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        Element message = COMMANDS.get(Integer.toString(header.templateId()));
        try {
            require(message != null && header.schemaId() == MessageHeaderDecoder.SCHEMA_ID);
            String name = message.getAttribute("name");
            Object decoder = Class.forName(MessageHeaderDecoder.class.getPackageName() + "." + name + "Decoder")
                    .getConstructor()
                    .newInstance();
            require(get(decoder, "sbeBlockLength").equals(header.blockLength()));
            // Like the exchange, this ignores the header's version, which could otherwise hide fields.
            decoder.getClass()
                    .getMethod("wrap", DirectBuffer.class, int.class, int.class, int.class)
                    .invoke(decoder, buffer, bodyOffset, header.blockLength(), MessageHeaderDecoder.SCHEMA_VERSION);
            CommandEnvelopeDecoder envelope = new CommandEnvelopeDecoder().wrap(buffer, bodyOffset);
            List<String> lines = new ArrayList<>();
            lines.add(name + ", as sender " + envelope.senderId() + ": " + message.getAttribute("description"));
            describe(message, decoder, lines, () -> (int) get(decoder, "limit") <= bytes.length);
            require(get(decoder, "limit").equals(bytes.length));
            return new CommandWords(
                    new Participation.Subject(
                            envelope.senderId(), envelope.epoch(), envelope.sequence(), name, Hashes.sha256Hex(bytes)),
                    String.join("\n  ", lines));
        } catch (ReflectiveOperationException | IllegalArgumentException | IndexOutOfBoundsException _) {
            throw Frost.refusal("the request is not a command that this version of Calx can show in full");
        }
    }

    /** Returns whether the command only reads the venue, as every connection does at its start. */
    boolean isRead() {
        return READS.contains(subject.command());
    }

    static String printable(String text) {
        return INVISIBLE.matcher(text).replaceAll(found -> "<U+%04X>"
                .formatted(found.group().codePointAt(0)));
    }

    private static void describe(Element parent, Object decoder, List<String> lines, Supplier<Boolean> isInBounds)
            throws ReflectiveOperationException {
        for (Element field : children(parent)) {
            require(isInBounds.get());
            String name = field.getAttribute("name");
            String label = name.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
            if ("group".equals(field.getTagName())) {
                for (Object row : (Iterable<?>) get(decoder, name)) {
                    lines.add("entry of " + label + ":");
                    describe(field, row, lines, isInBounds);
                }
            } else if ("varBytes".equals(field.getAttribute("type"))) {
                UnsafeBuffer data = new UnsafeBuffer();
                String wrap = "wrap" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
                decoder.getClass().getMethod(wrap, DirectBuffer.class).invoke(decoder, data);
                int start = data.wrapAdjustment();
                lines.add(label + ": " + HexFormat.of().formatHex(data.byteArray(), start, start + data.capacity()));
            } else if (!"envelope".equals(name)) {
                lines.add(label + ": " + printable(value(decoder, name)));
            }
        }
    }

    private static String value(Object decoder, String name) throws ReflectiveOperationException {
        if (Stream.of(decoder.getClass().getMethods())
                .anyMatch(method -> method.getName().equals(name) && method.getParameterCount() == 1)) {
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < (int) get(decoder, name + "Length"); i++) {
                elements.add(decoder.getClass().getMethod(name, int.class).invoke(decoder, i));
            }
            return elements.toString();
        }
        return switch (get(decoder, name)) {
            case PublicKeyDecoder key -> new PublicKey(key.first(), key.second(), key.third(), key.fourth()).hex();
            case Long micros
            when name.endsWith("Micros") ->
                micros + " ("
                        + BigDecimal.valueOf(micros, MICRO_DIGITS)
                                .stripTrailingZeros()
                                .toPlainString() + ")";
            case Integer day when name.endsWith("Day") -> day + " (" + LocalDate.ofEpochDay(day) + ")";
            case String text -> '"' + text + '"';
            case Object other -> other.toString().replace("|", ", ");
        };
    }

    private static Object get(Object decoder, String name) {
        try {
            return decoder.getClass().getMethod(name).invoke(decoder);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw new IllegalArgumentException("malformed command");
        }
    }

    private static Map<String, Element> readCatalogue() {
        try (InputStream in = CommandEncoder.class.getResourceAsStream("/org/calx/api/calx.xml")) {
            return children(DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(in)
                            .getDocumentElement())
                    .stream()
                    .filter(message -> children(message).stream()
                            .anyMatch(field -> "commandEnvelope".equals(field.getAttribute("type"))))
                    .collect(Collectors.toMap(message -> message.getAttribute("id"), message -> message));
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<Element> children(Element parent) {
        return Stream.iterate(parent.getFirstChild(), node -> node != null, Node::getNextSibling)
                .filter(Element.class::isInstance)
                .map(Element.class::cast)
                .toList();
    }
}
