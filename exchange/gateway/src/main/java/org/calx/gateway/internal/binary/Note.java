package org.calx.gateway.internal.binary;

/** What a gateway notes in the log about a session, so that all gateways know it. It fills the two parts of a {@link CommandBatch}'s note. */
enum Note {
    /** The batch's commands are these consecutive requests. */
    REQUESTS,
    /** A connection wants the session. The one that has it must end. */
    CLAIM,
    /** The connection that claimed last has the session from now on. */
    TAKE,
    /** A connection has ended, and all its requests came before this. */
    RELEASE;

    static final int MAX_SESSION = 127;
    static final int REQUEST_BITS = 40;

    /** Connections are told apart by a serial number of eight bits, in the place of a batch's count. */
    static final int SERIALS = 256;

    private static final int SESSION_BITS = 7;
    private static final int KIND_BITS = 2;
    private static final Note[] VALUES = values();

    /** One number for an account's session. It has 29 bits, because a venue has at most 2^22 accounts. */
    static int sessionKey(int accountId, int session) {
        return accountId - 1 << SESSION_BITS | session;
    }

    static int accountId(int sessionKey) {
        return (sessionKey >>> SESSION_BITS) + 1;
    }

    static int session(int sessionKey) {
        return sessionKey & MAX_SESSION;
    }

    int subject(int sessionKey) {
        return sessionKey << KIND_BITS | ordinal();
    }

    static Note ofSubject(int subject) {
        return VALUES[subject & (1 << KIND_BITS) - 1];
    }

    static int sessionKeyOf(int subject) {
        return subject >>> KIND_BITS;
    }

    /** @param request the first one; for {@link #TAKE} 1 if the numbers start again, else 0 */
    static long detail(int countOrSerial, long request) {
        return (long) countOrSerial << REQUEST_BITS | request;
    }

    static int countOrSerial(long detail) {
        return (int) (detail >>> REQUEST_BITS);
    }

    static long request(long detail) {
        return detail & (1L << REQUEST_BITS) - 1;
    }
}
