package org.calx.service;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.annotation.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the threads that answer orders interrupt one that no order waits for. That thread asks Linux for long time slices: from version 6.12 on,
 * a thread that wakes up takes the core from one with a longer slice. Its share of the cores stays the same, so it cannot starve, and it needs
 * no privilege.
 */
@Internal
@NullMarked
public final class GiveWay {
    private static final System.Logger LOG = System.getLogger(GiveWay.class.getName());

    /** The numbers of {@code sched_setattr}, which most C libraries lack. That of {@code sched_getattr} is the next. */
    private static final Map<String, Long> SET_ATTRIBUTES = Map.of("amd64", 314L, "aarch64", 274L);

    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int SCHED_OTHER = 0;

    /** Threads that it starts may serve the whole process, and get the usual slice. */
    private static final long RESET_ON_FORK = 1;

    // The layout of struct sched_attr.
    private static final long ATTRIBUTES_BYTES = 48;
    private static final long POLICY_AT = 4;
    private static final long FLAGS_AT = 8;
    private static final long RUNTIME_AT = 24;

    private GiveWay() {}

    /**
     * Makes a thread give way from now on. It has no effect outside Linux, or where an operator has chosen another scheduling policy.
     *
     * @param threadId Linux's id of a thread of this process, or 0 for the calling one
     */
    @SuppressWarnings("restricted")
    public static void thread(int threadId) {
        Long set = SET_ATTRIBUTES.get(System.getProperty("os.arch"));
        if (set == null || !"Linux".equals(System.getProperty("os.name"))) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            Linker linker = Linker.nativeLinker();
            MethodHandle syscall = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("syscall"),
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_LONG),
                    Linker.Option.firstVariadicArg(1));
            MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
            long error = (long) syscall.invokeExact(set + 1, (long) threadId, attributes, ATTRIBUTES_BYTES, 0L);
            if (error == 0 && attributes.get(JAVA_INT, POLICY_AT) == SCHED_OTHER) {
                attributes.set(JAVA_LONG, FLAGS_AT, RESET_ON_FORK);
                attributes.set(JAVA_LONG, RUNTIME_AT, SLICE_NS);
                error = (long) syscall.invokeExact((long) set, (long) threadId, attributes, 0L, 0L);
            }
            if (error != 0) {
                LOG.log(System.Logger.Level.DEBUG, "Linux has rejected a thread's longer time slice");
            }
        } catch (Throwable e) {
            LOG.log(System.Logger.Level.DEBUG, "a thread keeps its time slice", e);
        }
    }
}
