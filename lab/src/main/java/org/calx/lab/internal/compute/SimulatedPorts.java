package org.calx.lab.internal.compute;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.internal.HttpHead;
import org.calx.grid.protocol.internal.RelayDialer;
import org.calx.grid.protocol.internal.RelayProtocol;
import org.calx.grid.protocol.internal.RelayProtocol.GetAccess;
import org.calx.grid.protocol.internal.RelayProtocol.RelayAccess;
import org.calx.grid.protocol.internal.RelayStream;
import org.calx.service.method.ApiJson;

/** Keeps connections open at the venue's relay, and answers requests to every port with a {@link SimulatedServer}. */
final class SimulatedPorts implements AutoCloseable {
    private static final int SPARES = 2;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore missingSpares = new Semaphore(SPARES);
    private final RelayDialer dialer;
    private final Rpc rpc;
    private final String secret;
    private final LongConsumer onConnection;

    /**
     * Creates it without connecting.
     *
     * @param onConnection takes the number of each job that is connected to
     */
    SimulatedPorts(String url, Rpc rpc, String secret, LongConsumer onConnection) {
        dialer = new RelayDialer(url);
        this.rpc = rpc;
        this.secret = secret;
        this.onConnection = onConnection;
    }

    /** Replaces the spare connections that the venue has closed, if there are jobs to reach. */
    void follow(boolean hasJobs) {
        for (int count = hasJobs ? missingSpares.drainPermits() : 0; count > 0; count--) {
            threads.execute(this::keepSpare);
        }
    }

    private void keepSpare() {
        try {
            RelayAccess access = rpc.call("public/grid.agent_open_relay", new GetAccess(secret), RelayAccess.class);
            while (!threads.isShutdown()) {
                awaitOrder(dialer.open(RelayProtocol.AGENT_PATH, access.ticket(), access.port()));
            }
        } catch (IOException | RpcException | RejectedExecutionException _) {
            // The relay no longer wants this cluster, or is away. The next tick with a job tries again.
        } finally {
            missingSpares.release();
        }
    }

    private void awaitOrder(RelayStream spare) {
        try {
            RelayProtocol.Order order = ApiJson.MAPPER.readValue(spare.readMessage(), RelayProtocol.Order.class);
            threads.execute(() -> serve(spare, order));
        } catch (IOException expired) {
            spare.close();
            Routine.pause();
        }
    }

    private void serve(RelayStream stream, RelayProtocol.Order order) {
        try (stream) {
            if (order.port().isEmpty()) {
                stream.end(SimulatedProvider.NO_SHELL);
                return;
            }
            onConnection.accept(order.port().get().jobId());
            stream.output().write(RelayProtocol.ACCEPTED);
            stream.output().write(SimulatedServer.answer(HttpHead.read(stream.input())));
            stream.end("");
            // Closing with a request's body unread would reset the connection, and could lose the answer.
            stream.receive(OutputStream.nullOutputStream());
        } catch (IOException e) {
            RelayStream.ended(e);
        }
    }

    /** Interrupts its virtual threads, which closes their sockets. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
