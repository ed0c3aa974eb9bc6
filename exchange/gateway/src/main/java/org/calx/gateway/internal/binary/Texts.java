package org.calx.gateway.internal.binary;

import org.calx.model.ShortText;
import org.calx.sdk.binary.Block;

/** The text fields of the wire. */
final class Texts {
    static final int SHORT = 64;
    static final int LONG = 160;

    private Texts() {}

    /** A text cut and cleaned so that a field takes it. */
    static String fitted(String text, int maxLength) {
        char[] characters =
                text.substring(0, Math.min(text.length(), maxLength)).toCharArray();
        for (int i = 0; i < characters.length; i++) {
            characters[i] = isPrintable(characters[i]) ? characters[i] : '?';
        }
        return new String(characters);
    }

    /** Whether a field of 16 bytes holds printable ASCII and then only zeros. */
    static boolean isShortText(Block block, int at) {
        boolean hasEnded = false;
        for (int i = 0; i < ShortText.MAX_LENGTH; i++) {
            int character = block.getByte(at + i);
            if (character != 0 && (hasEnded || !isPrintable(character))) {
                return false;
            }
            hasEnded = character == 0;
        }
        return true;
    }

    /** The first half of such a field as {@link ShortText} packs it. */
    static long high(Block block, int at) {
        return Long.reverseBytes(block.getLong(at));
    }

    static long low(Block block, int at) {
        return Long.reverseBytes(block.getLong(at + Long.BYTES));
    }

    static void put(Block block, int at, long high, long low) {
        block.putLong(at, Long.reverseBytes(high));
        block.putLong(at + Long.BYTES, Long.reverseBytes(low));
    }

    private static boolean isPrintable(int character) {
        return character >= ' ' && character <= '~';
    }
}
