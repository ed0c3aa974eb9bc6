package org.calx.core.engine;

/**
 * Who sends a command, which of the sender's commands it is, and when the log took it. One instance is reused by the
 * decoder for every command.
 */
public final class CommandHeader {
    /** The registered sender. */
    public int senderId;

    /** The sender's life: raised at each of its restarts, so that sequences may begin anew. */
    public int epoch;

    /** The sender's own number of the command within the epoch, from 1. */
    public long sequence;

    /** The log's time, nanoseconds since 1970-01-01. */
    public long timestampNs;

    /** What the sender has signed, null if it has not: the command as it stands in the log, opaque here. */
    public byte[] signedBytes;

    /** The signature of {@link #signedBytes}, null if there is none. */
    public byte[] signature;

    /** The log time from which the command is rejected. */
    long validUntilNs = Long.MAX_VALUE;

    /** The token of the API key that must be live, or 0. */
    long keyToken;

    /** The token of the id by which the key's account may repeat the command, or 0. */
    long requestToken;

    /** The digest of the fields of a command with a {@link #requestToken}. */
    long requestDigest;

    /** Sets the fields of a {@code BoundedCommand}, and the digest of the command that follows it. */
    public CommandHeader bounded(long untilNs, long key, long request, long digest) {
        validUntilNs = untilNs;
        keyToken = key;
        requestToken = request;
        requestDigest = digest;
        return this;
    }

    /** Sets all four fields of a command that is not signed. */
    public CommandHeader set(int senderId, int epoch, long sequence, long timestampNs) {
        this.senderId = senderId;
        this.epoch = epoch;
        this.sequence = sequence;
        this.timestampNs = timestampNs;
        bounded(Long.MAX_VALUE, 0, 0, 0);
        // Storing a reference costs the collector's barrier.
        return signedBytes == null && signature == null ? this : signed(null, null);
    }

    /** Sets what the sender has signed, and the signature. */
    public CommandHeader signed(byte[] bytes, byte[] signatureOfBytes) {
        signedBytes = bytes;
        signature = signatureOfBytes;
        return this;
    }
}
