package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Linux's own account of a thread is the judge. */
class GiveWayTest {
    private static final Path SCHEDULING = Path.of("/proc/thread-self/sched");

    @Test
    void aThreadGetsALongerSliceAndKeepsItsShareAndItsChildrenDoNot() throws Exception {
        assumeTrue(
                Files.exists(SCHEDULING) && !System.getProperty("os.version").matches("([1-5]|6\\.(\\d|1[01]))\\..*"),
                "time slices need Linux 6.12");
        long usualNs = field("se.slice");
        long weight = field("se.load.weight");

        onNewThread(() -> {
            GiveWay.thread(0);
            assertThat(field("se.slice")).isGreaterThan(usualNs);
            assertThat(field("se.load.weight")).isEqualTo(weight);
            assertThat(onNewThread(() -> field("se.slice"))).isEqualTo(usualNs);
            return null;
        });
    }

    private static <T> T onNewThread(Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().start(task);
        return task.get();
    }

    private static long field(String name) throws IOException {
        return Files.readAllLines(SCHEDULING).stream()
                .filter(line -> line.startsWith(name + " "))
                .mapToLong(line -> Long.parseLong(line.split(":")[1].strip()))
                .findFirst()
                .orElseThrow();
    }
}
