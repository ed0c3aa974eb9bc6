package org.calx.grid.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Tasks.JobStatus;
import org.calx.grid.api.internal.Publishing.OpenPort;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.internal.PortBridge;
import org.calx.grid.protocol.internal.RelayDialer;
import org.calx.grid.protocol.internal.RelayDialer.RefusedException;
import org.calx.grid.protocol.internal.RelayProtocol;
import org.calx.grid.protocol.internal.RelayProtocol.RelayAccess;
import org.calx.grid.protocol.internal.RelayStream;

/** Makes a job's port a local one. Each connection goes through the relay by itself, so a restart cuts only those that are open. */
public final class PortForward {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int CHECK_MS = 5_000;
    private static final int SSH_FAILED = 255;

    /** An {@code ssh} that ends sooner has never connected. */
    private static final long MIN_SESSION_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int PAUSES_PER_RETRY = 5;

    private final Executor threads = task -> Thread.ofPlatform().daemon().start(task);
    private final Rpc rpc;
    private final RelayDialer dialer;
    private final OpenPort port;
    private final Runnable pause;
    private final Terminal terminal;
    private volatile RelayAccess access;

    /** Forwards this port of the venue at this URL. {@code pause} waits between two polls. */
    public PortForward(Rpc rpc, String venueUrl, OpenPort port, Runnable pause, Terminal terminal) {
        this.rpc = rpc;
        this.port = port;
        this.pause = pause;
        this.terminal = terminal;
        dialer = new RelayDialer(venueUrl);
    }

    /**
     * Forwards until the lease or the given job is over.
     *
     * @param ssh runs {@code ssh -L} and returns its exit code, for a venue or a provider without the relay
     * @return the exit code
     */
    public int run(int localPort, IntSupplier ssh) {
        try {
            access = renew();
            requireRelay();
        } catch (RpcException | IOException noRelay) {
            if (port.jobId().isPresent()) {
                throw new UserError(
                        ExitCode.FAILED,
                        "cannot reach job " + port.jobId().get() + ": " + noRelay.getMessage(),
                        noRelay);
            }
            return bySsh(ssh);
        }
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), localPort));
            server.socket().setSoTimeout(CHECK_MS);
            terminal.err().println("localhost:" + localPort + " leads to port " + port.port() + "; Ctrl-C ends it");
            boolean goesOn = true;
            while (goesOn) {
                goesOn = accept(server) || !isOver();
            }
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "cannot listen on port " + localPort + " (" + e.getMessage() + "); pass --local-port",
                    e);
        }
        terminal.err().println(port.jobId().map(id -> "job " + id).orElse("lease " + port.leaseId()) + " is over");
        return ExitCode.OK;
    }

    private void requireRelay() throws IOException {
        try {
            dialer.open(RelayProtocol.STREAM_PATH, "none", access.port()).close();
        } catch (RefusedException itAnswers) {
            RelayStream.ended(itAnswers);
        }
    }

    private boolean accept(ServerSocketChannel server) throws IOException {
        try {
            SocketChannel socket = server.socket().accept().getChannel();
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            threads.execute(() -> serve(socket));
            return true;
        } catch (SocketTimeoutException quiet) {
            return false;
        }
    }

    private void serve(SocketChannel socket) {
        long deadlineNs = System.nanoTime() + PATIENCE_NS;
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                access = isFirst ? access : renew();
                PortBridge.join(
                        socket, dialer.open(RelayProtocol.STREAM_PATH, access.ticket(), access.port()), threads);
                return;
            } catch (IOException | RpcException e) {
                boolean isFinal = e instanceof RefusedException refused && refused.isByAgent();
                if (isFinal || System.nanoTime() - deadlineNs > 0) {
                    terminal.err().println(e.getMessage());
                    RelayStream.closeQuietly(socket);
                    return;
                }
                rest(isFirst ? 0 : PAUSES_PER_RETRY);
            }
        }
    }

    private int bySsh(IntSupplier ssh) {
        boolean hasWorked = false;
        while (true) {
            long startNs = System.nanoTime();
            int code = ssh.getAsInt();
            hasWorked |= System.nanoTime() - startNs > MIN_SESSION_NS;
            if (code != SSH_FAILED || !hasWorked || isOver()) {
                return code;
            }
            rest(2 * PAUSES_PER_RETRY);
        }
    }

    private void rest(int pauses) {
        for (int count = 0; count < pauses; count++) {
            pause.run();
        }
    }

    private RelayAccess renew() {
        return rpc.call("private/grid.open_port", port, RelayAccess.class);
    }

    /** A venue that is starting does not know the market's methods yet, so only a definite answer ends the forwarding. */
    private boolean isOver() {
        try {
            if (port.jobId().isPresent()) {
                return rpc.call("private/grid.get_job", new JobId(port.jobId().get()), JobStatus.class)
                        .job()
                        .state()
                        .isFinal();
            }
            LeaseState state = rpc.call("private/grid.get_lease", new LeaseId(port.leaseId()), LeaseView.class)
                    .state();
            return state == LeaseState.ENDED || state == LeaseState.SETTLED;
        } catch (RpcException e) {
            return "not_found".equals(e.error());
        }
    }
}
