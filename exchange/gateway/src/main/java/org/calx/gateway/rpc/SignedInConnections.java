package org.calx.gateway.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.auth.SignIn;
import org.calx.gateway.session.Session;

/** Which connections live on which signing in. A connection that is gone is forgotten by itself. */
final class SignedInConnections {
    private final Map<Session, Map<SignIn, String>> connections = new WeakHashMap<>();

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
                    .computeIfAbsent(session, unknown -> new WeakHashMap<>())
                    .put(identity.signIn(), identity.keyId());
        }
    }

    /** Takes out the connections that live on a signing in which has ended. */
    List<Session> remove(SignIn ended) {
        return remove(signIns -> signIns.containsKey(ended));
    }

    /** Takes out the connections that have signed in or subscribed with a key that has ended. */
    List<Session> removeKeys(Predicate<String> hasEnded) {
        return remove(signIns -> signIns.values().stream().anyMatch(hasEnded));
    }

    private synchronized List<Session> remove(Predicate<Map<SignIn, String>> hasEnded) {
        List<Session> removed = new ArrayList<>();
        connections.forEach((session, signIns) -> {
            if (hasEnded.test(signIns)) {
                removed.add(session);
            }
        });
        removed.forEach(connections::remove);
        return removed;
    }
}
