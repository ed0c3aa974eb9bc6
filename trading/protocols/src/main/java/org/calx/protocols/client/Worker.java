package org.calx.protocols.client;

import java.io.IOException;
import java.time.Duration;

/** A thread that runs a task until it is closed, and runs it again two seconds after a failure. */
public final class Worker implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Worker.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration STOP = Duration.ofSeconds(5);

    /** Work that ends when its thread is interrupted. */
    public interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final Thread thread;
    private volatile boolean isClosed;

    /** Starts the task. @param name for the thread and for log lines */
    public Worker(String name, Task task) {
        thread = Thread.ofVirtual().name(name).start(() -> {
            try {
                for (String failure = ""; !isClosed; Thread.sleep(RETRY)) {
                    failure = attempt(name, task, failure);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private String attempt(String name, Task task, String lastFailure) throws InterruptedException {
        try {
            task.run();
            return "";
        } catch (IOException | RuntimeException e) {
            if (isClosed) {
                throw new InterruptedException();
            }
            if (!e.toString().equals(lastFailure)) {
                LOG.log(System.Logger.Level.WARNING, name + " failed, and will retry: " + e);
            }
            return e.toString();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            thread.join(STOP);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
