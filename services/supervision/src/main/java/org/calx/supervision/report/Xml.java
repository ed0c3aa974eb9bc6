package org.calx.supervision.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes an ISO 20022 document. A path such as {@code A/B} stands for nested elements. */
final class Xml implements AutoCloseable {
    private static final Pattern NOT_XML =
            Pattern.compile("[^\\t\\n\\r\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]");

    private final XMLStreamWriter out;
    private final Deque<Integer> opened = new ArrayDeque<>();

    private interface Step {
        void run() throws XMLStreamException;
    }

    Xml(Writer writer, String message) {
        try {
            out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(writer);
            out.writeStartDocument("UTF-8", "1.0");
            out.writeStartElement("Document");
            out.writeDefaultNamespace("urn:iso:std:iso:20022:tech:xsd:" + message);
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
    }

    Xml open(String path) {
        String[] names = path.split("/");
        opened.push(names.length);
        Stream.of(names).forEach(name -> write(() -> out.writeStartElement(name)));
        return this;
    }

    /** Closes the last path that was opened. */
    Xml end() {
        IntStream.range(0, opened.pop()).forEach(level -> write(out::writeEndElement));
        return this;
    }

    /** An element with text; nothing for null. */
    Xml put(String path, Object value) {
        return value == null ? this : open(path).text(value).end();
    }

    /** An amount without its sign, and then a sign if it is negative. */
    Xml signed(String path, BigDecimal amount, Object currency) {
        if (amount == null) {
            return this;
        }
        open(path).open("Amt").write(() -> out.writeAttribute("Ccy", currency.toString()));
        return text(amount.abs().toPlainString())
                .end()
                .put("Sgn", amount.signum() < 0 ? false : null)
                .end();
    }

    Xml newLine() {
        return text("\n");
    }

    /** At most so many characters of a text. */
    static String cut(String text, int max) {
        return text.substring(0, text.offsetByCodePoints(0, Math.min(max, text.codePointCount(0, text.length()))));
    }

    private Xml text(Object value) {
        return write(() -> out.writeCharacters(NOT_XML.matcher(value.toString()).replaceAll("\uFFFD")));
    }

    private Xml write(Step step) {
        try {
            step.run();
            return this;
        } catch (XMLStreamException e) {
            throw new UncheckedIOException(new IOException(e.getMessage(), e));
        }
    }

    @Override
    public void close() {
        write(out::writeEndDocument).write(out::flush);
    }
}
