package org.calx.gateway.rpc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.ops.Metrics;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.internal.json.FlatRequest;
import org.calx.gateway.json.Json;
import org.calx.gateway.session.GatewayLimits;
import org.calx.gateway.session.Guesses;
import org.calx.gateway.session.RateLimiter;
import org.calx.gateway.session.Session;
import org.calx.gateway.session.Turns;
import org.calx.gateway.shape.VenueNotes;
import org.calx.support.internal.limits.TrustLevels;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes a request, checks it in this order — JSON, JSON-RPC, method, transport, rate, identity, scope, parameters — and
 * answers it once.
 */
public final class Dispatcher {
    private static final System.Logger LOG = System.getLogger(Dispatcher.class.getName());

    private static final String SIGN_IN = "public/auth";
    private static final Params NO_PARAMS = new Params(Json.object());

    /** How long a question may keep its caller's turn, milliseconds; one that is not answered by then waits for the exchange. */
    private static final long TURN_MS = 1_000;

    private final MethodRegistry methods;
    private final RpcContext context;
    private final RateLimiter rates;
    private final Overload overload;
    private final Turns turns = new Turns();
    private final SignInGate signIns = new SignInGate();
    private final Guesses guesses;
    private final Timeouts timeouts;
    private final SensitiveCalls sensitive;
    private final OwnWrites ownWrites;
    private final CallerCheck callers;
    private final LeaderWatch leader;
    private final long timeoutNs;
    private volatile RequestMetrics requestMetrics;

    public Dispatcher(MethodRegistry methods, RpcContext context, RateLimiter rates, GatewayLimits limits) {
        this.methods = methods;
        this.context = context;
        this.rates = rates;
        overload = new Overload(context.client(), context.loop());
        sensitive = new SensitiveCalls(methods, context);
        ownWrites = new OwnWrites(
                new ReadBarrier(context.client(), overload),
                () -> context.loop().isRunning() && signIns.hasCurrentKeys.getAsBoolean());
        guesses = new Guesses(Environment::nanoTime);
        callers = new CallerCheck(context);
        leader = new LeaderWatch(context.client());
        timeoutNs = limits.answerWithin().toNanos();
        timeouts = new Timeouts(timeoutNs);
    }

    /** How long after its arrival a request can take effect. */
    public long timeoutNs() {
        return timeoutNs;
    }

    /** Called in each round of the exchange loop. */
    public void tick() {
        leader.tick(Environment.nanoTime());
    }

    /** From now on serves public data only, and logs why. */
    public void refuseCredentials() {
        signIns.needsTls = true;
        LOG.log(System.Logger.Level.WARNING, SignInGate.NEEDS_TLS);
    }

    /** Checks no credentials while this is false. */
    public void signInWhen(BooleanSupplier hasCurrentKeys) {
        signIns.hasCurrentKeys = hasCurrentKeys;
    }

    /** From now on counts signed-in connections against their accounts' limits. */
    public void limitConnectionsBy(TrustLevels levels) {
        methods.connections.limitBy(levels);
    }

    /** False at a venue without trust levels. */
    public boolean isUnfunded(int accountId) {
        return methods.connections.isUnfunded(accountId);
    }

    /** All methods over a context, and those for a demonstration's clock and market maker. */
    public static MethodRegistry methods(RpcContext context, VenueNotes notes) {
        MethodRegistry methods = methods(context);
        notes.pace().ifPresent(demo -> new DayPaceMethods(demo).register(methods));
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
        FlatRequest flat = FlatRequest.read(message);
        Method method = flat == null ? null : methods.findOwn(flat.method());
        if (method != null && method.weight() != Method.Weight.QUERY) {
            Params params = new Params(
                    flat.params(), () -> (ObjectNode) Json.parse(message).get("params"));
            return timed(session, method, () -> params, new Envelope(flat.id(), startUs));
        }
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
        return timed(session, method, () -> Request.params(request), envelope);
    }

    private CompletableFuture<Answer> timed(
            Session session, Method method, Supplier<Params> params, Envelope envelope) {
        RequestMetrics measured = requestMetrics;
        if (measured == null) {
            return handle(session, method, params, envelope);
        }
        long startNs = Environment.nanoTime();
        return handle(session, method, params, envelope)
                .whenComplete((_, _) -> measured.answered(method.weight(), Environment.nanoTime() - startNs));
    }

    /** Counts errors and times answers from now on. */
    public void measure(Metrics metrics) {
        requestMetrics = new RequestMetrics(metrics);
    }

    private RpcException counted(Throwable failure) {
        RpcException error = RpcException.explain(failure);
        if (requestMetrics != null) {
            requestMetrics.failed(error);
        }
        return error;
    }

    private CompletableFuture<Answer> handle(
            Session session, Method method, Supplier<Params> params, Envelope envelope) {
        try {
            Call call = call(session, method, params.get());
            // A service's answer is not waited for, or a slow service would delay the connection's next order.
            return method.weight() == Method.Weight.QUERY && !(method.handler() instanceof ForwardedMethod)
                    ? ask(method, call, envelope)
                    : answer(begin(method, call), call, envelope);
        } catch (RuntimeException e) {
            RpcException error = counted(e);
            if (method.name().equals(SIGN_IN) && error.code() == ErrorCode.TOO_MANY_REQUESTS.code()) {
                rates.countRefused(session.limitKey());
            }
            return CompletableFuture.completedFuture(envelope.error(error));
        }
    }

    private CompletableFuture<? extends JsonNode> begin(Method method, Call call) {
        if (sensitive.includes(method, call)) {
            return sensitive.check(method, call).thenComposeAsync(_ -> run(method, call), Thread::startVirtualThread);
        }
        if (!method.name().equals(SIGN_IN)) {
            return run(method, call);
        }
        return authenticate(call.session(), keyId(call.params()), () -> method.handler()
                .handle(call)
                .toCompletableFuture());
    }

    /** The second check is not counted, and a failure to catch up does not undo the count of the first. */
    private <T> T authenticate(Session session, String keyId, Supplier<T> check) {
        try {
            return guesses.check(session.address(), keyId, check);
        } catch (RpcException e) {
            return ownWrites.recheck(e, check);
        }
    }

    private CompletableFuture<? extends JsonNode> run(Method method, Call call) {
        try {
            return runOnce(method, call);
        } catch (RpcException e) {
            if (ownWrites.catchesUpAfter(method, e)) {
                return runOnce(method, call);
            }
            throw e;
        }
    }

    private CompletableFuture<? extends JsonNode> runOnce(Method method, Call call) {
        boolean inUnits =
                call.identity() != null && call.identity().inUnits() && method.handler() instanceof DeclaredParams;
        return (inUnits
                        ? new InUnits(methods, context).handle(method, call)
                        : method.handler().handle(call))
                .toCompletableFuture();
    }

    /** Prepares the answer to a question in the caller's turn, to the text that is sent. */
    private CompletableFuture<Answer> ask(Method method, Call call, Envelope envelope) {
        try (Turns.Turn _ = turns.take(caller(call.session(), method, call.params()))) {
            CompletableFuture<? extends JsonNode> result = begin(method, call);
            await(result);
            return answer(result, call, envelope);
        }
    }

    private static void await(CompletableFuture<?> result) {
        try {
            Waits.get(result, TURN_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.TRACE, "a question has no result yet, or will have none", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private CompletableFuture<Answer> answer(
            CompletableFuture<? extends JsonNode> result, Call call, Envelope envelope) {
        return timeouts.limit(result.<JsonNode>thenApply(node -> node))
                .handle((node, failure) ->
                        failure == null ? envelope.result(node, call.afterAnswer()) : envelope.error(counted(failure)));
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
            try {
                Waits.sleep(pauseMs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whom a request over HTTP comes from; wrong credentials are counted before they are checked. */
    public Identity identify(Session session, String keyId, Supplier<Identity> check) {
        signIns.pass();
        try {
            return authenticate(session, keyId, check);
        } catch (RpcException e) {
            rates.countRefused(session.limitKey());
            throw e;
        }
    }

    /** Against whose limits a request counts. Sign-ins have their own, so that a neighbour at the address cannot prevent them. */
    private static String caller(Session session, Method method, Params params) {
        return method.name().equals(SIGN_IN)
                ? SIGN_IN + " " + Guesses.nameOf(session.address(), keyId(params))
                : session.limitKey();
    }

    private static String keyId(Params params) {
        return params.optionalText("client_id").orElse("");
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

    private Call call(Session session, Method method, Params params) {
        long deadlineNs = Environment.nanoTime() + timeoutNs;
        Identity identity = admit(session, method, params);
        if (!OwnWrites.isTrading(method)) {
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
        rates.count(caller(session, method, params), method.weight());
        leader.admit(method);
        overload.admit(method);
        if (method.name().equals(SIGN_IN)
                || method.name().startsWith("public/identity.")
                || method.name().equals("public/calx.set_up")
                || method.name().equals("public/calx.sign_in_operator")) {
            signIns.pass();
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
