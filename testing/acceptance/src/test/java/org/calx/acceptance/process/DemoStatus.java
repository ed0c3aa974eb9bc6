package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicReference;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.Calx;

/** The status of a demo that has just printed its link, while some of its parts may still be starting. */
public final class DemoStatus {
    private DemoStatus() {}

    /** Waits until no part is starting, and returns the output of {@code calx status}, which must then pass. */
    public static String afterStart(Object folder) {
        AtomicReference<Calx.Result> status = new AtomicReference<>();
        Poll.slowlyUntil("the end of the start", () -> {
            status.set(Calx.run("status", folder));
            return !status.get().out().contains(" starting ");
        });
        assertThat(status.get().exitCode()).as("%s", status.get()).isZero();
        return status.get().out();
    }
}
