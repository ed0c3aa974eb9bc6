package org.calx.model.internal;

/** 64-bit FNV-1a, by which a command names a key or a request in a fixed width. Logs hold these values, so they never change. */
public final class Tokens {
    /** The token of an empty text. */
    public static final long NONE = 0;

    /** The hash before its first value. */
    public static final long START = 0xcbf29ce484222325L;

    private static final long PRIME = 0x100000001b3L;

    private Tokens() {}

    /** The token of a text, over its UTF-16 units. Allocates nothing. */
    public static long of(String text) {
        long hash = START;
        for (int i = 0; i < text.length(); i++) {
            hash = next(hash, text.charAt(i));
        }
        return text.isEmpty() ? NONE : hash;
    }

    /** The hash after one more value. */
    public static long next(long hash, int value) {
        return (hash ^ value) * PRIME;
    }
}
