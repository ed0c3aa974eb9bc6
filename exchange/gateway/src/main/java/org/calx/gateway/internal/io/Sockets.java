package org.calx.gateway.internal.io;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.calx.api.internal.env.Environment;

/**
 * Shares each pass of the gateway's loop among its WebSockets. Reading, writing answers and writing market data each get a slice, in
 * which connections take turns; the rest wait for the next pass. For the loop's thread, unless a method says otherwise.
 */
public final class Sockets implements AutoCloseable {
    private static final long SLICE_NS = 250_000;

    /** About as many as one poll of the events answers, so that reading cannot outrun answering. */
    private static final int MESSAGES_PER_PASS = 32;

    /** A round of market data that takes this long is followed by a rest, so that the next one carries more in each write. */
    private static final long LONG_ROUND_NS = 1_000_000;

    private static final long MAX_REST_NS = 20_000_000;

    private final Executor loop;
    private final Readiness readiness = new Readiness();
    private final Buffers buffers = new Buffers();
    private final Queue<IntSupplier> readers = new ArrayDeque<>();
    private final Queue<IntSupplier> anonymousReaders = new ArrayDeque<>();
    private final Queue<Runnable> answers = new ArrayDeque<>();
    private final Queue<Runnable> broadcasts = new ArrayDeque<>();
    private final Queue<Timer> timers = new PriorityQueue<>((a, b) -> Long.signum(a.dueNs - b.dueNs));
    private final Set<Runnable> stopTasks = new LinkedHashSet<>();
    private boolean isClosed;
    private int leftInRound;
    private long roundCostNs;
    private boolean isResting;

    private record Timer(long dueNs, Runnable task) {}

    /** @param loop runs other threads' tasks on the loop's thread, in their order */
    public Sockets(Executor loop) {
        this.loop = loop;
    }

    /** Any thread may ask. */
    public Readiness readiness() {
        return readiness;
    }

    public Buffers buffers() {
        return buffers;
    }

    void post(Runnable task) {
        loop.execute(task);
    }

    /**
     * Adds what ends a connection when the loop ends. Thread-safe.
     *
     * @return false if it has ended already
     */
    public synchronized boolean addStopTask(Runnable task) {
        return !isClosed && stopTasks.add(task);
    }

    /** Forgets the task of a connection that has ended. */
    public synchronized void removeStopTask(Runnable task) {
        stopTasks.remove(task);
    }

    /**
     * Queues one turn of a reader.
     *
     * @param turn returns how many messages it took
     * @param isPreferred whether it does not wait behind anonymous connections
     */
    public void queueRead(IntSupplier turn, boolean isPreferred) {
        (isPreferred ? readers : anonymousReaders).add(turn);
    }

    /**
     * Queues one write.
     *
     * @param isUrgent whether it goes before market data
     */
    public void queueWrite(Runnable write, boolean isUrgent) {
        (isUrgent ? answers : broadcasts).add(write);
    }

    /** Runs a task in the first pass after a delay. */
    public void schedule(long delayNs, Runnable task) {
        timers.add(new Timer(Environment.nanoTime() + delayNs, task));
    }

    /**
     * Reads, and then runs the timers that are due.
     *
     * @return how many messages were read
     */
    public int read() {
        int messages = readSlice(readers) + readSlice(anonymousReaders);
        long nowNs = Environment.nanoTime();
        while (!timers.isEmpty() && timers.element().dueNs - nowNs <= 0) {
            timers.remove().task.run();
        }
        return messages;
    }

    private static int readSlice(Queue<IntSupplier> turns) {
        if (turns.isEmpty()) {
            return 0;
        }
        long startNs = Environment.nanoTime();
        int messages = 0;
        do {
            messages += turns.remove().getAsInt();
        } while (!turns.isEmpty() && messages < MESSAGES_PER_PASS && Environment.nanoTime() - startNs < SLICE_NS);
        return messages;
    }

    /** Ends a pass. */
    public void write() {
        runSlice(answers, answers.size());
        if (isResting || broadcasts.isEmpty()) {
            return;
        }
        if (leftInRound == 0) {
            leftInRound = broadcasts.size();
            roundCostNs = 0;
        }
        long startNs = Environment.nanoTime();
        int written = runSlice(broadcasts, leftInRound);
        leftInRound -= written;
        // More than a slice is time in which the thread did not run.
        roundCostNs += Math.min(SLICE_NS, Environment.nanoTime() - startNs);
        if (leftInRound == 0 && roundCostNs >= LONG_ROUND_NS) {
            isResting = true;
            schedule(Math.min(MAX_REST_NS, 2 * roundCostNs), () -> isResting = false);
        }
    }

    private static int runSlice(Queue<Runnable> writes, int max) {
        long startNs = Environment.nanoTime();
        int count = 0;
        while (count < max && (count == 0 || Environment.nanoTime() - startNs < SLICE_NS)) {
            writes.remove().run();
            count++;
        }
        return count;
    }

    /** How much of a sleep the loop may take before a connection needs it. */
    public long limitSleepNs(long sleepNs) {
        if (!readers.isEmpty()
                || !anonymousReaders.isEmpty()
                || !answers.isEmpty()
                || !isResting && !broadcasts.isEmpty()) {
            return 0;
        }
        if (timers.isEmpty()) {
            return sleepNs;
        }
        // Rounded up, since no socket would end a sleep for the last fraction.
        long dueMs = Math.ceilDiv(timers.element().dueNs - Environment.nanoTime(), Readiness.MILLISECOND_NS);
        return Math.clamp(dueMs * Readiness.MILLISECOND_NS, 0, sleepNs);
    }

    @Override
    public void close() {
        List<Runnable> tasks;
        synchronized (this) {
            isClosed = true;
            tasks = List.copyOf(stopTasks);
        }
        try (readiness) {
            tasks.forEach(Runnable::run);
        }
    }
}
