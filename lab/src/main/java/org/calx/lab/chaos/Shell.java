package org.calx.lab.chaos;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs a program of the operating system. */
final class Shell {
    private Shell() {}

    /** Runs it to its end. @throws IllegalStateException if it is not here, or fails */
    static void run(String... command) {
        output(command);
    }

    /** The same. @return its standard output, without white space around it */
    static String output(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " failed");
            }
            return output.strip();
        } catch (IOException e) {
            throw new IllegalStateException(command[0] + " is not here", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
