package org.calx.acceptance.simulator.venue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.operations.day.VenueTime;

/**
 * Runs all simulated threads on the thread that created it, in virtual time. A step lasts until its thread blocks, and
 * the seed picks the next one. Timers fire in order, each when no thread can run.
 */
final class Scheduler {
    /** What a step takes, so that a thread which only yields sees time pass. */
    private static final long STEP_NS = 1_000;
    /** Not 0, which some parts take for "never". */
    private static final long START_NS = TimeUnit.DAYS.toNanos(1);

    private static final long MAX_DELAY_NS = Long.MAX_VALUE / 2;
    private static final long MONITOR_WAIT_MS = 200;
    private static final int MAX_CLOCK_READS_PER_STEP = 20_000_000;
    private static final int SHOWN_FRAMES = 14;

    private record Step(Part part, Runnable continuation) {}

    private record Timer(long dueNs, long number, Runnable action) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            return dueNs != other.dueNs ? Long.compare(dueNs, other.dueNs) : Long.compare(number, other.number);
        }
    }

    private final Thread carrier = Thread.currentThread();
    private final Random random;
    private final long epochOffsetNs;
    private final List<Step> ready = new ArrayList<>();
    private final BlockingQueue<Step> wokenFromOutside = new LinkedBlockingQueue<>();
    private final TreeSet<Timer> timers = new TreeSet<>();
    private final Set<String> escapes = new LinkedHashSet<>();
    private final Map<String, TreeSet<Long>> announcedNs = new HashMap<>();

    /** The steps that wait for each sleeping part. */
    private final Map<String, List<Step>> sleeping = new TreeMap<>();

    private final Map<String, Long> sleptNs = new HashMap<>();
    private long asleepSinceNs;
    private Thread running;
    private long nowNs = START_NS;
    private long skippedNs;
    private long timerCount;
    private long steps;
    private int clockReads;

    Scheduler(long seed, Instant start) {
        random = new Random(seed);
        epochOffsetNs = VenueTime.epochNs(start) - START_NS;
    }

    long nowNs() {
        if (running != null && ++clockReads > MAX_CLOCK_READS_PER_STEP) {
            clockReads = 0;
            throw new AssertionError("this thread spins without ever blocking");
        }
        return nowNs;
    }

    long epochNs() {
        return nowNs() + epochOffsetNs;
    }

    /** Returns the time that has passed without a part: all skips, and its own sleep. */
    long skippedNs(String part) {
        return skippedNs + sleptNs.getOrDefault(part, 0L);
    }

    /** Runs none of these parts until each is woken, for which the time until then is one skip. */
    void putToSleep(Set<String> parts) {
        countSleep();
        for (String part : parts) {
            if (sleeping.putIfAbsent(part, new ArrayList<>()) == null && announcedNs.containsKey(part)) {
                announcedNs.get(part).headSet(nowNs, true).clear();
            }
        }
    }

    void wake(String part) {
        if (sleeping.containsKey(part)) {
            countSleep();
            ready.addAll(sleeping.remove(part));
        }
    }

    private void countSleep() {
        long spanNs = nowNs - skippedNs - asleepSinceNs;
        sleeping.keySet().forEach(part -> sleptNs.merge(part, spanNs, Long::sum));
        asleepSinceNs += spanNs;
    }

    boolean isIdle() {
        return ready.isEmpty();
    }

    long steps() {
        return steps;
    }

    Random random() {
        return random;
    }

    List<String> escapes() {
        return List.copyOf(escapes);
    }

    /** Makes a thread ready. Any thread may call it. */
    void submit(Part part, Runnable continuation) {
        Thread caller = Thread.currentThread();
        (caller == carrier || caller == running ? ready : wokenFromOutside).add(new Step(part, continuation));
    }

    /** Runs an action between steps after a delay, and returns what cancels it. The action must not block. */
    Runnable after(long delayNs, Runnable action) {
        Timer timer = new Timer(nowNs + Math.clamp(delayNs, 0, MAX_DELAY_NS), timerCount++, action);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    void announceDue(String part, long delayNs) {
        announcedNs.computeIfAbsent(part, _ -> new TreeSet<>()).add(nowNs + Math.min(delayNs, MAX_DELAY_NS));
    }

    /** Returns the time until the first work that one of some parts has announced since its last skip; 0 if it has slept past that. */
    long untilDueNs(Predicate<String> parts) {
        return announcedNs.entrySet().stream()
                .filter(each -> parts.test(each.getKey()))
                .map(each -> sleeping.containsKey(each.getKey())
                        ? each.getValue().ceiling(0L)
                        : each.getValue().higher(nowNs))
                .filter(Objects::nonNull)
                .mapToLong(dueNs -> Math.max(0, dueNs - nowNs))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Moves the clocks without running anything, so a periodic timer fires once for the whole span. */
    void skip(long spanNs) {
        announcedNs.keySet().retainAll(sleeping.keySet());

        nowNs += spanNs;
        skippedNs += spanNs;
    }

    /** Runs until the condition holds, and says whether it did within the virtual time. */
    boolean runUntil(BooleanSupplier condition, long maxNs) {
        if (Thread.currentThread() != carrier) {
            throw new IllegalStateException("only the thread that created the venue can move its time");
        }
        long endNs = nowNs + maxNs;
        while (!condition.getAsBoolean()) {
            Step woken = wokenFromOutside.poll();
            if (woken != null) {
                noteEscape(woken, "was woken by a real thread");
                ready.add(woken);
            } else if (nowNs > endNs) {
                return false;
            } else if (!ready.isEmpty()) {
                Collections.swap(ready, random.nextInt(ready.size()), ready.size() - 1);
                run(ready.removeLast());
            } else if (timers.isEmpty() || timers.first().dueNs > endNs) {
                nowNs = endNs;
                return false;
            } else {
                Timer timer = timers.removeFirst();
                nowNs = Math.max(nowNs, timer.dueNs);
                timer.action.run();
            }
        }
        return true;
    }

    private void run(Step step) {
        if (!step.part.isAlive()) {
            return;
        }
        if (sleeping.containsKey(step.part.name())) {
            sleeping.get(step.part.name()).add(step);
            return;
        }
        Thread thread = VirtualThreads.threadOf(step.continuation);
        steps++;
        nowNs += STEP_NS;
        clockReads = 0;
        running = thread;
        do {
            step.continuation.run();
        } while (hasPassedMonitor(step, thread));
        running = null;
        switch (thread.getState()) {
            case TERMINATED -> step.part.onEnded(thread);
            case TIMED_WAITING -> noteEscape(step, "waits in real time");
            case BLOCKED -> noteEscape(step, "waits for a monitor");
            default -> {}
        }
    }

    /** A real thread may briefly hold a monitor of the JDK. The step then goes on as if it had not. */
    private boolean hasPassedMonitor(Step step, Thread thread) {
        try {
            if (thread.getState() != Thread.State.BLOCKED) {
                return !wokenFromOutside.isEmpty() && wokenFromOutside.remove(step);
            }
            Step woken = wokenFromOutside.poll(MONITOR_WAIT_MS, TimeUnit.MILLISECONDS);
            if (woken != null && !woken.equals(step)) {
                wokenFromOutside.add(woken);
            }
            return step.equals(woken);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the simulation was interrupted", e);
        }
    }

    private void noteEscape(Step step, String how) {
        escapes.add(step.part.name() + " " + how + stack(VirtualThreads.threadOf(step.continuation)));
    }

    /** Where a thread stands, one frame a line. */
    static String stack(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .limit(SHOWN_FRAMES)
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
    }
}
