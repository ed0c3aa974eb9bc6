package org.calx.fix.session;

import java.net.ProtocolException;
import java.time.Instant;
import org.calx.fix.message.Fields;
import org.calx.fix.message.FixVersion;
import org.calx.fix.message.Frames;
import org.calx.fix.message.Inbound;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Tag;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.Answer;
import org.calx.gateway.session.Session;
import tools.jackson.databind.node.ObjectNode;

/** Checks the first message of a connection and signs it in, through the same calls as a WebSocket. Runs on the reader's thread. */
final class Logon {
    private static final int MAX_HEARTBEAT_SECONDS = 300;

    private final Host host;
    private final FixVersion version;
    private final Inbound message;
    private final Fields body;
    private final Fields header;

    /** @throws ProtocolException if it is not a Logon of a known version; such a connection gets no answer */
    Logon(Host host, String text) throws ProtocolException {
        this.host = host;
        version = FixVersion.of(text.substring("8=".length(), text.indexOf(Frames.SOH)))
                .orElseThrow(() -> new ProtocolException("unknown BeginString"));
        message = new Inbound(version, text);
        body = new Fields(message);
        header = new Fields(message.getHeader());
        if (!"A".equals(message.type())
                || header.text(Tag.SENDER_COMP_ID, "").isEmpty()
                || header.text(Tag.TARGET_COMP_ID, "").isEmpty()) {
            throw new ProtocolException("the first message must be a Logon");
        }
    }

    Inbound message() {
        return message;
    }

    int heartbeatSeconds() {
        long seconds = body.whole(Tag.HEART_BT_INT);
        if (seconds < 1 || seconds > MAX_HEARTBEAT_SECONDS) {
            throw Rejection.invalid(Tag.HEART_BT_INT, "must be from 1 to " + MAX_HEARTBEAT_SECONDS);
        }
        return (int) seconds;
    }

    /** Signs the caller in. @return the session that it asks for @throws Rejection if it may not log on */
    SessionName authenticate(Session caller) {
        String venue = host.sessions().compId();
        boolean isDropCopy = header.text(Tag.TARGET_COMP_ID).equals(venue + SessionName.DROP_COPY_SUFFIX);
        if (!isDropCopy && !header.text(Tag.TARGET_COMP_ID).equals(venue)) {
            throw Rejection.invalid(
                    Tag.TARGET_COMP_ID,
                    "must be " + venue + ", or " + venue + SessionName.DROP_COPY_SUFFIX + " for drop copy");
        }
        if (version == FixVersion.FIX50SP2
                && !body.text(Tag.DEFAULT_APPL_VER_ID).equals(FixVersion.APPL_VER_ID)) {
            throw Rejection.invalid(Tag.DEFAULT_APPL_VER_ID, "must be " + FixVersion.APPL_VER_ID + " (FIX 5.0 SP2)");
        }
        String compId = header.id(Tag.SENDER_COMP_ID);
        heartbeatSeconds();
        call(caller, "public/auth", credentials());
        Identity identity = caller.identity();
        if (identity == null || !identity.mayRead()) {
            throw new Rejection("FORBIDDEN", "needs scope account:read");
        }
        if (identity.inUnits()) {
            throw Rejection.invalid(
                    Tag.USERNAME, "must not end with " + Identity.UNITS_SUFFIX + ": quantities are always lots");
        }
        if (!isDropCopy && identity.followsRecovery()) {
            throw new Rejection("FORBIDDEN", "this sign-in follows a recovery; sign in again after its hold");
        }
        SessionName.Role role = identity.mayTrade() ? SessionName.Role.TRADING : SessionName.Role.READING;
        if (role == SessionName.Role.TRADING && !isDropCopy && body.has(Tag.CANCEL_ON_DISCONNECT)) {
            String verb = body.flag(Tag.CANCEL_ON_DISCONNECT) ? "enable" : "disable";
            call(caller, "private/" + verb + "_cancel_on_disconnect", Json.object());
        }
        return new SessionName(identity.accountId(), version, isDropCopy ? SessionName.Role.DROP_COPY : role, compId);
    }

    /** With RawData, which is a timestamp and a nonce, the Password is a signature and not the secret. */
    private ObjectNode credentials() {
        ObjectNode params = Json.object().put("client_id", body.text(Tag.USERNAME));
        if (!body.has(Tag.RAW_DATA)) {
            return params.put("grant_type", "client_credentials").put("client_secret", body.text(Tag.PASSWORD));
        }
        String[] signed = body.text(Tag.RAW_DATA).split("\\.", 2);
        return params.put("grant_type", "client_signature")
                .put("timestamp", signed[0])
                .put("nonce", signed.length > 1 ? signed[1] : "")
                .put("signature", body.text(Tag.PASSWORD));
    }

    private void call(Session caller, String method, ObjectNode params) {
        ObjectNode request = Json.object().put("id", 1).put("method", method).set("params", params);
        Answer answer = host.dispatcher().handle(caller, request).join();
        if (answer.isError()) {
            throw Rejection.of(Json.parse(answer.text()).path("error"));
        }
    }

    /** The Logout for a client that has no session. No sequence number is used up, so a stranger cannot disturb one. */
    String logout(Rejection rejection) {
        String fields = String.join(
                String.valueOf(Frames.SOH),
                "35=5",
                "34=1",
                "49=" + header.text(Tag.TARGET_COMP_ID),
                "52=" + Frames.timestamp(Instant.now()),
                "56=" + header.text(Tag.SENDER_COMP_ID),
                "58=" + rejection.getMessage(),
                "");
        return Frames.frame(version.beginString(), fields);
    }
}
