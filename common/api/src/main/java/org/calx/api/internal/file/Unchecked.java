package org.calx.api.internal.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.NullMarked;

/** Input and output for callers that cannot handle its failure: an {@link IOException} becomes an {@link UncheckedIOException}. */
@NullMarked
public final class Unchecked {
    /** Input or output without a result. */
    public interface Action {
        /** Does it. */
        void run() throws IOException;
    }

    /** Input or output with a result. */
    public interface Source<T> {
        /** Does it, and returns the result. */
        T get() throws IOException;
    }

    private Unchecked() {}

    /** Runs an action. */
    public static void run(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a source's result. */
    public static <T> T get(Source<T> source) {
        try {
            return source.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
