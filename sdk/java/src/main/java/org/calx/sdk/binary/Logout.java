// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** The last message of a connection, from either side. */
public final class Logout extends Message<Logout> {
    public static final int TEMPLATE_ID = 3;
    public static final int BLOCK_LENGTH = 161;
    public static final int REASON_AT = 0;
    public static final int TEXT_AT = 1;

    public Logout() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    public LogoutReason reason() {
        return LogoutReason.of(getByte(REASON_AT));
    }

    public Logout reason(LogoutReason value) {
        putByte(REASON_AT, value.ordinal());
        return this;
    }

    public String text() {
        return getText(TEXT_AT, 160);
    }

    public Logout text(CharSequence value) {
        putText(TEXT_AT, 160, value);
        return this;
    }
}
