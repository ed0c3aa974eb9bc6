package org.calx.index.internal.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.api.internal.file.StrictFiles;
import org.calx.support.AtomicFile;

/** Numbers parties in the order of their first rental, so that published inputs can be compared across days and still name no account. */
final class PartyNumbers {
    private PartyNumbers() {}

    /** @param file lists the parties in that order, and stays private */
    static List<RentalRow> replaceNames(List<RentalRow> rentals, Path file) throws IOException {
        List<String> known = StrictFiles.exists(file) ? Files.readAllLines(file) : List.of();
        Map<String, String> aliases = new LinkedHashMap<>();
        Stream.concat(known.stream(), rentals.stream().flatMap(row -> Stream.of(row.buyer(), row.provider())))
                .forEach(name -> aliases.putIfAbsent(name, "party-" + (aliases.size() + 1)));
        if (aliases.size() > known.size()) {
            AtomicFile.write(file, String.join("\n", aliases.keySet()) + "\n", AtomicFile.Sync.FULL);
        }
        return rentals.stream()
                .map(row -> row.withParties(aliases.get(row.buyer()), aliases.get(row.provider())))
                .toList();
    }
}
