package org.calx.gateway.rpc;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.jspecify.annotations.NullMarked;

/** Holds back sign-ins and public data until the gateway has read its history. Thread-safe. */
@NullMarked
final class StartGate {
    static final String NEEDS_TLS =
            "this gateway accepts no keys or passwords, because it listens on a public address without TLS;"
                    + " its operator must set tls, or insecure-http behind a proxy";

    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    static final String STATUS = "public/status";

    volatile boolean needsTls;

    /** While a gateway reads the history, its prices are old, and it lacks new keys and still has revoked ones. */
    volatile BooleanSupplier isCurrent = () -> true;

    /** Waits a moment for a gateway that is starting. @throws RpcException {@link ErrorCode#FORBIDDEN} or {@link ErrorCode#UNAVAILABLE} */
    void passSignIn() {
        if (needsTls) {
            throw new RpcException(ErrorCode.FORBIDDEN, NEEDS_TLS);
        }
        awaitCurrent("the keys");
    }

    /**
     * The same for a public method that the gateway answers from its own views. All others need a sign-in or are answered by a service.
     *
     * @throws RpcException {@link ErrorCode#UNAVAILABLE}
     */
    void passQuery(Method method) {
        boolean isPublic = method.access() == Method.Access.PUBLIC || method.access() == Method.Access.PUBLIC_WEBSOCKET;
        boolean needsNoView = OwnWrites.STATELESS.contains(method.name())
                || STATUS.equals(method.name())
                || method.handler() instanceof ForwardedMethod;
        if (isPublic && !needsNoView) {
            awaitCurrent("its history");
        }
    }

    private void awaitCurrent(String subject) {
        long startNs = Environment.nanoTime();
        while (!isCurrent.getAsBoolean()) {
            if (Environment.nanoTime() - startNs > MAX_WAIT_NS
                    || Thread.currentThread().isInterrupted()) {
                throw new RpcException(
                        ErrorCode.UNAVAILABLE, "the gateway is still reading " + subject + "; try again");
            }
            Waits.parkNanos(POLL_NS);
        }
    }
}
