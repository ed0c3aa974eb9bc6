package org.calx.index.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.api.internal.file.StrictFiles;
import org.calx.support.AtomicFile;

/**
 * The file in which a venue's index says how much of each benchmark rests on trades and firm offers, for the service that warns hedgers.
 *
 * @param indexFolder the folder of the running index
 */
public record FirmShares(Path indexFolder) {
    /** The share of a benchmark that another administrator fixes. */
    public static final double OUTSIDE = -1;

    private static final String FILE = "firm-shares.csv";

    /** Stores shares from 0 to 1 by benchmark, unless the file has them. */
    public void write(Map<String, Double> shares) throws IOException {
        if (!shares.equals(read())) {
            StringBuilder text = new StringBuilder("index,share\n");
            new TreeMap<>(shares).forEach((index, share) -> text.append(index + "," + share + "\n"));
            AtomicFile.write(indexFolder.resolve(FILE), text.toString(), AtomicFile.Sync.CONTENT);
        }
    }

    /** The shares by benchmark; none before the index has run. */
    public Map<String, Double> read() throws IOException {
        Path file = indexFolder.resolve(FILE);
        return StrictFiles.exists(file)
                ? Files.readAllLines(file).stream()
                        .skip(1)
                        .map(line -> line.split(","))
                        .collect(Collectors.toMap(cells -> cells[0], cells -> Double.valueOf(cells[1])))
                : Map.of();
    }
}
