package org.calx.testkit.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.app.InProcess;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A venue of {@code calx init} and {@code calx up} in this JVM: the product's own assembly, with every service by default. */
public final class InProcessVenue implements AutoCloseable {
    private static final Pattern STARTED = Pattern.compile("(?:listening (\\S+)|running without a gateway.*)\n");

    /** Shorter than a command's timeout, so that a failure names the part that is behind. */
    private static final String WAIT_TIMEOUT =
            "--timeout=" + (TimeUnit.MINUTES.toSeconds(Calx.TIMEOUT_MINUTES) - 15) + "s";

    private final Path folder;
    private final ByteArrayOutputStream notices = new ByteArrayOutputStream();
    private final InProcess up;
    private final String url;

    private InProcessVenue(Path folder, Object... options) {
        this.folder = folder;
        CompletableFuture<String> listening = new CompletableFuture<>();
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                Matcher line = STARTED.matcher(toString(StandardCharsets.UTF_8));
                if (line.find()) {
                    listening.complete(line.group(1));
                }
            }
        };
        up = Calx.start(out, notices, join(new Object[] {"up", folder}, options));
        up.exit()
                .thenAccept(code -> listening.completeExceptionally(
                        new AssertionError("calx up exited with " + code + ": " + notices())));
        try {
            url = listening.orTimeout(Calx.TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
        } catch (RuntimeException e) {
            up.stop();
            throw new AssertionError("the venue did not open: " + notices(), e);
        }
    }

    /** Creates and opens a venue that trades around the clock, on free ports. @param options of {@code calx init} */
    public static InProcessVenue create(Path folder, Object... options) {
        Calx.output(join(new Object[] {"init", folder, "--trial", "--hours", "always", "--http", 0}, options));
        return open(folder);
    }

    /** The same on a virtual clock, which stands at this time until {@link #setTime} moves it. */
    public static InProcessVenue createAt(Instant time, Path folder, Object... options) {
        // The clock runs until it is held, and cannot go back.
        Instant start = time.minusSeconds(TimeUnit.MINUTES.toSeconds(Calx.TIMEOUT_MINUTES));
        InProcessVenue venue = create(folder, join(new Object[] {"--start", start}, options));
        venue.setTime(time);
        return venue;
    }

    /** Opens a folder as it is. @param options of {@code calx up} */
    public static InProcessVenue open(Path folder, Object... options) {
        return new InProcessVenue(folder, options);
    }

    public Path folder() {
        return folder;
    }

    /** The gateway's URL. */
    public String url() {
        return url;
    }

    /** What {@code calx up} has printed on standard error. */
    public String notices() {
        return notices.toString(StandardCharsets.UTF_8);
    }

    /** Runs {@code calx operate} on this venue; it must succeed. @return its standard output */
    public String operate(Object... arguments) {
        Object[] words = join(join(new Object[] {"operate"}, arguments), "--dir", folder);
        return Calx.outputOf(Calx.launch(words), words);
    }

    /** An account that one test has to itself, and its API key. */
    public record Customer(int accountId, String clientId, String clientSecret) {}

    /**
     * Opens an account with an API key.
     *
     * @param depositUsd its cash, which may be 0
     * @param scopes of the key, separated by commas
     */
    public Customer openAccount(String name, long depositUsd, String scopes) {
        JsonMapper json = JsonMapper.shared();
        int accountId = json.readTree(operate("account", "open", "--name", name, "--json"))
                .get("account")
                .asInt();
        if (depositUsd > 0) {
            operate("deposit", "--account", accountId, "--amount", depositUsd, "--currency", "USD");
        }
        JsonNode key = json.readTree(operate("key", "create", "--account", accountId, "--scopes", scopes, "--json"));
        return new Customer(
                accountId,
                key.get("client_id").asString(),
                key.get("client_secret").asString());
    }

    /** Moves the virtual clock forward, where it stands again, and waits as {@link #awaitDueWork} does. */
    public void setTime(Instant time) {
        operate("clock", "--set", time, "--hold", "--wait", WAIT_TIMEOUT);
    }

    /** Returns when every part has read the log's end and done all that is due. */
    public void awaitDueWork() {
        operate("clock", "--wait", WAIT_TIMEOUT);
    }

    private static Object[] join(Object[] first, Object... second) {
        return Stream.concat(Stream.of(first), Stream.of(second)).toArray();
    }

    /** Stops it as Ctrl-C does. */
    @Override
    public void close() {
        up.stop();
        assertThat(up.exit().join()).as(notices()).isZero();
    }
}
