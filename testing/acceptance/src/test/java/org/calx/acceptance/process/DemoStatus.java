package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.Calx;

/** The status of a demo that has just printed its link, while some of its parts may still be starting. */
public final class DemoStatus {
    /** The demo launches supervision only after its link. */
    private static final Pattern SUPERVISION_READY = Pattern.compile("service-supervision +ready");

    private DemoStatus() {}

    /** Stops a demo, which must have printed no notices but those of a slow start and of replayed prices. */
    static void stopWithoutErrors(Running demo) {
        demo.terminate();
        assertThat(demo.exitCode()).as("%s", demo.errors()).isZero();
        assertThat(demo.errors())
                .allMatch(line ->
                        line.contains("the reference prices start over") || line.startsWith("calx: waiting for "));
    }

    /** Waits until no part is starting, and returns the output of {@code calx status}, which must then pass. */
    public static String afterStart(Object folder) {
        Calx.Result status = awaitStart(folder);
        assertThat(status.exitCode()).as("%s", status).isZero();
        return status.out();
    }

    /** Waits until no part is starting, and returns the result of {@code calx status}. */
    public static Calx.Result awaitStart(Object folder) {
        AtomicReference<Calx.Result> status = new AtomicReference<>();
        Poll.slowlyUntil("the end of the start", () -> {
            status.set(Calx.run("status", folder));
            String out = status.get().out();
            return SUPERVISION_READY.matcher(out).find() && !out.contains(" starting ");
        });
        return status.get();
    }
}
