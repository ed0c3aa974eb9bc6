package org.calx.lab.chaos;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.lab.LabException;

/**
 * Releases what would outlive this process, such as child processes, mounts and network namespaces: once, in reverse order, when it is closed or when
 * SIGTERM or SIGINT arrives. A signal runs no {@code finally} block, hence the shutdown hook.
 */
final class Teardown implements AutoCloseable {
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private final Thread hook;
    private boolean isSignalled;

    /** @param afterSignal runs last, and only after a signal */
    Teardown(Runnable afterSignal) {
        hook = new Thread(() -> onSignal(afterSignal), "calx-teardown");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Acquires a resource. A signal waits for that, so nothing is left half made. @throws LabException after a signal */
    synchronized <T> T acquire(Supplier<T> open, Consumer<T> release) {
        checkSignal();
        T resource = open.get();
        steps.push(() -> release.accept(resource));
        return resource;
    }

    /** @throws LabException after a signal */
    synchronized void checkSignal() {
        if (isSignalled) {
            throw new LabException(LabException.Kind.FAILED, "stopped by a signal");
        }
    }

    private synchronized void onSignal(Runnable afterSignal) {
        isSignalled = true;
        release();
        afterSignal.run();
    }

    /** A step that fails does not keep the others from running. */
    private synchronized void release() {
        if (!steps.isEmpty()) {
            try {
                steps.pop().run();
            } finally {
                release();
            }
        }
    }

    @Override
    public void close() {
        release();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The hook is running, and the process ends after it.
        }
    }
}
