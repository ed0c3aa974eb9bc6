package org.calx.consortium.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.calx.api.internal.file.DurableFiles;

/** The CometBFT program. */
public record Engine(Path program) {
    /** The release that {@link #installed} builds. */
    public static final String VERSION = "0.38.27";

    private static final String PACKAGE = "github.com/cometbft/cometbft/cmd/cometbft@v" + VERSION;
    private static final String SOURCE_HASH = "h1:8HZKn/budpvTemBcSEMSA37yTdGA0O1hCT1v2rJg7CA=";

    /**
     * A program that the user has installed.
     *
     * @throws IOException unless it is a CometBFT 0.38
     */
    public static Engine named(Path program) throws IOException, InterruptedException {
        // Release 0.38.27 calls itself 0.38.26, so only the series is checked.
        if (!output(Map.of(), program.toAbsolutePath().toString(), "version").startsWith("0.38.")) {
            throw new IOException(program + " is not CometBFT 0.38");
        }
        return new Engine(program.toAbsolutePath());
    }

    /**
     * The pinned release in the user's cache, which Go builds if it is missing.
     *
     * @param log learns that a build has begun
     */
    public static Engine installed(Consumer<String> log) throws IOException, InterruptedException {
        String base = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path folder = (base.isEmpty() ? Path.of(home, ".cache") : Path.of(base)).resolve("calx/cometbft-" + VERSION);
        Path program = folder.resolve("cometbft").toAbsolutePath();
        if (!Files.isExecutable(program)) {
            log.accept("building CometBFT " + VERSION + " in " + folder + ", which takes a few minutes once");
            Path draft = Files.createTempDirectory(Files.createDirectories(program.getParent()), "build");
            Path built = draft.resolve("cometbft");
            try {
                output(Map.of("GOBIN", draft.toString()), "go", "install", PACKAGE);
                if (!output(Map.of(), "go", "version", "-m", built.toString()).contains(SOURCE_HASH)) {
                    throw new IOException("the downloaded source is not that of the release");
                }
                DurableFiles.publish(built, program);
            } catch (IOException e) {
                throw new IOException(
                        "cannot build CometBFT; install Go 1.25 or later, or name the program with --engine: "
                                + e.getMessage(),
                        e);
            } finally {
                Files.deleteIfExists(built);
                Files.delete(draft);
            }
        }
        return new Engine(program);
    }

    /**
     * Starts it in a node's folder, with its errors in its output.
     *
     * @param application an ABCI address, or the name of one of the engine's own examples
     */
    public Process start(NodeFolder folder, String application) throws IOException {
        folder.configure(application);
        String home = folder.path().toAbsolutePath().toString();
        ProcessBuilder builder = new ProcessBuilder(program.toString(), "start", "--home", home);
        // These would override the folder and its configuration.
        builder.environment().keySet().removeIf(name -> name.matches("CMT.*|TMHOME|TM_.*"));
        return builder.redirectErrorStream(true).start();
    }

    private static String output(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(List.of(command)).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(command[0] + " failed: " + output.substring(output.lastIndexOf('\n') + 1));
        }
        return output;
    }
}
