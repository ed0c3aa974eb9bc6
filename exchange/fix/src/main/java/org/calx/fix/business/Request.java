package org.calx.fix.business;

import org.calx.fix.message.Fields;
import org.calx.fix.message.Inbound;
import org.calx.fix.message.Reply;
import org.calx.fix.message.RequestType;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;

/** An application message of a client, from its arrival to its answer. @param id unique in the acceptor's store */
record Request(long id, FixSession session, RequestType type, Inbound message) {
    Fields body() {
        return new Fields(message);
    }

    int accountId() {
        return session.accountId();
    }

    /** Its ClOrdID, empty if it has none. */
    String clOrdId() {
        return body().text(Tag.CL_ORD_ID, "");
    }

    Reply reply(String type) {
        return session.reply(type);
    }

    void send(Reply reply) {
        session.send(reply);
    }

    /** An id for a report on it, which no other request's report has. */
    String reportId() {
        return "R" + id;
    }
}
