package org.calx.core.trading;

import org.calx.core.liveness.ClientSession;
import org.calx.core.liveness.Sessions;
import org.calx.model.RejectReason;
import org.calx.model.SessionState;

/** The session that an order is entered in, at whose end it is cancelled. */
final class OrderSessions {
    private final Sessions sessions;

    OrderSessions(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Whether an order may be entered in the session that it names; finds the session. */
    RejectReason admit(int senderId, OrderEntry order) {
        order.sessionId = 0;
        if (order.sessionNumber == 0) {
            return RejectReason.NONE;
        }
        ClientSession session = sessions.find(senderId, order.sessionNumber);
        if (session == null || session.state() != SessionState.UP || session.accountId() != order.accountId) {
            return RejectReason.UNKNOWN_SESSION;
        }
        order.sessionId = session.sessionId();
        return RejectReason.NONE;
    }
}
