package org.calx.gateway.rpc;

import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.annotation.Internal;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.ops.Metrics;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.json.Json;
import org.calx.gateway.loop.ExchangeLoop;
import org.calx.gateway.session.GatewayLimits;
import org.calx.gateway.session.RateLimiter;
import org.calx.gateway.session.Session;
import org.calx.gateway.session.Turns;
import org.calx.gateway.shape.DayPace;
import org.calx.gateway.shape.VenueNotes;
import org.calx.support.limits.TrustLevels;
import org.calx.support.reads.ReadLog;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes a request, checks it in this order — JSON, JSON-RPC, method, transport, rate, identity, scope, parameters — and
 * answers it once.
 */
public final class Dispatcher {
    private static final System.Logger LOG = System.getLogger(Dispatcher.class.getName());

    private static final String SIGN_IN = CallRunner.SIGN_IN;
    private static final Set<String> RECORDED_SIGN_INS = Set.of(
            SIGN_IN,
            "public/calx.sign_in_operator",
            "public/identity.sign_in",
            "public/identity.sign_in_with_passkey",
            "public/identity.finish_oidc",
            "public/identity.recover");
    private static final Params NO_PARAMS = new Params(Json.object());

    private final MethodRegistry methods;
    private final RpcContext context;
    private final RateLimiter rates;
    private final Overload overload;
    private final StartGate gate = new StartGate();
    private final Turns turns;
    private final CallTurns callTurns;
    private final CallRunner runner;
    private final LoopOrders orders;
    private final OwnWrites ownWrites;
    private final CallerCheck callers;
    private final LeaderWatch leader;
    private final long timeoutNs;

    /** Null unless the venue records reads. */
    private volatile ReadRecorder reads;

    public Dispatcher(MethodRegistry methods, RpcContext context, RateLimiter rates, GatewayLimits limits) {
        this.methods = methods;
        this.context = context;
        this.rates = rates;
        overload = new Overload(context.client(), context.loop());
        ownWrites = new OwnWrites(
                new ReadBarrier(context.client(), overload),
                () -> context.loop().isRunning() && gate.isCurrent.getAsBoolean());
        callers = new CallerCheck(context);
        leader = new LeaderWatch(context.client());
        timeoutNs = limits.answerWithin().toNanos();
        turns = new Turns(limits, Environment::nanoTime);
        callTurns = new CallTurns(turns, context, methods.connections::isUnfunded);
        runner = new CallRunner(methods, context, ownWrites, callTurns, timeoutNs);
        orders = new LoopOrders(this, runner, methods, callers);
    }

    /** The loop whose views it answers from. */
    public ExchangeLoop loop() {
        return context.loop();
    }

    /** How long after its arrival a request can take effect. */
    public long timeoutNs() {
        return timeoutNs;
    }

    /** Called in each round of the exchange loop. */
    public void tick() {
        leader.tick(Environment.nanoTime());
        callTurns.tick();
    }

    /** The turns that an admitted request of any protocol takes before it starts. */
    @Internal
    public Turns turns() {
        return turns;
    }

    /** From now on serves public data only, and logs why. */
    public void refuseCredentials() {
        gate.needsTls = true;
        LOG.log(System.Logger.Level.WARNING, StartGate.NEEDS_TLS);
    }

    /** Checks no credentials, serves no public data and reports itself locked while this is false. */
    public void signInWhen(BooleanSupplier hasCurrentKeys) {
        gate.isCurrent = hasCurrentKeys;
        methods.wrap(
                StartGate.STATUS,
                status -> call -> hasCurrentKeys.getAsBoolean() ? status.handle(call) : ReferenceMethods.status(true));
    }

    /** From now on counts signed-in connections against their accounts' limits. */
    public void limitConnectionsBy(TrustLevels levels) {
        methods.connections.limitBy(levels);
    }

    /**
     * From now on records private calls and failed sign-ins. Internal: not a supported API.
     *
     * @return gives the cause while the record cannot be written
     */
    public Supplier<Optional<String>> recordReads(ReadLog log, InstantSource clock) {
        reads = new ReadRecorder(log, clock);
        return reads::failure;
    }

    /** False at a venue without trust levels. */
    public boolean isUnfunded(int accountId) {
        return methods.connections.isUnfunded(accountId);
    }

    /** All methods over a context, and those for a demonstration's clock and market maker. */
    public static MethodRegistry methods(RpcContext context, VenueNotes notes) {
        MethodRegistry methods = methods(context);
        notes.pace().ifPresent(demo -> new DayPaceMethods(demo).register(methods));
        notes.pace().flatMap(DayPace::tour).ifPresent(tour -> new DemoTourMethods(tour).register(methods));
        notes.demoMaker().ifPresent(demo -> new DemoMakerMethods(demo).register(methods));
        return methods;
    }

    /** All methods that every venue has, over a context. */
    public static MethodRegistry methods(RpcContext context) {
        return StandardMethods.of(context);
    }

    /**
     * Answers a message. The future never fails: errors are answers. A question is answered when this returns, but for one
     * that takes unusually long; a command goes on. May block, so not for the exchange loop's thread.
     */
    public CompletableFuture<Answer> handle(Session session, String message) {
        long startUs = Envelope.microTime();
        JsonNode request;
        try {
            request = Json.parse(message);
        } catch (JacksonException e) {
            return refused(session, new RpcException(ErrorCode.PARSE_ERROR, Json.complaint(e)));
        }
        if (request instanceof ObjectNode object) {
            return handle(session, object, startUs);
        }
        return refused(session, new RpcException(ErrorCode.INVALID_REQUEST, "must be one object"));
    }

    /**
     * Does as much of {@link #handle(Session, String)} as cannot block, which for most orders is all. Only on the loop's thread.
     *
     * @param bytes hold the message in UTF-8, and are not kept
     * @param reply gets the answer on the loop's thread if this returns null, and must copy it
     * @return the rest, which another thread must run before the connection's next request; null if there is none
     */
    public Supplier<CompletableFuture<Answer>> handleOnLoop(
            Session session, byte[] bytes, int offset, int length, Consumer<StringBuilder> reply) {
        return orders.handle(session, bytes, offset, length, reply);
    }

    private CompletableFuture<Answer> refused(Session session, RpcException error) {
        rates.countRefused(session.limitKey());
        return CompletableFuture.completedFuture(error(error));
    }

    /** Answers a request that has been read, as {@link #handle(Session, String)} does. */
    public CompletableFuture<Answer> handle(Session session, ObjectNode request) {
        return handle(session, request, Envelope.microTime());
    }

    private CompletableFuture<Answer> handle(Session session, ObjectNode request, long startUs) {
        Envelope envelope = Envelope.of(request, startUs);
        Method method;
        try {
            method = Request.method(request, methods);
        } catch (RpcException e) {
            rates.countRefused(session.limitKey());
            return CompletableFuture.completedFuture(envelope.error(e));
        }
        return timed(session, method, () -> call(session, method, Request.params(request)), envelope);
    }

    /** @param admission gives the call, or throws its rejection */
    CompletableFuture<Answer> timed(Session session, Method method, Supplier<Call> admission, Envelope envelope) {
        long startNs = Environment.nanoTime();
        return handle(session, method, admission, envelope).whenComplete((answer, _) -> {
            runner.countAnswered(method, startNs);
            if (reads != null && answer != null && answer.isError() && RECORDED_SIGN_INS.contains(method.name())) {
                reads.onFailedSignIn(session, method.name());
            }
        });
    }

    /** Counts errors and times answers from now on. */
    public void measure(Metrics metrics) {
        runner.measure(metrics);
    }

    private CompletableFuture<Answer> handle(
            Session session, Method method, Supplier<Call> admission, Envelope envelope) {
        try {
            return runner.handle(method, admission.get(), envelope);
        } catch (RuntimeException e) {
            RpcException error = runner.counted(e);
            if (method.name().equals(SIGN_IN) && error.code() == ErrorCode.TOO_MANY_REQUESTS.code()) {
                rates.countRefused(session.limitKey());
            }
            return CompletableFuture.completedFuture(envelope.error(error));
        }
    }

    /** Whether a busy connection should wait for a gateway that is still compiling or has just paused, instead of running into rejections. */
    public boolean shouldWait(boolean isConnectionFull) {
        return overload.shouldWait(isConnectionFull);
    }

    /** Whether connections should wait while the backlog of a pause drains, which is for two seconds at most. */
    public boolean shouldWaitAfterPause() {
        return overload.shouldWaitAfterPause();
    }

    /** Counts a request that its connection has rejected unread. */
    public void countRejected(Session session) {
        rates.countRefused(session.limitKey());
    }

    /** Whether the caller keeps exceeding its rate while the gateway is overloaded, and so is to be disconnected. */
    public boolean isFlooding(Session session) {
        return rates.isFlooding(session.limitKey()) && overload.isOverloaded();
    }

    /**
     * Lets a caller above its rates wait before its next request is read. Called between two requests by the thread that reads
     * them.
     */
    public void pause(Session session) {
        long pauseMs = rates.pauseMs(session.limitKey());
        if (pauseMs > 0) {
            Waits.untilInterrupted(() -> Waits.sleep(pauseMs));
        }
    }

    /** Whom a request over HTTP comes from; after too many wrong credentials none are checked. */
    public Identity identify(Session session, String keyId, Supplier<Identity> check) {
        gate.passSignIn();
        try {
            return runner.authenticate(session, keyId, check);
        } catch (RpcException e) {
            rates.countRefused(session.limitKey());
            if (reads != null) {
                reads.onFailedSignIn(session, SIGN_IN);
            }
            throw e;
        }
    }

    /**
     * Applies a method's rate limit, key check and scope to a request that came by another protocol.
     *
     * @throws RpcException what a call of that method would be rejected with
     */
    public void admit(Session session, String method) {
        admit(session, methods.find(method), NO_PARAMS);
    }

    /** The same for a query, which then waits until the gateway has caught up. Not for the exchange loop's thread. */
    public void admitQuery(Session session, String method) {
        call(session, methods.find(method), NO_PARAMS);
    }

    /** As {@link #admit}, for a further request whose key and scope have just been checked: only its rate and the overload count. */
    public void admitNext(Session session, String name) {
        Method method = methods.findOwn(name);
        rates.count(session.limitKey(), method.weight());
        overload.admit(method);
    }

    /** How long {@link #pause} would wait, for a caller that must not block. */
    public long pauseMs(Session session) {
        return rates.pauseMs(session.limitKey());
    }

    /** Admits a request. It blocks unless the method is {@linkplain OwnWrites#isTrading trading} and its token needs no other gateway. */
    Call call(Session session, Method method, Params params) {
        if (reads == null) {
            return admitted(session, method, params);
        }
        try {
            Call call = admitted(session, method, params);
            reads.onCall(session, call.identity(), method, params, null);
            return call;
        } catch (RpcException e) {
            reads.onCall(session, session.identity(), method, params, e);
            throw e;
        }
    }

    private Call admitted(Session session, Method method, Params params) {
        long deadlineNs = Environment.nanoTime() + timeoutNs;
        Identity identity = admit(session, method, params);
        if (!OwnWrites.isTrading(method)) {
            gate.passQuery(method);
            ownWrites.await(method);
            // The events that it waited for may have revoked the key.
            identity = callers.identity(session, params, method.access());
        }
        return new Call(session, identity, params, deadlineNs);
    }

    private Identity admit(Session session, Method method, Params params) {
        if (method.access().webSocketOnly() && session.connection() == null) {
            throw new RpcException(ErrorCode.WEBSOCKET_ONLY, method.name() + " needs a WebSocket");
        }
        rates.count(CallRunner.caller(session, method, params), method.weight());
        leader.admit(method);
        overload.admit(method);
        if (OwnWrites.SIGN_INS.contains(method.name())
                || method.access().isPrivate() && callers.asksIssuer(session, params)
                || method.name().startsWith("public/identity.")) {
            gate.passSignIn();
        }
        return callers.identity(session, params, method.access());
    }

    /** An error for a request that is not run, with its id if it has one. */
    public static Answer error(RpcException error, String message) {
        try {
            return Json.parse(message) instanceof ObjectNode request
                    ? Envelope.of(request, Envelope.microTime()).error(error)
                    : error(error);
        } catch (JacksonException e) {
            return error(error);
        }
    }

    /** An error as an answer of its own, for what goes wrong before there is a request. */
    public static Answer error(RpcException error) {
        return Envelope.unknown().error(error);
    }
}
