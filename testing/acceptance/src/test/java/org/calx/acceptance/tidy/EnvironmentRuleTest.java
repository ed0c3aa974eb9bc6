package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A venue's parts take time, randomness, threads and peers from the environment, so that they can be simulated. */
class EnvironmentRuleTest {
    private static final String LISTED = "testing/acceptance/src/test/resources/tidy/direct-calls.txt";
    private static final Pattern PARTS = Pattern.compile(
            "(common/view|runtime|exchange/gateway|analytics/(index|risk-models|risk-venue)|compute|services|trading/(maker|broker)|venue|app)/(.*/)?src/main/.*\\.java");
    private static final List<String> DIRECT_CALLS = List.of(
            "System.nanoTime",
            "System::nanoTime",
            "System.currentTimeMillis",
            "System::currentTimeMillis",
            "Instant.now()",
            "Instant::now",
            "Date.now(",
            "DateTime.now(",
            "InstantSource.system",
            "Clock.system",
            "NanoClock.INSTANCE",
            "new SecureRandom(",
            "new Random()",
            "ThreadLocalRandom.",
            "UUID.randomUUID",
            "Math.random",
            // In parts, since TidyTest looks for these names in tests.
            "Thread." + "sleep",
            "LockSupport." + "parkNanos",
            ".timedWait(",
            ".orTimeout(",
            ".completeOnTimeout(",
            ".delayedExecutor(",
            "new BackoffIdleStrategy",
            "new Thread(",
            "Thread.ofPlatform",
            "ThreadPool(",
            "ScheduledExecutor(",
            ".parallel()",
            ".parallelStream()",
            "HttpClient.new",
            "HttpServer.create",
            ".openConnection(",
            "new Socket(",
            ".force(");
    private static final Pattern THROUGH_ENVIRONMENT = Pattern.compile(
            "(Waits|Environment|Environment\\.(start|thread|executor)\\(\\s*|HttpTransport\\.build\\(\\s*)$");
    private static final int LOOK_BACK_CHARS = 80;

    @Test
    void noFileGainsADirectCall() throws IOException {
        SourceTree tree = SourceTree.find();
        Map<String, Integer> counts = new TreeMap<>();
        for (Path file : tree.files(PARTS.asMatchPredicate())) {
            counts.put(tree.name(file), directCalls(Files.readString(file)));
        }

        assertThat(counts).isNotEmpty();
        assertThat(Ratchet.read(tree.root().resolve(LISTED)).complaints(counts, 0, _ -> true))
                .as("direct calls beyond %s: use Environment and Waits", LISTED)
                .isEmpty();
    }

    @Test
    void theRuleTellsDirectCallsFromOthers() {
        assertThat(directCalls("System.nanoTime(); answer.orTimeout(1, unit); new Thread(task)"))
                .isEqualTo(3);
        assertThat(directCalls("Waits.orTimeout(answer, 1, unit); Environment.start(\n new Thread(task))"))
                .isZero();
        assertThat(directCalls("HttpTransport.build(HttpClient.newBuilder()); HttpClient.newBuilder().build()"))
                .isOne();
    }

    private static int directCalls(String source) {
        int count = 0;
        for (String call : DIRECT_CALLS) {
            for (int at = source.indexOf(call); at >= 0; at = source.indexOf(call, at + 1)) {
                count += THROUGH_ENVIRONMENT
                                .matcher(source.substring(Math.max(0, at - LOOK_BACK_CHARS), at))
                                .find()
                        ? 0
                        : 1;
            }
        }
        return count;
    }
}
