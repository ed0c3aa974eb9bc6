package org.calx.supervision.audit;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The proof that an entry is in the log, in the format of c2sp.org/tlog-proof. Its extra data are the entry. */
public record Receipt(Entry entry, long index, List<byte[]> path, Checkpoint checkpoint) {
    /** The first line of a proof file. */
    public static final String HEADER = "c2sp.org/tlog-proof@v1";

    /** Reads a proof file without verifying it. @throws IllegalArgumentException if it is malformed */
    public static Receipt parse(String file) {
        String[] parts = file.replace("\r\n", "\n").stripLeading().split("\n\n", 2);
        List<String> lines = parts[0].lines().toList();
        if (parts.length < 2
                || lines.size() < 3
                || !lines.get(0).equals(HEADER)
                || !lines.get(1).startsWith("extra ")
                || !lines.get(2).matches("index \\d{1,18}")) {
            throw new IllegalArgumentException(
                    "not a receipt: it must start with the lines " + HEADER + ", extra and index");
        }
        Base64.Decoder base64 = Base64.getDecoder();
        return new Receipt(
                new Entry(base64.decode(lines.get(1).substring(6))),
                Long.parseLong(lines.get(2).substring(6)),
                lines.stream().skip(3).map(base64::decode).toList(),
                Checkpoint.parse(parts[1]));
    }

    /**
     * Verifies it offline.
     *
     * @return the disclosed fields
     * @throws IllegalArgumentException with what is wrong
     */
    public Map<String, String> verify(NoteKey log, List<NoteKey> witnesses) {
        checkpoint.requireSignatures(log, witnesses);
        if (!MerkleProofs.includes(index, checkpoint.size(), entry.leafHash(), path, checkpoint.root())) {
            throw new IllegalArgumentException("the entry is not number " + index + " of the signed log");
        }
        return entry.fields();
    }

    /** A receipt that still verifies, and shows only the fields whose names pass this test. */
    public Receipt disclosing(Predicate<String> names) {
        return new Receipt(entry.disclosing(names), index, path, checkpoint);
    }

    /** The proof file. */
    @Override
    public String toString() {
        return HEADER + "\nextra " + Base64.getEncoder().encodeToString(entry.bytes()) + "\nindex " + index + "\n"
                + lines(path) + "\n" + checkpoint;
    }

    static String lines(List<byte[]> hashes) {
        return hashes.stream()
                .map(hash -> Base64.getEncoder().encodeToString(hash) + "\n")
                .collect(Collectors.joining());
    }
}
