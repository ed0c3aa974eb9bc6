package org.calx.service;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.internal.Wakeups;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.Ending;
import org.calx.app.ExitCode;
import org.calx.app.InProcess;
import org.calx.app.Logging;
import org.calx.app.config.HostPort;
import org.calx.app.ops.Metrics;
import org.calx.app.ops.OpsServer;
import org.calx.model.RejectReason;
import org.calx.support.due.DueRoute;
import org.calx.support.due.DueWork;

/**
 * The shell of a long-running process: admin endpoint, metrics, work loop and shutdown.
 *
 * <p>{@code /livez} fails when the loop has hung, {@code /readyz} until the process says that it is ready. After a termination
 * signal the body ends, closes what it opened, and the process exits with 0.
 */
public final class ServiceProcess {
    private static final System.Logger LOG = System.getLogger("org.calx.service");
    private static final long MIN_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(8);
    private static final long MIN_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(32);
    private static final int SLEEP_FACTOR = 4;
    private static final int REST_FACTOR = 24;
    private static final long MAX_REST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SHORT_BATCH_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long BACKLOG_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long HUNG_NS = TimeUnit.MINUTES.toNanos(1);

    /** What a process does: opens its parts, works until {@link #isStopping}, closes them. */
    @FunctionalInterface
    public interface Body<E extends Exception> {
        /** Returns when the process is to end. */
        void run(ServiceProcess process) throws E, InterruptedException;
    }

    private final String kind;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final List<BooleanSupplier> conditions = new CopyOnWriteArrayList<>();
    private final List<Supplier<Map<String, Object>>> statuses = new CopyOnWriteArrayList<>();
    private final Metrics metrics = new Metrics();
    private OpsServer ops;
    private DueWork dueWork;
    private String opsUrl;
    private volatile boolean looping;
    private volatile long cycleNs;
    private volatile Thread loopThread;
    private final Object calls = new Object();
    private boolean hasCall;
    private Runnable afterCycle = () -> {};
    private Pace pace = new Pace() {};

    private ServiceProcess(String kind) {
        this.kind = kind;
    }

    /**
     * Runs a process to its end.
     *
     * @param kind its name in {@code /status} and in JSON logs
     * @param address of the admin endpoint; empty for none
     * @return the exit code
     */
    public static <E extends Exception> int run(String kind, Optional<HostPort> address, Body<E> body) throws E {
        ServiceProcess process = new ServiceProcess(kind);
        Logging.nameService(kind);
        Ending ending = Ending.on(process::stop);
        try {
            address.ifPresent(process::listen);
            body.run(process);
            return ExitCode.OK;
        } catch (CancellationException e) {
            if (!process.isStopping()) {
                throw e;
            }
            return ExitCode.OK;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        } finally {
            CloseHelper.quietCloseAll(process.ops, process.metrics);
            ending.close();
        }
    }

    private void listen(HostPort address) {
        metrics.flag("calx.service.ready", "Whether /readyz succeeds", this::isReady);
        ops = OpsServer.start(address, this::isLive, this::isReady, this::status);
        ops.metrics(metrics);
        opsUrl = ops.url(address.host());
    }

    /** Calls the work until the process stops, and idles when it returns 0. @param work takes {@link System#nanoTime} */
    public void loop(LongToIntFunction work) {
        cycleNs = Environment.nanoTime();
        looping = true;
        IdleStrategy idle = Waits.backoff(MIN_IDLE_NS, MAX_IDLE_NS);
        loopThread = Thread.currentThread();
        if (InProcess.current().isPresent() && !Environment.isSimulated()) {
            GiveWay.thread(0);
        }
        long workNs = cycleNs;
        while (!isStopping()) {
            long nowNs = Environment.nanoTime();
            cycleNs = nowNs;
            int done = dueWork == null ? work.applyAsInt(nowNs) : dueWork.cycle(() -> work.applyAsInt(nowNs));
            afterCycle.run();
            boolean isBusy = nowNs - workNs < MAX_IDLE_NS;
            workNs = done > 0 ? nowNs : workNs;
            if (!Wakeups.wakesThisThread() || dueWork != null && dueWork.hasRequest()) {
                idle.idle(done);
            } else if (done == 0) {
                // What a service puts off for a moment follows its last work.
                long minNs = pace.isQuiet() && !pace.isAwaited() ? Wakeups.MAX_READER_SLEEP_NS : MIN_SLEEP_NS;
                sleep(Math.clamp(SLEEP_FACTOR * (nowNs - workNs), minNs, Wakeups.MAX_READER_SLEEP_NS));
            } else if (isBusy && (Environment.isSimulated() || !pace.isAwaited())) {
                collectEvents(Environment.nanoTime() - nowNs);
                workNs = Environment.nanoTime();
            }
        }
    }

    /**
     * Lets {@code calx operate clock --wait} wait for this process. Call it before {@link #loop}. Internal: not a supported API.
     *
     * @param client sends its commands
     * @param handledEvent the number of the last event that it has read and stored; asked only while the process is ready
     */
    public void reportDueWork(ExchangeClient client, LongSupplier handledEvent) {
        if (ops != null) {
            dueWork = new DueWork(client, () -> isReady() ? handledEvent.getAsLong() : -1, this::wake);
            DueRoute.add(ops, dueWork);
        }
    }

    /** Sleeps until an event or a call. While orders are collected, they do not end the sleep. */
    private void sleep(long maxNs) {
        // Simulated orders come microseconds apart, so their batches would make the loop spin.
        long batchNs = Environment.isSimulated() || pace.isAwaited() ? 0 : pace.batchNs();
        boolean wasCollecting = Wakeups.sleepThroughOrders(batchNs > 0);
        if (batchNs > 0) {
            Waits.parkNanos(Math.min(maxNs, batchNs));
        } else if (!wasCollecting) {
            Waits.parkNanos(maxNs);
        }
    }

    void setPace(Pace newPace) {
        pace = newPace;
    }

    /**
     * Lets a loop without a {@link ServiceRuntime} sleep through a run of other senders' orders, for 50 ms at a time. Internal: not a supported API.
     *
     * @param client has not been polled; each cycle must read all that it has
     */
    public void collectOrders(ExchangeClient client) {
        Lull lull = new Lull(client);
        pace = new Pace() {
            @Override
            public long batchNs() {
                lull.onRead(Environment.nanoTime());
                return client.unanswered() > 0 ? 0 : Math.min(SHORT_BATCH_NS, lull.batchNs());
            }

            @Override
            public long minRestNs() {
                return batchNs();
            }
        };
    }

    /**
     * Woken by each event of a busy venue, a service would commit as often as orders arrive, and compete with them for a core and the
     * disk. So it rests in proportion to its work, unless it has a backlog or a caller. Events do not end a wait on a monitor.
     */
    private void collectEvents(long workedNs) {
        if (Environment.isSimulated()) {
            // A simulation cannot schedule a wait on a monitor.
            Waits.parkNanos(MAX_IDLE_NS / 2);
            return;
        }
        synchronized (calls) {
            try {
                if (workedNs < BACKLOG_NS && !hasCall) {
                    TimeUnit.NANOSECONDS.timedWait(
                            calls,
                            Math.clamp(
                                    Math.max(pace.minRestNs(), REST_FACTOR * workedNs), MAX_IDLE_NS / 2, MAX_REST_NS));
                }
                hasCall = false;
            } catch (InterruptedException e) {
                stop();
            }
        }
    }

    /** Sets a task that the loop runs after each call of its work. */
    void afterEachCycle(Runnable task) {
        afterCycle = task;
    }

    /** Ends the loop's sleep, for work that a caller waits for. Any thread may call it. */
    void wake() {
        synchronized (calls) {
            hasCall = true;
            calls.notifyAll();
        }
        LockSupport.unpark(loopThread);
    }

    /** {@link #loop} for a process with a standby: its role shows in readiness, status, metrics and the log. */
    public void loop(Standby standby, LongToIntFunction work) {
        readyWhen(standby::isHealthy);
        if (ops != null) {
            ops.order("/take-over", _ -> {
                standby.takeOver();
                wake();
                return status();
            });
        }
        addStatus(() -> Map.of("role", standby.isActive() ? "active" : "standby"));
        metrics.flag("calx.service.active", "Whether this process holds its sender", standby::isActive)
                .counter("calx.service.takeovers", "How often it has become active", standby::takeovers);
        boolean[] wasActive = {false};
        RejectReason[] rejection = {RejectReason.NONE};
        loop(nowNs -> {
            int done = work.applyAsInt(nowNs);
            if (standby.isActive() != wasActive[0]) {
                wasActive[0] = standby.isActive();
                logRole(standby);
            }
            if (standby.rejection() != rejection[0]) {
                rejection[0] = standby.rejection();
                logRejection(rejection[0]);
            }
            return done;
        });
    }

    private void logRejection(RejectReason reason) {
        if (reason != RejectReason.NONE) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    kind + " is rejected by the exchange and keeps trying: " + reason.text());
        }
    }

    private void logRole(Standby standby) {
        if (!standby.isActive()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    kind + " has lost its sender to another process, and stands by until that one is silent");
        } else if (standby.takeovers() > 1) {
            LOG.log(System.Logger.Level.WARNING, kind + " is active again");
        }
    }

    /** Adds a condition of {@code /readyz}, which fails until there is one. Any thread may evaluate it. */
    public void readyWhen(BooleanSupplier condition) {
        conditions.add(condition);
    }

    /** Adds fields to {@code /status}. Any thread may ask for them. */
    public void addStatus(Supplier<Map<String, Object>> fields) {
        statuses.add(fields);
    }

    /** Adds a page of plain text to the admin endpoint, if there is one. */
    public void addPage(String path, Supplier<String> text) {
        if (ops != null) {
            ops.page(path, "text/plain", text);
        }
    }

    /** What {@code /metrics} shows. */
    public Metrics metrics() {
        return metrics;
    }

    /** The end of a start-up line: {@code , ops http://HOST:PORT}, or nothing without an admin endpoint. */
    public String opsSuffix() {
        return ops == null ? "" : ", ops " + opsUrl;
    }

    /** Asks the process to end, as a termination signal does. Any thread may call it. */
    public void stop() {
        stop.countDown();
        wake();
    }

    /** Whether the process has been asked to end. */
    public boolean isStopping() {
        return stop.getCount() == 0;
    }

    /** Reaches zero when the process is asked to end; for threads that wait instead of looping. */
    public CountDownLatch stopSignal() {
        return stop;
    }

    private boolean isLive() {
        return !looping || Environment.nanoTime() - cycleNs < HUNG_NS;
    }

    private boolean isReady() {
        return !isStopping()
                && isLive()
                && !conditions.isEmpty()
                && conditions.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    private Map<String, Object> status() {
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("kind", kind);
        status.put("ready", isReady());
        statuses.forEach(fields -> status.putAll(fields.get()));
        return status;
    }
}
