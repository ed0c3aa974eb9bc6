package org.calx.index.print;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reads a log of prints, checks the chain and every signature, and that a signature stands for every line, and gives what stands. */
public final class PrintLogReader {
    /** An input that the last run read. */
    public record Input(String sha256, Path path) {}

    /** Enough for over ten years of daily prints, in about 6 MB. */
    private static final int MAX_VERIFIED_LINES = 16_384;

    /** The key, hash and signature of lines that this process has verified, since a venue reads its whole log after each print. */
    private static final Set<String> VERIFIED_LINES = ConcurrentHashMap.newKeySet();

    private final List<String> faults = new ArrayList<>();
    private final List<Input> inputs = new ArrayList<>();
    private final Map<String, String> standing = new HashMap<>();
    private final Map<String, String> differences = new HashMap<>();
    private final Set<String> open = new HashSet<>();
    private Instant asOf = Instant.MIN;
    private ZoneId zone = ZoneOffset.UTC;
    private String methodology = "";
    private String publicKey = "";
    private PrintScheme scheme = PrintScheme.ED25519;
    private long lines;
    private long openLines;

    private PrintLogReader() {}

    /** Reads a log up to its first broken link. */
    public static PrintLogReader read(Path file) throws IOException {
        PrintLogReader reader = new PrintLogReader();
        String hash = PrintLine.FIRST_HASH;
        try (BufferedReader text = Files.newBufferedReader(file)) {
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                PrintLine one = PrintLine.parse(line);
                reader.lines++;
                reader.scheme = one == null ? reader.scheme : reader.scheme.next(one.body());
                if (one == null
                        || one.sequence() != reader.lines
                        || !one.hash().equals(PrintLine.hash(reader.scheme, hash, one.sequence(), one.body()))) {
                    reader.faults.add("line " + reader.lines + ": the chain is broken");
                    return reader;
                }
                hash = one.hash();
                reader.accept(one);
            }
        }
        reader.endOfRun(reader.lines);
        return reader;
    }

    /** The last line of a run is signed, or nobody stands for the lines since the last signature. */
    private void endOfRun(long line) {
        if (openLines > 0) {
            faults.add("line " + line + ": the last of a run, and not signed");
        }
        openLines = 0;
    }

    private void accept(PrintLine line) {
        String[] cells = line.body().split(",", 5);
        switch (cells[0]) {
            case "run" -> {
                endOfRun(line.sequence() - 1);
                methodology = cells[1];
                asOf = time(line, cells[2]);
                publicKey = cells[3];
                zone = cells.length > 4 ? zone(line, cells[4]) : ZoneOffset.UTC;
                inputs.clear();
                differences.clear();
            }
            case "input" -> inputs.add(new Input(cells[1], Path.of(line.body().split(",", 3)[2])));
            case "difference" -> differences.put(cells[2] + "," + cells[3], cells[4]);
            default -> {
                String name = cells[2] + "," + cells[3];
                standing.put(name, cells[4]);
                if (PrintState.FINAL.name().equalsIgnoreCase(cells[0])) {
                    open.remove(name);
                } else {
                    open.add(name);
                }
            }
        }
        if (line.signature().isEmpty()) {
            openLines++;
            return;
        }
        openLines = 0;
        if (!isSigned(line)) {
            faults.add("line " + line.sequence() + ": the signature is not of key " + publicKey);
        }
    }

    private boolean isSigned(PrintLine line) {
        String signedHash = publicKey + "," + line.hash() + "," + line.signature();
        if (VERIFIED_LINES.contains(signedHash)) {
            return true;
        }
        boolean isValid = scheme.isSigned(line, publicKey);
        if (isValid && VERIFIED_LINES.size() < MAX_VERIFIED_LINES) {
            VERIFIED_LINES.add(signedHash);
        }
        return isValid;
    }

    /** What is wrong with chain and signatures; empty if nothing is. */
    public List<String> faults() {
        return faults;
    }

    /** Lines read. */
    public long lines() {
        return lines;
    }

    /** Inputs of the last run. */
    public List<Input> inputs() {
        return inputs;
    }

    private ZoneId zone(PrintLine line, String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException _) {
            faults.add("line " + line.sequence() + ": '" + text + "' is not a time zone");
            return ZoneOffset.UTC;
        }
    }

    private Instant time(PrintLine line, String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException _) {
            faults.add("line " + line.sequence() + ": '" + text + "' is not a time");
            return Instant.MIN;
        }
    }

    /** Whether the last run should have printed a day's fixings. */
    public boolean isDue(LocalDate day) {
        return !asOf.equals(Instant.MIN) && PrintState.at(day, asOf, zone).isPresent();
    }

    /** Methodology of the log. */
    public String methodology() {
        return methodology;
    }

    /** Key of the last run, hexadecimal; an SM2 key begins with {@code sm2:}. */
    public String publicKey() {
        return publicKey;
    }

    /** The last print of each {@code date,index}: value, contributors, low, high, status. */
    public Map<String, String> standing() {
        return standing;
    }

    /** Whether the last print of a {@code date,index} is not final. */
    public boolean isOpen(String name) {
        return open.contains(name);
    }

    /** What the last run found beside final prints. */
    public Map<String, String> differences() {
        return differences;
    }
}
