package org.calx.provider.internal.cluster;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.calx.api.internal.env.Environment;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.internal.challenge.Prover;
import org.calx.service.method.ApiJson;
import org.calx.support.tls.LinkTls;

/** The head's connection to a server. After a failure, calls fail at once until {@link #refresh} has reached it again. */
final class Server implements AutoCloseable {
    /** A server whose agent is back within this time keeps its jobs. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(20);

    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final int CALL_TIMEOUT_MS = 120_000;
    private static final int LONG_TIMEOUT_MS = 3_600_000;

    final String address;
    final String name;
    final Engine engine = proxy(Engine.class);
    final ServerJobs jobs = proxy(ServerJobs.class);
    final ServerHardware hardware = proxy(ServerHardware.class);
    final Prover prover = proxy(Prover.class);

    private final SSLContext tls;
    private Wire wire;
    private volatile SSLSocket socket;
    private volatile ServerJobs.State state;
    private volatile String problem;
    private volatile long failedNs;
    private volatile boolean isRetrying;

    Server(String address, Path keyFile) {
        this.address = address;
        name = ClusterSettings.address(address).getHostString();
        tls = LinkTls.context(keyFile);
    }

    /** One that has left the cluster. It is down, and is never called. */
    static Server departed(String name, Path keyFile) {
        Server server = new Server(name + ":1", keyFile);
        server.fail(name + " has left the cluster");
        return server;
    }

    /** Reads its state. A server that has failed is asked in the background, so that it delays no other. */
    void refresh(String headId) {
        if (answers()) {
            ask(headId);
        } else if (!isRetrying) {
            isRetrying = true;
            Wire.inBackground(() -> ask(headId));
        }
    }

    private void ask(String headId) {
        try {
            state = jobs.state(headId);
            problem = null;
        } catch (ToolException e) {
            fail(e.getMessage());
        } finally {
            isRetrying = false;
        }
    }

    private void fail(String reason) {
        failedNs = answers() ? Environment.nanoTime() : failedNs;
        problem = reason;
    }

    boolean answers() {
        return problem == null;
    }

    boolean isDown() {
        return !answers() && (state == null || Environment.nanoTime() - failedNs > GRACE_NS);
    }

    /** Its last known state. */
    ServerJobs.State state() {
        return state != null
                ? state
                : new ServerJobs.State(
                        new Engine.Node(name, 0, 0, 0, Engine.Availability.DOWN, ""), 0, Set.of(), List.of());
    }

    /** The server as a node, which is drained while it lacks one of the cluster's features. */
    Engine.Node node(Set<String> features) {
        Engine.Node last = state().node();
        List<String> lacking = features.stream()
                .filter(feature -> !state().features().contains(feature))
                .toList();
        Engine.Availability availability = last.availability();
        String reason = last.reason();
        if (isDown()) {
            availability = Engine.Availability.DOWN;
            reason = problem;
        } else if (!lacking.isEmpty()) {
            availability = Engine.Availability.DRAINED;
            reason = "it lacks the cluster's features " + lacking;
        }
        return new Engine.Node(name, last.gpus(), last.cores(), last.memoryMib(), availability, reason);
    }

    private <T> T proxy(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> call(method, arguments)));
    }

    private Object call(Method method, Object[] arguments) {
        String known = problem;
        if (known != null && method.getReturnType() != ServerJobs.State.class) {
            throw new ToolException(known);
        }
        int timeoutMs =
                switch (method.getName()) {
                    case "state", "poll" -> Wire.SHORT_TIMEOUT_MS;
                    case "measure", "pack" -> LONG_TIMEOUT_MS;
                    default -> CALL_TIMEOUT_MS;
                };
        Wire.Answer answer =
                exchange(new Wire.Call(method.toString(), ApiJson.MAPPER.valueToTree(arguments)), timeoutMs);
        if (answer.error() != null) {
            throw answer.isJobsFault()
                    ? new InvalidJobException(answer.error())
                    : new ToolException(name + ": " + answer.error());
        }
        return ApiJson.MAPPER.treeToValue(answer.result(), ApiJson.MAPPER.constructType(method.getGenericReturnType()));
    }

    private synchronized Wire.Answer exchange(Wire.Call call, int timeoutMs) {
        try {
            if (socket == null || socket.isClosed()) {
                socket = (SSLSocket) tls.getSocketFactory().createSocket();
                socket.connect(ClusterSettings.address(address), CONNECT_TIMEOUT_MS);
                wire = Wire.open(socket);
            }
            wire.send(call);
            return wire.receive(Wire.Answer.class, timeoutMs);
        } catch (IOException e) {
            fail("cannot reach " + address + ": " + e.getMessage());
            close();
            throw new ToolException(problem);
        }
    }

    @Override
    public void close() {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            fail("cannot close the connection to " + address + ": " + e.getMessage());
        }
    }
}
