package org.calx.core.book;

import java.util.Arrays;

/**
 * The free slots of a pool as a bitmap of bitmaps, so that the lowest one is found in four steps whatever the capacity,
 * and in two while it is among the same 4,096 as the last one. A set bit means free, or on the upper levels that the word below
 * has a free slot.
 */
final class FreeSlots {

    private final long[] slots;
    private final long[] words;
    private final long[] blocks;
    private long summary;

    /** The lowest of {@link #words} with a free slot, or one below it that has none any more. */
    private int lowest;

    FreeSlots(int capacity) {
        slots = ones(capacity);
        words = ones(slots.length);
        blocks = ones(words.length);
        summary = blocks.length == 64 ? -1L : (1L << blocks.length) - 1;
    }

    private static long[] ones(int bits) {
        long[] bitmap = new long[(bits + 63) >>> 6];
        Arrays.fill(bitmap, -1L);
        if ((bits & 63) != 0) {
            bitmap[bitmap.length - 1] = (1L << bits) - 1;
        }
        return bitmap;
    }

    /** Takes the lowest free slot, or returns {@link Orders#NONE}. */
    int takeLowest() {
        if (words[lowest] == 0) {
            if (summary == 0) {
                return Orders.NONE;
            }
            int block = Long.numberOfTrailingZeros(summary);
            lowest = block << 6 | Long.numberOfTrailingZeros(blocks[block]);
        }
        int slotWord = lowest << 6 | Long.numberOfTrailingZeros(words[lowest]);
        int slot = slotWord << 6 | Long.numberOfTrailingZeros(slots[slotWord]);
        clear(lowest, slotWord, slot);
        return slot;
    }

    /** Takes this slot; false when it was not free. */
    boolean take(int slot) {
        boolean isFree = (slots[slot >>> 6] & 1L << slot) != 0;
        if (isFree) {
            clear(slot >>> 12, slot >>> 6, slot);
        }
        return isFree;
    }

    /** The lowest taken slot from this one on and below the capacity, or {@link Orders#NONE}. */
    int nextTaken(int from, int capacity) {
        int word = from >>> 6;
        long taken = ~slots[word] & -1L << from;
        while (taken == 0 && ++word < slots.length) {
            taken = ~slots[word];
        }
        int slot = taken == 0 ? capacity : word << 6 | Long.numberOfTrailingZeros(taken);
        return slot < capacity ? slot : Orders.NONE;
    }

    void give(int slot) {
        int slotWord = slot >>> 6;
        slots[slotWord] |= 1L << slot;
        lowest = Math.min(lowest, slot >>> 12);
        long before = words[slot >>> 12];
        words[slot >>> 12] = before | 1L << slotWord;
        if (before == 0) {
            blocks[slot >>> 18] |= 1L << (slot >>> 12);
            summary |= 1L << (slot >>> 18);
        }
    }

    private void clear(int word, int slotWord, int slot) {
        long left = slots[slotWord] &= ~(1L << slot);
        // 1 when nothing is left: no branch, as a free slot is alone in its word as often as not.
        long isUsedUp = Long.numberOfTrailingZeros(left) >> 6;
        if ((words[word] ^= isUsedUp << slotWord) == 0 && (blocks[word >>> 6] &= ~(1L << word)) == 0) {
            summary &= ~(1L << (word >>> 6));
        }
    }
}
