package org.calx.supervision.audit;

import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * A signed tree head in the format of c2sp.org/tlog-checkpoint.
 *
 * @param text what is signed: origin, size, root and any extension lines
 * @param signatures lines that each end in a newline
 */
public record Checkpoint(String text, String origin, long size, byte[] root, List<String> signatures) {
    private static final int MAX_SIGNATURES = 100;

    /** Signs a tree head. The key's name is the origin. */
    public static Checkpoint sign(NoteKey key, long size, byte[] root) {
        String text = key.name() + "\n" + size + "\n" + Base64.getEncoder().encodeToString(root) + "\n";
        return new Checkpoint(text, key.name(), size, root, List.of(key.sign(text, 0)));
    }

    /** Reads a checkpoint without verifying it. @throws IllegalArgumentException if it is malformed */
    public static Checkpoint parse(String note) {
        int gap = note.indexOf("\n\n");
        String[] lines = note.substring(0, Math.max(0, gap)).split("\n");
        if (lines.length < 3 || !lines[1].matches("0|[1-9]\\d{0,17}")) {
            throw new IllegalArgumentException(
                    "a checkpoint needs an origin, a size, a root, an empty line and signatures");
        }
        byte[] root = Base64.getDecoder().decode(lines[2]);
        List<String> signatures = note.substring(gap + 2)
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line + "\n")
                .toList();
        if (root.length != Sha256.BYTES || signatures.size() > MAX_SIGNATURES) {
            throw new IllegalArgumentException("a checkpoint needs a root of 32 bytes and at most 100 signatures");
        }
        return new Checkpoint(note.substring(0, gap + 1), lines[0], Long.parseLong(lines[1]), root, signatures);
    }

    /** Whether it carries a valid signature of this log or witness. */
    public boolean isSignedBy(NoteKey key) {
        return signatures.stream().anyMatch(line -> key.verifies(text, line));
    }

    /** The same with one more signature line. */
    public Checkpoint with(String signature) {
        return new Checkpoint(
                text,
                origin,
                size,
                root,
                Stream.concat(signatures.stream(), Stream.of(signature)).toList());
    }

    /** @throws IllegalArgumentException unless the log and every one of these witnesses have signed it */
    public void requireSignatures(NoteKey log, List<NoteKey> witnesses) {
        if (log.type() != NoteKey.LOG || !origin.equals(log.name())) {
            throw new IllegalArgumentException(
                    "the checkpoint is of log " + origin + ", but the key is not that log's");
        }
        Stream.concat(Stream.of(log), witnesses.stream())
                .filter(key -> !isSignedBy(key))
                .findFirst()
                .ifPresent(key -> {
                    throw new IllegalArgumentException("the checkpoint has no valid signature of " + key.name());
                });
    }

    /** The signed note. */
    @Override
    public String toString() {
        return text + "\n" + String.join("", signatures);
    }
}
