package org.calx.index.push;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.LocalDate;
import java.util.List;
import org.calx.api.internal.hash.Hashes;
import org.calx.index.internal.evidence.FixingEvidence;
import org.calx.index.methodology.Methodology;
import org.calx.index.run.IndexRun;
import org.calx.index.run.Publication;
import org.calx.support.AtomicFile;

/** Notes what a folder's figures were computed from, so that neither a start nor a print that falls due computes the whole history again. */
final class LastRun {
    private final Path out;
    private final Path note;

    /** @param out the folder of the figures; the note is beside it */
    LastRun(Path out) {
        this.out = out;
        note = out.resolveSibling("last-run.txt");
    }

    /**
     * Computes the figures, unless inputs, rules, this program and the figures are as they were after the last time.
     *
     * @return the last day with an observation
     */
    LocalDate compute(List<Path> inputs, Methodology rules) throws IOException {
        StringBuilder text = new StringBuilder(program());
        for (Path input : inputs) {
            text.append("\n" + Publication.sha256(input) + " " + input);
        }
        String[] noted = Files.exists(note) ? Files.readString(note).split(" ") : new String[0];
        if (Files.exists(out.resolve(FixingEvidence.FILE))
                && noted.length == 2
                && noted[0].equals(digest(text, rules))) {
            return LocalDate.parse(noted[1]);
        }
        Files.deleteIfExists(note);
        LocalDate lastDay = IndexRun.compute(inputs, rules, out).lastDay();
        AtomicFile.write(note, digest(text, rules) + " " + lastDay, AtomicFile.Sync.CONTENT);
        return lastDay;
    }

    /** Changes whenever the figures are computed from something else; empty after a run that has failed. */
    String version() throws IOException {
        return Files.exists(note) ? Files.readString(note) : "";
    }

    private String digest(CharSequence sources, Methodology rules) throws IOException {
        Path fixings = out.resolve("fixings.csv");
        return Hashes.sha256Hex(
                sources + "\n" + rules + "\n" + (Files.exists(fixings) ? Publication.sha256(fixings) : ""));
    }

    /** Changes with each build that is installed. */
    private static String program() {
        CodeSource source = LastRun.class.getProtectionDomain().getCodeSource();
        return source == null
                ? ""
                : source.getLocation() + " " + new File(source.getLocation().getPath()).lastModified();
    }
}
