package org.calx.fix;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.calx.api.client.CommandOutcome;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.HostPort;
import org.calx.fix.business.FixApplication;
import org.calx.fix.message.Dictionaries;
import org.calx.fix.message.FixVersion;
import org.calx.fix.session.Host;
import org.calx.fix.session.Listener;
import org.calx.fix.session.Sessions;
import org.calx.fix.store.Journal;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.view.Changes;

/** The FIX acceptor of a gateway. Open it, start the gateway with it, and let the gateway close it. */
public final class FixAcceptor implements GatewayExtension {
    private static final long DICTIONARIES_AFTER_SECONDS = 8;

    private static final System.Logger LOG = System.getLogger(FixAcceptor.class.getName());
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(2);

    private final FixSettings settings;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private Journal journal;
    private Sessions sessions;
    private Listener listener;
    private RpcContext context;
    private FixApplication application;
    private BooleanSupplier isGatewayReady;
    private CompletableFuture<CommandOutcome> fence;
    private long timerNs = System.nanoTime();
    private boolean isBetweenCommands = true;
    private volatile boolean isOpen;
    private volatile boolean isStopped;

    private FixAcceptor(FixSettings settings) {
        this.settings = settings;
    }

    /** Takes the folder and the port, and reads the stored sessions. @throws UserError if either cannot be used */
    public static FixAcceptor open(FixSettings settings) {
        FixAcceptor acceptor = new FixAcceptor(settings);
        try {
            acceptor.acquire();
        } catch (IOException | OverlappingFileLockException e) {
            acceptor.release();
            String problem =
                    switch (e) {
                        case SocketException _ -> "cannot listen on " + settings.address() + ": " + e.getMessage();
                        case OverlappingFileLockException _ -> settings.folder() + " is in use by another gateway";
                        default -> "cannot use " + settings.folder() + ": " + e;
                    };
            throw new UserError(ExitCode.CONFLICT, "fix: " + problem, e);
        }
        // They take a second of CPU time, which the start of a venue needs. An earlier logon loads its own.
        // A virtual thread would keep its carrier from the WebSockets for that second.
        CompletableFuture.delayedExecutor(
                        DICTIONARIES_AFTER_SECONDS,
                        TimeUnit.SECONDS,
                        Thread.ofPlatform().daemon().name("fix-dictionaries")::start)
                .execute(() -> Arrays.stream(FixVersion.values()).forEach(FixVersion::transport));
        return acceptor;
    }

    private void acquire() throws IOException {
        Path folder = createPrivateFolder(settings.folder());
        FileChannel lock =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        resources.push(lock);
        if (lock.tryLock() == null) {
            throw new OverlappingFileLockException();
        }
        journal = new Journal(folder.resolve("journal"));
        resources.push(journal);
        sessions = new Sessions(journal, folder.resolve("messages"), settings.compId());
        resources.push(sessions::close);
        listener = new Listener(
                new InetSocketAddress(
                        settings.address().host(), settings.address().port()),
                settings.tls());
        resources.push(listener);
    }

    /** Creates a folder that only its owner can read; an existing one stays as it is. */
    static Path createPrivateFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
            if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            }
        }
        return folder;
    }

    /** The event after which the gateway must start to read, at the latest, so that no report is lost. */
    public long resumeAfter() {
        return sessions.isEmpty() ? Long.MAX_VALUE : FixApplication.cursor(journal);
    }

    /** Where it listens. */
    public HostPort address() {
        return new HostPort(settings.address().host(), listener.port());
    }

    /** How many sessions are connected. */
    public int connections() {
        return listener.loggedOn();
    }

    /** Whether it has recovered and takes logons. */
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public void attach(RpcContext gateway, Dispatcher dispatcher, BooleanSupplier isReady) {
        context = gateway;
        isGatewayReady = isReady;
        sessions.limitUnfunded(dispatcher::isUnfunded);
        application = new FixApplication(journal, sessions, gateway.mirror(), gateway.client());
        gateway.client().addReader((sequence, timestampNs, lastOfCommand, event) -> {
            isBetweenCommands = lastOfCommand;
            if (!isStopped) {
                application.onEvent(sequence, timestampNs, lastOfCommand, event);
            }
        });
        listener.start(new Host(sessions, dispatcher, gateway.guards(), this::post, this::isOpen));
    }

    private void post(Runnable task) {
        context.loop().post(() -> {
            if (!isStopped) {
                context.loop().stayAwake();
                task.run();
            }
        });
    }

    @Override
    public void onChanges(Changes changes) {
        if (isOpen) {
            application.onChanges(changes);
        }
    }

    @Override
    public void tick() {
        if (isStopped) {
            return;
        }
        long nowNs = System.nanoTime();
        if (nowNs - timerNs >= 0) {
            timerNs = nowNs + TIMER_NS;
            sendFence();
            sessions.runTimers();
            listener.checkDeadlines(nowNs);
            application.commit();
        }
        if (!isOpen
                && isBetweenCommands
                && fence != null
                && fence.state() == Future.State.SUCCESS
                && fence.join().accepted()) {
            application.recovered(fence.join().eventSequence(), context.client().lastEventSequence());
            isOpen = true;
        }
        application.work();
    }

    /** The first command of this process begins its epoch, which makes the exchange reject any that an earlier process still has under way. */
    private void sendFence() {
        if (!isOpen
                && isGatewayReady.getAsBoolean()
                && (fence == null || fence.isDone() && !fence.join().accepted())) {
            fence = context.client().heartbeat();
        }
    }

    @Override
    public Map<String, Supplier<byte[]>> xmlDocuments() {
        Map<String, byte[]> written = new ConcurrentHashMap<>();
        return Dictionaries.FILES.stream()
                .collect(Collectors.toMap(
                        file -> "/fix/" + file, file -> () -> written.computeIfAbsent(file, Dictionaries::published)));
    }

    @Override
    public void close() {
        try {
            if (context != null && !isStopped && context.loop().isRunning()) {
                CountDownLatch stopped = new CountDownLatch(1);
                post(() -> {
                    isOpen = false;
                    isStopped = true;
                    listener.logoutAll();
                    application.commit();
                    stopped.countDown();
                });
                if (stopped.await(STOP_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                    listener.awaitClosed(STOP_PATIENCE);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        isOpen = false;
        isStopped = true;
        release();
    }

    private void release() {
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception e) {
                LOG.log(System.Logger.Level.WARNING, "cannot close a part of the FIX acceptor", e);
            }
        }
    }
}
