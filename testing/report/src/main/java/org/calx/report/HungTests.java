package org.calx.report;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Ends the JVM with a test's name and stack when no test has begun or ended for {@code calx.hang.seconds}. JUnit's timeout
 * only interrupts, which a socket's read or a future's join ignores, and it does not cover constructors. Without the
 * property, nothing is watched.
 */
public final class HungTests implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
    static final int EXIT_CODE = 3;

    /** Maven's run ends with the lines that begin so. */
    private static final String ERROR = "[ERROR] ";

    private static final int MAX_FRAMES = 25;
    private static final Long LIMIT_SECONDS = Long.getLong("calx.hang.seconds");

    private static Timer timer;
    private static TimerTask alarm;

    @Override
    public void beforeAll(ExtensionContext context) {
        watch(context.getUniqueId());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        watch(context.getUniqueId());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        watch("what follows " + context.getUniqueId());
    }

    /** Gives the calling thread the whole limit for this step, in place of the step before. */
    static synchronized void watch(String step) {
        if (LIMIT_SECONDS == null) {
            return;
        }
        if (timer == null) {
            timer = new Timer("hung-tests", true);
        } else {
            alarm.cancel();
        }
        Thread thread = Thread.currentThread();
        alarm = new TimerTask() {
            @Override
            public void run() {
                halt(step, thread);
            }
        };
        timer.schedule(alarm, TimeUnit.SECONDS.toMillis(LIMIT_SECONDS));
    }

    /** Surefire buffers {@code System.err}, so the report goes round it. */
    private static void halt(String step, Thread thread) {
        PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        err.println(ERROR + "no progress for " + LIMIT_SECONDS + " s in " + step);
        StackTraceElement[] frames = thread.getStackTrace();
        for (int i = 0; i < Math.min(frames.length, MAX_FRAMES); i++) {
            err.println(ERROR + "  at " + frames[i]);
        }
        // A child that inherited the output would keep Maven waiting.
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(EXIT_CODE);
    }
}
