package org.calx.federation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The periods whose prices a provider has put into a sum, one a line. Two sums over the same days that differ by one provider would show
 * that provider's data, so each day is contributed once.
 */
public record Contributions(Path file) {
    private static final String DAY = "\\d{4}-\\d\\d-\\d\\d";

    /** The file beside a key. */
    public static Contributions of(Path keyFile) {
        return new Contributions(keyFile.resolveSibling(keyFile.getFileName() + ".periods"));
    }

    /** @throws RoundFailure if a day of the plan has been contributed, or if a line is no period */
    public void requireNew(Plan plan) throws IOException {
        for (String line : text().lines().filter(each -> !each.isBlank()).toList()) {
            String[] days = line.strip().split("\\s+");
            if (days.length != 2 || !days[0].matches(DAY) || !days[1].matches(DAY)) {
                throw new RoundFailure(
                        file + " must be UTF-8 text with two dates such as 2026-03-01 2026-03-31 on each line");
            }
            // ISO dates sort as text.
            if (days[0].compareTo(plan.until().toString()) <= 0
                    && days[1].compareTo(plan.from().toString()) >= 0) {
                throw new RoundFailure("the prices from " + days[0] + " to " + days[1] + " are already in a sum ("
                        + file + "); a second sum could reveal a provider's data, so agree on other days");
            }
        }
    }

    /** Users edit the file, so it may have a byte order mark and no last line break. */
    private String text() throws IOException {
        return Files.exists(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\uFEFF", "")
                : "";
    }

    /** Call before the input leaves. @throws RoundFailure also if the file cannot be written */
    public void add(Plan plan) throws IOException {
        requireNew(plan);
        String before = text();
        try {
            Files.writeString(
                    file,
                    (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + plan.from() + " " + plan.until() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND,
                    StandardOpenOption.SYNC);
        } catch (IOException e) {
            throw new RoundFailure("cannot write " + file + ", so no prices were sent", e);
        }
    }
}
