package org.calx.sdk;

import java.time.Duration;
import org.calx.sdk.binary.CancelOnDisconnect;

/**
 * How {@link BinaryOrders} logs on.
 *
 * @param session the account's session, 1 to 127, which one connection holds at a time; 0 to read reports only
 * @param grace how long orders outlive a broken connection if {@code cancelOnDisconnect} is on, up to a minute
 * @param heartbeatSeconds 1 to 60; three silent intervals end a connection
 * @param maxResendAge an older request that has not reached the exchange is rejected after a reconnect, instead of being sent again
 * @param afterSequence the last report that an earlier run has processed; 0 to start with the open orders
 */
public record BinaryLogon(
        Credentials credentials,
        int session,
        CancelOnDisconnect cancelOnDisconnect,
        Duration grace,
        int heartbeatSeconds,
        Duration maxResendAge,
        long afterSequence) {
    /** With the account's cancel on disconnect, heartbeats every 2 seconds, and resends for 30 seconds. */
    public static BinaryLogon of(Credentials credentials, int session) {
        return new BinaryLogon(
                credentials, session, CancelOnDisconnect.ACCOUNT_DEFAULT, Duration.ZERO, 2, Duration.ofSeconds(30), 0);
    }

    public BinaryLogon withCancelOnDisconnect(CancelOnDisconnect choice, Duration newGrace) {
        return new BinaryLogon(credentials, session, choice, newGrace, heartbeatSeconds, maxResendAge, afterSequence);
    }

    public BinaryLogon withHeartbeat(int seconds) {
        return new BinaryLogon(credentials, session, cancelOnDisconnect, grace, seconds, maxResendAge, afterSequence);
    }

    public BinaryLogon withMaxResendAge(Duration age) {
        return new BinaryLogon(credentials, session, cancelOnDisconnect, grace, heartbeatSeconds, age, afterSequence);
    }

    public BinaryLogon after(long sequence) {
        return new BinaryLogon(
                credentials, session, cancelOnDisconnect, grace, heartbeatSeconds, maxResendAge, sequence);
    }
}
