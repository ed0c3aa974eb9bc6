package org.calx.supervision.audit.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.Arrays;

/** Collects short messages and hashes them side by side, several times faster than one by one. Not thread-safe. */
public final class Sha256Batch {
    private static final int BLOCK_BYTES = 64;
    private static final byte END_MARK = (byte) 0x80;
    private static final VarHandle WORD_PAIRS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Fewer messages are faster one by one. */
    private static final int MIN_LANES = 24;

    private final MessageDigest digest;
    private final Sha256Lanes lanes = new Sha256Lanes();
    private final int[] messageOfLane = new int[Sha256Lanes.LANES];
    private final int[] offsetOfLane = new int[Sha256Lanes.LANES];

    /** Where each padded message begins in {@link #bytes}, and where the next one will. */
    private int[] starts = {0};

    private int[] targets = {};
    private int count;
    private byte[] bytes = {};

    /** Takes a SHA-256 digest for the messages that are too few for lanes. */
    public Sha256Batch(MessageDigest digest) {
        this.digest = digest;
    }

    /**
     * Adds a message of zeros, for the caller to fill in.
     *
     * @param target where {@link #hashInto} puts its hash
     * @return its offset in {@link #bytes}
     */
    public int add(int length, int target) {
        int start = starts[count];
        int end = start + ((length + Long.BYTES + BLOCK_BYTES) & -BLOCK_BYTES);
        if (count == targets.length) {
            targets = Arrays.copyOf(targets, 2 * count + 1);
            starts = Arrays.copyOf(starts, targets.length + 1);
        }
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * end);
        }
        bytes[start + length] = END_MARK;
        WORD_PAIRS.set(bytes, end - Long.BYTES, (long) length * Byte.SIZE);
        targets[count++] = target;
        starts[count] = end;
        return start;
    }

    /** The array that holds the messages, until the next one is added. */
    public byte[] bytes() {
        return bytes;
    }

    /** Writes each message's hash to its target, and empties the batch. A lane takes the next message as soon as its own has ended. */
    public void hashInto(byte[] out) {
        int next = 0;
        int busy = 0;
        while (next < count || busy >= MIN_LANES) {
            int end = Math.min(Sha256Lanes.LANES, busy + count - next);
            lanes.reset(busy, end);
            for (; busy < end; busy++) {
                messageOfLane[busy] = next;
                offsetOfLane[busy] = starts[next++];
            }
            if (busy >= MIN_LANES) {
                for (int word = 0; word < Sha256Lanes.BLOCK_WORDS; word += 2) {
                    load(word, busy);
                }
                lanes.compress(busy);
                busy = advance(busy, out);
            }
        }
        for (int lane = 0; lane < busy; lane++) {
            int message = messageOfLane[lane];
            long bits = (long) WORD_PAIRS.get(bytes, starts[message + 1] - Long.BYTES);
            digest.update(bytes, starts[message], (int) (bits / Byte.SIZE));
            byte[] hash = digest.digest();
            System.arraycopy(hash, 0, out, targets[message], hash.length);
        }
        Arrays.fill(bytes, 0, starts[count], (byte) 0);
        count = 0;
    }

    private void load(int word, int busy) {
        int[] first = lanes.block[word];
        int[] second = lanes.block[word + 1];
        for (int lane = 0; lane < busy; lane++) {
            long pair = (long) WORD_PAIRS.get(bytes, offsetOfLane[lane] + word * Integer.BYTES);
            first[lane] = (int) (pair >>> Integer.SIZE);
            second[lane] = (int) pair;
        }
    }

    /** Writes the hashes of the messages that have ended, moves the others to the first lanes, and returns how many those are. */
    private int advance(int busy, byte[] out) {
        int left = busy;
        for (int lane = busy - 1; lane >= 0; lane--) {
            int message = messageOfLane[lane];
            offsetOfLane[lane] += BLOCK_BYTES;
            if (offsetOfLane[lane] == starts[message + 1]) {
                for (int word = 0; word < Sha256Lanes.HASH_WORDS; word += 2) {
                    long pair = (long) lanes.hash[word][lane] << Integer.SIZE
                            | Integer.toUnsignedLong(lanes.hash[word + 1][lane]);
                    WORD_PAIRS.set(out, targets[message] + word * Integer.BYTES, pair);
                }
                if (lane < --left) {
                    for (int[] words : lanes.hash) {
                        words[lane] = words[left];
                    }
                    messageOfLane[lane] = messageOfLane[left];
                    offsetOfLane[lane] = offsetOfLane[left];
                }
            }
        }
        return left;
    }
}
