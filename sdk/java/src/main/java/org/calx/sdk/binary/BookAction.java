// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** What happened to a visible order. */
public enum BookAction {
    /** It joins the back of its price. */
    ADD,
    /** Lots of it traded. The rest keeps its place. */
    EXECUTE,
    /** Lots of it left without a trade. The rest keeps its place. */
    CANCEL,
    /** It left its place and joins the back of its price, which may be a new one. */
    REPLACE;

    private static final BookAction[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static BookAction of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
