package org.calx.gateway.internal.fanout;

import io.helidon.websocket.WsCloseCodes;
import io.helidon.websocket.WsOpCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.calx.api.internal.env.Environment;
import org.calx.gateway.channel.Frame;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.internal.fanout.Packet.Kind;
import org.calx.gateway.internal.io.Receiver;
import org.calx.gateway.internal.io.Sockets;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.Answer;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.Method.Weight;
import org.calx.gateway.rpc.Params;
import org.calx.gateway.rpc.RpcException;
import org.calx.gateway.session.Connection;
import org.calx.gateway.session.RateLimiter;
import org.calx.model.SessionEnd;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One client of a relay. The relay answers its pings and serves its public channels. All other messages pass through a stream to the
 * gateway, which alone checks keys and parameters. A client that needs no such stream costs the gateway nothing.
 */
final class RelayClient implements Receiver {
    /** The id of a request to which the relay adds its own part of the answer. It is random, so that no client uses it too. */
    private static final String OWN_ID =
            "relay-" + Long.toHexString(Environment.secureRandom().nextLong());

    private static final String OWN_ANSWER = "{\"jsonrpc\":\"2.0\",\"id\":\"" + OWN_ID + "\"";
    private static final Pattern OWN_METHODS = Pattern.compile(
            "/?(public/(auth|test|get_time|(set|disable)_heartbeat)|(public|private)/(subscribe|unsubscribe|unsubscribe_all))");
    private static final long NO_STREAM = -1;
    private static final int KIND_BITS = 0x0F;
    private static final byte MASKED = (byte) 0x80;

    private final Connection connection;
    private final Upstream upstream;
    private final Subscriptions subscriptions;
    private final RateLimiter rates;
    private final Sockets sockets;
    private long stream = NO_STREAM;
    private int unreadBytes;
    private boolean isAnswering;
    /** Whether the subscription that is being answered succeeds even if the gateway knows none of its channels. */
    private boolean hasSharedPart;

    private boolean isPinged;
    private boolean isInUnits;
    /** Whether the gateway serves all new channels, since they may be in units. It stays so, or a channel could come twice. */
    private boolean isUnshared;

    private Consumer<JsonNode> awaitedAnswer;

    RelayClient(Connection connection, SharedFeed feed, RateLimiter rates, Sockets sockets) {
        this.connection = connection;
        this.rates = rates;
        this.sockets = sockets;
        upstream = feed.upstream;
        subscriptions = new Subscriptions(connection, feed);
    }

    @Override
    public void take(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        ObjectNode request = parse(text);
        String method = request.path("method").stringValue("");
        try {
            if (!upstream.admit(connection.address(), length)) {
                throw new RpcException(ErrorCode.BUSY, "too many requests wait");
            }
            if (OWN_METHODS.matcher(method).matches()) {
                setAnswering(true);
                rates.count(connection.address(), Weight.QUERY);
                serve(method.substring(method.lastIndexOf('/') + 1), request);
            } else {
                forward(WsOpCode.TEXT, text);
            }
        } catch (RpcException e) {
            if (e.code() == ErrorCode.INVALID_PARAMS.code()) {
                // The gateway rejects it too, perhaps for a reason that comes first.
                askGateway(request, true, UnaryOperator.identity());
            } else {
                answer(request, "error", e.toJson());
            }
        }
    }

    /** A malformed request reads as an empty one, so that the gateway explains what is wrong with it. */
    private static ObjectNode parse(String text) {
        try {
            return Json.parse(text) instanceof ObjectNode request ? request : Json.object();
        } catch (JacksonException _) {
            return Json.object();
        }
    }

    private void serve(String verb, ObjectNode request) {
        Params params = Params.of(request);
        switch (verb) {
            // The next request waits for it, since signing in decides the unit of a subscription's amounts.
            case "auth" -> askGateway(request, true, UnaryOperator.identity());
            case "test" -> answer(request, "result", Json.object().put("version", Contract.VERSION));
            case "get_time" -> answer(request, "result", Json.number(Environment.currentTimeMillis()));
            case "subscribe" -> subscribe(request, params.texts("channels"));
            case "unsubscribe" -> {
                List<String> names = params.texts("channels");
                askGateway(
                        request,
                        stream != NO_STREAM,
                        theirs -> merge(names, subscriptions.remove(names::contains), theirs));
            }
            case "unsubscribe_all" ->
                askGateway(request, stream != NO_STREAM, _ -> {
                    subscriptions.remove(_ -> true);
                    return Json.text("ok");
                });
            default -> {
                connection.setHeartbeat("set_heartbeat".equals(verb) ? params.heartbeatSeconds() : 0);
                answer(request, "result", Json.text("ok"));
            }
        }
    }

    /** The gateway gets the names that are no shared channel: an account's, those in units, and those that do not exist. */
    private void subscribe(ObjectNode request, List<String> names) {
        isUnshared |= isInUnits || request.path("params").has("access_token");
        List<String> publicNames = names.stream()
                .filter(name -> isUnshared ? subscriptions.has(name) : !name.startsWith("user."))
                .toList();
        subscriptions.add(publicNames).thenAccept(shared -> {
            ArrayNode others = request.withObjectProperty("params").putArray("channels");
            Set<String> settled = Set.copyOf(shared.isEmpty() ? shared : publicNames);
            names.stream().filter(name -> !settled.contains(name)).forEach(others::add);
            hasSharedPart = !shared.isEmpty();
            askGateway(request, !others.isEmpty(), theirs -> merge(names, shared, theirs));
        });
    }

    private static JsonNode merge(List<String> asked, List<String> ours, JsonNode theirs) {
        Set<String> all = new HashSet<>(ours);
        theirs.forEach(name -> all.add(name.asString("")));
        return Json.array()
                .addAll(asked.stream().filter(all::contains).map(Json::text).toList());
    }

    /** Answers a request after the gateway has done its part. A private request always has one, since its key must be checked. */
    private void askGateway(ObjectNode request, boolean hasPart, UnaryOperator<JsonNode> result) {
        if (!hasPart && !request.get("method").stringValue().contains("private/")) {
            answer(request, "result", result.apply(Json.array()));
            return;
        }
        awaitedAnswer = reply -> {
            awaitedAnswer = null;
            boolean foundNone = reply.at("/error/code").asInt(0) == ErrorCode.INVALID_PARAMS.code();
            if (reply.has("error") && !(foundNone && hasSharedPart)) {
                answer(request, "error", reply.get("error"));
            } else {
                answer(request, "result", result.apply(reply.path("result")));
            }
        };
        forward(WsOpCode.TEXT, request.deepCopy().put("id", OWN_ID).toString());
    }

    private void answer(ObjectNode request, String field, JsonNode content) {
        connection.sendFrame(Frame.text(Answer.textFor(request, field, content)).bytes(), true);
        if ("error".equals(field)) {
            subscriptions.rollBack();
        }
        subscriptions.begin();
        hasSharedPart = false;
        setAnswering(true);
        sockets.schedule(TimeUnit.MILLISECONDS.toNanos(rates.pauseMs(connection.address())), () -> setAnswering(false));
    }

    private void setAnswering(boolean isBusy) {
        isAnswering = isBusy;
        addUnread(0);
    }

    private void addUnread(int bytes) {
        unreadBytes += bytes;
        connection.holdInput(isAnswering || unreadBytes >= Packet.WINDOW_BYTES);
    }

    private void forward(WsOpCode kind, String text) {
        if (!connection.isOpen()) {
            return;
        }
        if (stream == NO_STREAM) {
            stream = upstream.open(Kind.CLIENT, connection.address(), this::takeFromUpstream);
        }
        byte[] frame = clientFrame(kind, text.getBytes(StandardCharsets.UTF_8));
        upstream.send(new Packet(Kind.FRAME, stream, frame));
        addUnread(frame.length);
    }

    /** A frame as a client sends it, with a mask of zeros. */
    static byte[] clientFrame(WsOpCode kind, byte[] payload) {
        byte[] plain = Frame.of(kind, payload).bytes();
        plain[1] |= MASKED;
        ByteBuffer masked = ByteBuffer.allocate(plain.length + Integer.BYTES);
        return masked.put(plain, 0, plain.length - payload.length)
                .putInt(0)
                .put(payload)
                .array();
    }

    private void takeFromUpstream(Packet packet) {
        switch (packet.kind()) {
            case FRAME -> takeFrame(packet.body());
            case CREDIT -> addUnread(-Integer.parseInt(packet.text()));
            case UNITS -> isInUnits = Boolean.parseBoolean(packet.text());
            case END ->
                connection.close(WsCloseCodes.TRY_AGAIN_LATER, "the gateway has cut this connection, or is full");
            default -> {}
        }
    }

    private void takeFrame(byte[] frame) {
        WsOpCode kind = WsOpCode.get(frame[0] & KIND_BITS);
        isPinged |= kind == WsOpCode.PING;
        ByteBuffer payload = Frame.payloadOf(frame);
        if (kind == WsOpCode.CLOSE) {
            connection.close(
                    payload.getShort(), StandardCharsets.UTF_8.decode(payload).toString());
            return;
        }
        String text = awaitedAnswer == null
                ? ""
                : StandardCharsets.UTF_8.decode(payload).toString();
        if (text.startsWith(OWN_ANSWER)) {
            awaitedAnswer.accept(parse(text));
        } else {
            connection.sendFrame(frame, true);
        }
    }

    /** Only the client's own sign of life answers the gateway's ping, since cancel on disconnect depends on it. */
    @Override
    public void onFrame() {
        if (isPinged) {
            isPinged = false;
            forward(WsOpCode.PONG, "");
        }
    }

    @Override
    public boolean isInUnits() {
        return isInUnits;
    }

    @Override
    public void onEnd(SessionEnd how) {
        subscriptions.remove(_ -> true);
        upstream.end(stream, how);
    }
}
