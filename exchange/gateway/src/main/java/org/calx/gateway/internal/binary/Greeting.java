package org.calx.gateway.internal.binary;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.guard.Guard;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.Answer;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.sdk.binary.CancelOnDisconnect;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.Logon;
import org.calx.sdk.binary.Logout;
import org.calx.sdk.binary.LogoutReason;
import org.calx.sdk.binary.Subscribe;
import org.calx.sdk.binary.internal.Wire;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The start of a connection, on a thread of its own: the TLS handshake, the first message, and the sign-in by the calls of a WebSocket. */
final class Greeting {
    private static final int MAX_HEARTBEAT_SECONDS = 60;
    private static final Set<Integer> TRANSIENT = Stream.of(
                    ErrorCode.TOO_MANY_REQUESTS,
                    ErrorCode.BUSY,
                    ErrorCode.QUEUE_FULL,
                    ErrorCode.UNAVAILABLE,
                    ErrorCode.TIMEOUT)
            .map(ErrorCode::code)
            .collect(Collectors.toSet());

    private final Wire wire;
    private final Caller caller;
    private final Dispatcher dispatcher;

    /** What a logon has agreed on. */
    record Terms(int accountId, String keyId, int session, long afterSequence, long heartbeatNs, long guardId) {}

    /** A connection that is turned away. */
    static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        final LogoutReason reason;

        Refusal(LogoutReason reason, String text) {
            super(text, null, false, false);
            this.reason = reason;
        }
    }

    Greeting(Wire wire, Caller caller, Dispatcher dispatcher) {
        this.wire = wire;
        this.caller = caller;
        this.dispatcher = dispatcher;
    }

    /** Waits for the first message. @return a logon, or empty for a subscription, which stays in the input */
    Optional<Logon> first() throws IOException, Refusal {
        try {
            while (wire.peek() == Wire.NONE) {
                wire.read();
            }
            int frame = wire.peek();
            if (Frames.templateId(wire.in(), frame) == Subscribe.TEMPLATE_ID) {
                return Optional.empty();
            }
            require(
                    Frames.templateId(wire.in(), frame) == Logon.TEMPLATE_ID,
                    "the first message must be Logon or Subscribe");
            wire.skip();
            return Optional.of(new Logon().wrap(wire.in(), frame));
        } catch (ProtocolException e) {
            throw new Refusal(LogoutReason.PROTOCOL_ERROR, e.getMessage());
        }
    }

    Terms signIn(Logon logon) throws Refusal {
        check(logon);
        ObjectNode params = Json.object().put("client_id", logon.keyId());
        if (logon.timestampMs() == 0) {
            params.put("grant_type", "client_credentials").put("client_secret", logon.proof());
        } else {
            params.put("grant_type", "client_signature")
                    .put("timestamp", Long.toString(logon.timestampMs()))
                    .put("nonce", logon.nonce())
                    .put("signature", logon.proof());
        }
        call("public/auth", params);
        Identity identity = caller.session.identity();
        if (identity == null || !identity.mayRead()) {
            throw new Refusal(LogoutReason.REJECTED, "needs scope account:read");
        }
        if (identity.inUnits() || identity.accountId() < 1) {
            throw new Refusal(LogoutReason.REJECTED, "needs an account's key without " + Identity.UNITS_SUFFIX);
        }
        if (logon.session() != 0 && !identity.mayTrade()) {
            throw new Refusal(LogoutReason.REJECTED, "needs scope trade:read_write; session 0 only reads reports");
        }
        if (logon.session() != 0 && identity.followsRecovery()) {
            throw new Refusal(LogoutReason.REJECTED, "this sign-in follows a recovery; sign in again after its hold");
        }
        return new Terms(
                identity.accountId(),
                identity.keyId(),
                logon.session(),
                logon.afterSequence(),
                TimeUnit.SECONDS.toNanos(logon.heartbeatSeconds()),
                logon.session() == 0 ? 0 : guard(logon, identity.accountId()));
    }

    private static void check(Logon logon) throws Refusal {
        CancelOnDisconnect choice = logon.cancelOnDisconnect();
        require(logon.session() <= Note.MAX_SESSION, "session must be from 0 to " + Note.MAX_SESSION);
        require(
                logon.heartbeatSeconds() >= 1 && logon.heartbeatSeconds() <= MAX_HEARTBEAT_SECONDS,
                "heartbeatSeconds must be from 1 to " + MAX_HEARTBEAT_SECONDS);
        require(logon.afterSequence() >= 0, "afterSequence must not be negative");
        require(choice != null, "cancelOnDisconnect has an unknown value");
        require(logon.graceMs() == 0 || choice == CancelOnDisconnect.ON, "graceMs needs cancelOnDisconnect ON");
        require(logon.guardId() == 0 || choice != CancelOnDisconnect.OFF, "guardId needs cancel on disconnect");
        require(logon.timestampMs() != 0 || logon.nonce().isEmpty(), "nonce needs timestampMs");
        require(
                logon.session() != 0 || logon.guardId() == 0 && choice == CancelOnDisconnect.ACCOUNT_DEFAULT,
                "session 0 has no orders to cancel on disconnect");
    }

    /** Sets up cancel on disconnect. @return the exchange's id of it, or 0 */
    private long guard(Logon logon, int accountId) throws Refusal {
        if (logon.cancelOnDisconnect() != CancelOnDisconnect.ACCOUNT_DEFAULT) {
            // The account's default may have opened one with another grace.
            call("private/disable_cancel_on_disconnect", Json.object());
        }
        if (logon.guardId() != 0) {
            try {
                call("private/calx.resume_session", Json.object().put("session_id", logon.guardId()));
            } catch (Refusal ended) {
                // If its grace is over, the reports say what was cancelled.
                if (ended.reason == LogoutReason.RETRY) {
                    throw ended;
                }
            }
        }
        if (logon.cancelOnDisconnect() == CancelOnDisconnect.ON) {
            call("private/enable_cancel_on_disconnect", Json.object().put("grace", logon.graceMs()));
        }
        return caller.session.guards().current(accountId).map(Guard::sessionId).orElse(0L);
    }

    private void call(String method, ObjectNode params) throws Refusal {
        ObjectNode request = Json.object().put("id", 1).put("method", method).set("params", params);
        Answer answer = dispatcher.handle(caller.session, request).join();
        if (answer.isError()) {
            JsonNode error = Json.parse(answer.text()).path("error");
            JsonNode data = error.path("data");
            throw new Refusal(
                    TRANSIENT.contains(error.path("code").asInt(0)) ? LogoutReason.RETRY : LogoutReason.REJECTED,
                    error.path("message").asString("") + ": "
                            + (data.path("param").asString("") + " "
                                            + data.path("reason").asString(""))
                                    .strip());
        }
    }

    private static void require(boolean condition, String otherwise) throws Refusal {
        if (!condition) {
            throw new Refusal(LogoutReason.PROTOCOL_ERROR, otherwise);
        }
    }

    /** Says why, and waits until the client closes or the deadline does. */
    void refuse(Refusal refusal) throws IOException {
        new Logout().append(wire.out()).reason(refusal.reason).text(Texts.fitted(refusal.getMessage(), Texts.LONG));
        wire.flush();
        wire.channel().shutdownOutput();
        wire.channel().socket().getInputStream().skip(Wire.BUFFER_BYTES);
    }
}
