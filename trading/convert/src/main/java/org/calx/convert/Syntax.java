package org.calx.convert;

import java.time.Instant;
import java.util.List;

/** How a family of formats spells messages and values. */
interface Syntax {
    /** Splits a file into messages. @throws ConversionException if it is malformed */
    List<Leaf.Message> parse(String text);

    /** Writes one message. */
    String print(Layout layout, List<Leaf> leaves, Instant now);

    /** A regular expression, without groups, for a value of this slot. */
    String pattern(Slot slot);

    /** Turns a value into the text that {@link Type#canonical} takes. */
    String decode(Slot slot, String text);

    /**
     * Spells a canonical value, with less precision or other characters if it must; the caller notices that by decoding it again.
     *
     * @throws ConversionException if it cannot be spelled
     */
    String encode(Slot slot, String value);

    /** A leaf's path as a user knows it. */
    default String describe(String path) {
        return path;
    }
}
