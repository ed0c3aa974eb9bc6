package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;

/** Writes the elements of a UBL document: groups in the namespace {@code cac}, and values in {@code cbc}. */
final class XmlText {
    private static final int FIRST_NONCHARACTER = 0xFFFE;

    private final StringBuilder text = new StringBuilder();
    private final Deque<String> groups = new ArrayDeque<>();

    /** Whether XML 1.0 can hold a code point. */
    static boolean isAllowed(int point) {
        return point < ' '
                ? "\t\n\r".indexOf(point) >= 0
                : Character.getType(point) != Character.SURROGATE
                        && (point < FIRST_NONCHARACTER || point > Character.MAX_VALUE);
    }

    XmlText open(String name) {
        line("<cac:" + name + ">");
        groups.push(name);
        return this;
    }

    XmlText close() {
        return line("</cac:" + groups.pop() + ">");
    }

    XmlText value(String name, Object value) {
        return value(name, "", value);
    }

    /** The attribute is a constant with a space before it, never a user's text. */
    XmlText value(String name, String attribute, Object value) {
        String plain = value instanceof BigDecimal number ? number.toPlainString() : value.toString();
        return line("<cbc:" + name + attribute + ">" + escape(plain) + "</cbc:" + name + ">");
    }

    static String escape(String plain) {
        return plain.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private XmlText line(String content) {
        text.append("  ".repeat(groups.size() + 1));
        content.codePoints().filter(XmlText::isAllowed).forEach(text::appendCodePoint);
        text.append('\n');
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
