package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.grid.client.Tunnel;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Duplex;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.JobKey;

/** Serves buyers' SSH connections: each is a server in the lease, joined to a tunnel through the venue. One thread uses an instance. */
final class Sessions implements AutoCloseable {
    private static final int MAX_REASON_BYTES = 400;
    private static final long GRACE_S = 2;

    private final Engine engine;
    private final Link link;
    private final Map<Syncing.Session, Thread> served = new HashMap<>();

    Sessions(Engine engine, Link link) {
        this.engine = engine;
        this.link = link;
    }

    /** Starts those that are new, and ends all others. */
    void follow(List<Syncing.Session> wanted) {
        served.entrySet().stream()
                .filter(entry -> !wanted.contains(entry.getKey()))
                .forEach(entry -> entry.getValue().interrupt());
        served.keySet().retainAll(wanted);
        wanted.forEach(session -> served.computeIfAbsent(session, this::start));
    }

    private Thread start(Syncing.Session session) {
        Tunnel tunnel = new Tunnel(link.data(), session.ticket());
        try {
            ProcessBuilder server = server(engine, session);
            return Thread.ofPlatform().daemon().name("calx-ssh").start(() -> serve(server, tunnel));
        } catch (ToolException e) {
            return Thread.ofVirtual().start(() -> tunnel.end(e.getMessage()));
        }
    }

    static ProcessBuilder server(Engine engine, Syncing.Session session) {
        String key = session.publicKey();
        return JobKey.parse(key.substring(key.lastIndexOf(' ') + 1))
                .filter(job -> job.leaseId() == session.leaseId())
                .map(job -> engine.sshd(job, key))
                .orElseGet(() -> engine.sshd(session.leaseId(), key));
    }

    /** The sandbox dies with the thread that starts it, so this one stays to the end. */
    static void serve(ProcessBuilder server, Duplex tunnel) {
        Process process;
        try {
            process = server.start();
        } catch (IOException e) {
            tunnel.end("cannot start sshd: " + e.getMessage());
            return;
        }
        Thread receiver = Thread.ofPlatform().daemon().start(() -> {
            try (OutputStream in = process.getOutputStream()) {
                tunnel.receive(in);
            } catch (IOException ended) {
                process.destroy();
            }
        });
        Thread sender = Thread.ofPlatform().daemon().start(() -> {
            tunnel.send(process.getInputStream());
            tunnel.end(complaint(process));
        });
        try {
            sender.join();
        } catch (InterruptedException ended) {
            sender.interrupt();
        } finally {
            receiver.interrupt();
            // srun gives its allocation back only if it is asked to end.
            List<ProcessHandle> below = process.descendants().toList();
            process.toHandle().destroy();
            process.onExit()
                    .completeOnTimeout(process, GRACE_S, TimeUnit.SECONDS)
                    .join();
            below.forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private static String complaint(Process process) {
        // Its output may end before its reason has passed through Podman or srun.
        process.onExit().completeOnTimeout(process, GRACE_S, TimeUnit.SECONDS).join();
        try {
            InputStream errors = process.getErrorStream();
            return new String(errors.readNBytes(Math.min(errors.available(), MAX_REASON_BYTES)), UTF_8);
        } catch (IOException closed) {
            return "";
        }
    }

    @Override
    public void close() {
        follow(List.of());
    }
}
