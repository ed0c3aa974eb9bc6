package org.calx.fix.session;

import org.calx.fix.message.Inbound;
import org.calx.fix.message.RequestType;

/** What the application layer hears from sessions, on the gateway's loop. */
public interface SessionListener {
    /** A valid application message, in sequence and for the first time. Its sequence number is counted after the call. */
    void onRequest(FixSession session, RequestType type, Inbound message);

    /** The session is new. */
    void onCreated(FixSession session);

    /** The session has lost its connection. */
    void onDisconnected(FixSession session);
}
