package org.calx.bench.steps;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs code of the calling thread one instruction at a time, a few microseconds each. Needs Linux on x86-64 and a C compiler. */
public final class SingleSteps {
    private static final int MAX_STEPS = 16_000_000;

    private final LongBuffer trace = ByteBuffer.allocateDirect(MAX_STEPS * 2 * Long.BYTES)
            .order(ByteOrder.nativeOrder())
            .asLongBuffer();

    /** Compiles and loads the native half. Methods that the JIT compiled before this are attributed less exactly. */
    @SuppressWarnings("restricted")
    public SingleSteps() throws IOException, InterruptedException {
        if (!System.getProperty("os.name").equals("Linux")
                || !System.getProperty("os.arch").equals("amd64")) {
            throw new IllegalStateException("counting instructions needs Linux on x86-64");
        }
        Path library = Files.createTempFile("steps", ".so");
        String include = "-I" + Path.of(System.getProperty("java.home"), "include");
        try (InputStream source = SingleSteps.class.getResourceAsStream("steps.c")) {
            Process compiler = new ProcessBuilder(
                            "cc", "-O2", "-shared", "-fPIC", include, include + "/linux", "-xc", "-o" + library, "-")
                    .redirectErrorStream(true)
                    .start();
            source.transferTo(compiler.getOutputStream());
            compiler.getOutputStream().close();
            String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (compiler.waitFor() != 0) {
                throw new IllegalStateException("cc cannot compile steps.c: " + output);
            }
            System.load(library.toString());
        } finally {
            Files.deleteIfExists(library);
        }
    }

    /** Runs the work. @return the instructions executed in each stack of methods, as {@link StepStacks#count} gives them */
    public Map<String, Long> count(Runnable work) throws IOException {
        // The first call links the method, which must not be counted.
        stop();
        start(trace.clear());
        work.run();
        if (trace.limit(stop()).limit() == trace.capacity()) {
            throw new IllegalArgumentException("more than " + MAX_STEPS + " instructions; count fewer commands");
        }
        Path codeMap = Files.createTempFile("code", ".txt");
        try {
            writeCodeMap(codeMap.toString());
            return new StepStacks(Files.readAllLines(codeMap)).count(trace);
        } finally {
            Files.delete(codeMap);
        }
    }

    private static native void start(LongBuffer trace);

    /** @return how many longs the trace has */
    private static native int stop();

    private static native void writeCodeMap(String file);
}
