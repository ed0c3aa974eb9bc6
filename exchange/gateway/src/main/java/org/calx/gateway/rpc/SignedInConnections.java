package org.calx.gateway.rpc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.auth.SignIn;
import org.calx.gateway.session.Session;

/** Which connections live on which signing in. A connection that is gone is forgotten by itself. */
final class SignedInConnections {
    private final Map<Session, Set<SignIn>> connections = new WeakHashMap<>();

    /**
     * Remembers that a connection lives on an identity's signing in; an HTTP request is over before it could end.
     *
     * @throws RpcException {@link ErrorCode#UNAUTHORIZED} if that has ended
     */
    synchronized void add(Session session, Identity identity) {
        if (identity.signIn().hasEnded()) {
            throw new RpcException(ErrorCode.UNAUTHORIZED, "logged_out");
        }
        if (session.connection() != null) {
            connections
                    .computeIfAbsent(session, unknown -> Collections.newSetFromMap(new WeakHashMap<>()))
                    .add(identity.signIn());
        }
    }

    /** Takes out the connections that live on a signing in which has ended. */
    synchronized List<Session> remove(SignIn ended) {
        List<Session> removed = new ArrayList<>();
        connections.forEach((session, signIns) -> {
            if (signIns.contains(ended)) {
                removed.add(session);
            }
        });
        removed.forEach(connections::remove);
        return removed;
    }
}
