package org.calx.app.index;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.index.input.InputException;
import org.calx.index.input.UserTable;
import org.calx.index.methodology.Methodology;
import org.calx.index.times.HeaderClock;

/** What the commands of the benchmarks have in common: names and files that the user gives. */
final class IndexInputs {
    private IndexInputs() {}

    /** What a command does with its inputs. */
    interface Work<T> {
        T run() throws IOException;
    }

    static Methodology methodology(String name) {
        return Methodology.named(name)
                .orElseThrow(() -> new UserError(
                        ExitCode.USAGE,
                        "there is no methodology '" + name + "'; there are " + String.join(", ", Methodology.names())));
    }

    /**
     * The local time of a file's days.
     *
     * @param name the value of {@code --time-zone}
     * @param isGiven whether the user gave it; a default yields to the zone that the file's header names
     */
    static ZoneId timeZone(String name, boolean isGiven, Path file) throws IOException {
        Optional<HeaderClock> ofHeader = isGiven
                ? Optional.empty()
                : refusing(List.of(file), () -> UserTable.read(file, table -> HeaderClock.of(table.header())));
        try {
            return ofHeader.map(HeaderClock::zone).orElseGet(() -> ZoneId.of(name));
        } catch (DateTimeException e) {
            throw new UserError(ExitCode.USAGE, "--time-zone '" + name + "' is not known", e);
        }
    }

    /** Tells the user what was sorted, left out or bridged. */
    static void tell(String notice) {
        System.err.println("calx: " + notice);
    }

    /** Does the work; an input that cannot be used becomes the user's error. */
    static <T> T refusing(List<Path> inputs, Work<T> work) throws IOException {
        for (Path input : inputs) {
            if (!Files.isRegularFile(input)) {
                throw new UserError(ExitCode.NOT_FOUND, "there is no file " + input);
            }
        }
        try {
            return work.run();
        } catch (InputException e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
