package org.calx.acceptance.simulator.venue;

import java.lang.reflect.Field;
import java.util.Set;
import org.agrona.UnsafeApi;
import org.calx.api.internal.env.Environment;

/**
 * Gives virtual threads a scheduler of ours. The JDK has this for its own tests but offers no API for it, so this class
 * reads private fields, and fails at once on a JDK that lacks them.
 */
final class VirtualThreads {
    private static final long BUILDER_SCHEDULER =
            UnsafeApi.objectFieldOffset(field("java.lang.ThreadBuilders$VirtualThreadBuilder", "scheduler"));
    private static final long THREAD_SCHEDULER =
            UnsafeApi.objectFieldOffset(field("java.lang.VirtualThread", "scheduler"));
    private static final Field ALL_THREADS =
            field("jdk.internal.vm.ThreadContainers$RootContainer$TrackingRootContainer", "VTHREADS");
    private static final ClassValue<Long> STEP_THREAD = new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> step) {
            return UnsafeApi.objectFieldOffset(step.getDeclaredFields()[0]);
        }
    };

    static {
        // The JVM's socket pollers are virtual threads, and must not inherit a simulation's scheduler.
        load("sun.nio.ch.Poller");
        Environment.allowSimulations(VirtualThreads::currentPart);
    }

    private VirtualThreads() {}

    /** A builder of threads whose steps go to the part. The virtual threads that they create inherit this. */
    static Thread.Builder of(Part part) {
        Thread.Builder builder = Thread.ofVirtual();
        UnsafeApi.putReference(builder, BUILDER_SCHEDULER, part);
        return builder;
    }

    /** The calling thread's part; null outside a simulation. */
    static Part currentPart() {
        Thread thread = Thread.currentThread();
        return thread.isVirtual()
                        && UnsafeApi.getReference(thread, THREAD_SCHEDULER) instanceof Part part
                        && !part.isWatched()
                ? part
                : null;
    }

    /** The thread that a step continues. */
    static Thread threadOf(Runnable step) {
        return (Thread) UnsafeApi.getReference(step, STEP_THREAD.get(step.getClass()));
    }

    /** Lets the collector free a thread that will never run again. */
    static void forget(Thread thread) {
        ((Set<?>) UnsafeApi.getReference(
                        UnsafeApi.staticFieldBase(ALL_THREADS), UnsafeApi.staticFieldOffset(ALL_THREADS)))
                .remove(thread);
    }

    private static Field field(String type, String name) {
        try {
            return load(type).getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw unsupported(e);
        }
    }

    private static Class<?> load(String type) {
        try {
            return Class.forName(type);
        } catch (ClassNotFoundException e) {
            throw unsupported(e);
        }
    }

    private static IllegalStateException unsupported(Exception cause) {
        return new IllegalStateException("the venue's simulator needs the virtual threads of JDK 25", cause);
    }
}
