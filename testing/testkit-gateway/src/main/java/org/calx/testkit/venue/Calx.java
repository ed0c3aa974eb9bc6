package org.calx.testkit.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.calx.app.InProcess;

/** Runs {@code calx} commands in this JVM, each with its own output. */
public final class Calx {
    static final long TIMEOUT_MINUTES = 3;

    private Calx() {}

    /** How a command ended. */
    public record Result(int exitCode, String out, String err) {}

    /** Runs a command to its end. @param arguments paths and numbers stand for their text */
    public static Result run(Object... arguments) {
        return resultOf(arguments, Calx::execute);
    }

    /**
     * Runs a command as the launcher does, which hands {@code operate --dir} to the running venue. By itself that command would request a
     * state image, which every service must read.
     */
    public static Result launch(Object... arguments) {
        return resultOf(arguments, words -> {
            OptionalInt exitCode = (OptionalInt) call("org.calx.app.operate.internal.OperateClient", "run", words);
            return exitCode.orElseGet(() -> execute(words));
        });
    }

    /** Runs a command that must succeed. @return its standard output */
    public static String output(Object... arguments) {
        return outputOf(run(arguments), arguments);
    }

    static String outputOf(Result result, Object... arguments) {
        assertThat(result.exitCode())
                .as("calx %s: %s", Arrays.toString(arguments), result)
                .isZero();
        return result.out();
    }

    /** Starts a command, such as a server that runs until {@link InProcess#stop}. */
    public static InProcess start(OutputStream out, OutputStream err, Object... arguments) {
        return startProgram(out, err, arguments, Calx::execute);
    }

    private static Result resultOf(Object[] arguments, ToIntFunction<String[]> program) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = startProgram(out, err, arguments, program)
                .exit()
                .copy()
                .orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .join();
        return new Result(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static InProcess startProgram(
            OutputStream out, OutputStream err, Object[] arguments, ToIntFunction<String[]> program) {
        String[] words = Arrays.stream(arguments).map(String::valueOf).toArray(String[]::new);
        return InProcess.start("calx-" + words[0], out, err, () -> program.applyAsInt(words));
    }

    private static int execute(String[] words) {
        return (int) call("org.calx.app.Main", "execute", words);
    }

    /** The module of these classes tests with this one, so this one cannot depend on it. */
    private static Object call(String className, String method, String[] words) {
        try {
            return Class.forName(className).getMethod(method, String[].class).invoke(null, (Object) words);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e.getCause() == null ? e : e.getCause());
        }
    }
}
