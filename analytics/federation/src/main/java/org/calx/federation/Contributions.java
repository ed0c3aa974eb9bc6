package org.calx.federation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The periods whose prices a provider has put into a sum, one a line. Two sums over the same days that differ by one provider would show
 * that provider's data, so each day is contributed once.
 */
public record Contributions(Path file) {

    /** The file beside a key. */
    public static Contributions of(Path keyFile) {
        return new Contributions(keyFile.resolveSibling(keyFile.getFileName() + ".periods"));
    }

    /** @throws RoundFailure if a day of the plan has been contributed */
    public void requireNew(Plan plan) throws IOException {
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] days = line.strip().split(" ");
            // ISO dates sort as text.
            if (days.length == 2
                    && days[0].compareTo(plan.until().toString()) <= 0
                    && days[1].compareTo(plan.from().toString()) >= 0) {
                throw new RoundFailure("the prices from " + days[0] + " to " + days[1] + " are already in a sum ("
                        + file + "); a second sum could reveal a provider's data, so agree on other days");
            }
        }
    }

    /** Call before the input leaves. */
    public void add(Plan plan) throws IOException {
        requireNew(plan);
        Files.writeString(
                file,
                plan.from() + " " + plan.until() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                StandardOpenOption.SYNC);
    }
}
