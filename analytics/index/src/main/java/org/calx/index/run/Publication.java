package org.calx.index.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.calx.api.client.SigningKey;
import org.calx.api.internal.hash.Hashes;
import org.calx.index.methodology.Methodology;
import org.calx.index.print.PrintLog;
import org.calx.index.print.PrintSigner;
import org.calx.index.print.PrintState;

/** Prints the fixings of a computed folder into its signed log. */
public final class Publication {
    private Publication() {}

    /**
     * Appends to the folder's log what the run brings.
     *
     * @param asOf time of the run, which decides what is preliminary and what is final
     */
    public static void publish(List<Path> inputs, Methodology rules, Path folder, Instant asOf, SigningKey key)
            throws IOException {
        publish(inputs, rules, folder, asOf, PrintSigner.of(key), ZoneOffset.UTC);
    }

    /** The same for prints that fall due by a market's clock. */
    public static void publish(
            List<Path> inputs, Methodology rules, Path folder, Instant asOf, PrintSigner key, ZoneId zone)
            throws IOException {
        try (PrintLog log = PrintLog.open(folder, rules.name(), asOf, key, zone);
                BufferedReader fixings = Files.newBufferedReader(folder.resolve("fixings.csv"))) {
            for (Path input : inputs) {
                log.input(sha256(input), input);
            }
            fixings.readLine();
            for (String line = fixings.readLine(); line != null; line = fixings.readLine()) {
                String[] cells = line.split(",", 3);
                log.print((int) LocalDate.parse(cells[0]).toEpochDay(), cells[1], cells[2]);
            }
        }
    }

    /** The first time after another at which a print falls due or becomes final: the next 20:00 UTC. */
    public static Instant nextDue(Instant after) {
        return PrintState.nextHour(after);
    }

    /** Hexadecimal SHA-256 of a file. */
    public static String sha256(Path file) throws IOException {
        return Hashes.sha256Hex(file);
    }
}
