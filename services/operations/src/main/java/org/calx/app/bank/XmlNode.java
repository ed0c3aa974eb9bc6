package org.calx.app.bank;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An element of a bank statement: its name without prefix, the line on which it begins, the attribute Ccy, its text and its parts. */
final class XmlNode {
    final String name;
    final int line;
    final String currency;
    private final List<XmlNode> parts = new ArrayList<>();
    private String text = "";

    XmlNode(String name, int line, String currency) {
        this.name = name;
        this.line = line;
        this.currency = currency;
    }

    void add(XmlNode part) {
        parts.add(part);
    }

    void add(String more) {
        text += more;
    }

    /** Its own text, without blanks around. */
    String text() {
        return text.strip();
    }

    /** The parts with this name. */
    Stream<XmlNode> all(String part) {
        return parts.stream().filter(node -> node.name.equals(part));
    }

    /** The first part at the end of a path. */
    Optional<XmlNode> find(String... path) {
        Optional<XmlNode> found = Optional.of(this);
        for (String part : path) {
            found = found.flatMap(node -> node.all(part).findFirst());
        }
        return found;
    }

    /** The text at the end of a path, empty if there is none. */
    String text(String... path) {
        return find(path).map(XmlNode::text).orElse("");
    }

    /** Gives every text in it, from the top. */
    void texts(Consumer<String> taker) {
        if (!text().isEmpty()) {
            taker.accept(text());
        }
        parts.forEach(part -> part.texts(taker));
    }
}
