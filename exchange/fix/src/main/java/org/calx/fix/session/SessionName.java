package org.calx.fix.session;

import org.calx.fix.message.FixVersion;

/**
 * What identifies a session. The account and the role are part of it, so no key can take over, reset or block the session of another
 * account, and a key that only reads cannot disturb one that trades.
 *
 * @param compId the client's SenderCompID
 */
public record SessionName(int accountId, FixVersion version, Role role, String compId) {
    /** What the venue's CompID ends with for drop copy. */
    public static final String DROP_COPY_SUFFIX = "-DC";

    /** What a session is for. */
    public enum Role {
        TRADING,
        READING,
        DROP_COPY
    }
}
