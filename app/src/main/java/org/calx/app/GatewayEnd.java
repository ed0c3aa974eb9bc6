package org.calx.app;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;

/**
 * How a gateway's process ends: after a signal with {@link ExitCode#OK}; with a line and {@link ExitCode#FAILED} when the
 * gateway cannot go on, so that its service manager starts it again. What does not close in time is cut off, so a dead
 * gateway ends too.
 */
final class GatewayEnd implements AutoCloseable {
    private static final String SIGNAL = "";

    private final CompletableFuture<String> reason = new CompletableFuture<>();
    private final Thread cutter;
    private final Ending ending;

    /** @param within how long closing may take before the process is cut off */
    GatewayEnd(Duration within) {
        cutter = Environment.thread(new Thread(() -> cutOff(within), "calx-cutter"));
        cutter.setDaemon(true);
        ending = Ending.on(() -> end(SIGNAL));
    }

    /** Waits for a signal. @throws UserError if the gateway cannot go on */
    void await(CompletableFuture<String> failure) {
        failure.thenAccept(this::end);
        String why = reason.join();
        if (!why.equals(SIGNAL)) {
            throw new UserError(ExitCode.FAILED, line(why));
        }
    }

    private static String line(String why) {
        return "the gateway cannot go on and must be started again: " + why;
    }

    private void end(String why) {
        if (reason.complete(why)) {
            cutter.start();
        }
    }

    private void cutOff(Duration within) {
        try {
            Waits.sleep(within);
        } catch (InterruptedException closed) {
            return;
        }
        String why = reason.join();
        System.err.println("calx: " + (why.equals(SIGNAL) ? "" : line(why) + "; ")
                + "the gateway does not close within " + within.toSeconds() + " s and is cut off");
        InProcess.halt(ExitCode.FAILED);
    }

    /** What ran has closed. */
    @Override
    public void close() {
        cutter.interrupt();
        ending.close();
    }
}
