package org.calx.api.client;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.calx.api.codec.BoundedCommandEncoder;
import org.calx.api.codec.MessageHeaderEncoder;
import org.calx.model.ProtocolVersion;

/**
 * Puts a command's {@link Bounds} in front of it. The deadline is the time of the last event that was read, plus what the caller had left
 * at that moment. So no two hosts' clocks are compared, and a lag can only shorten it. Used under the client's lock, except {@link #onRead}.
 */
final class BoundsWriter {
    private static final int COMMAND_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + BoundedCommandEncoder.BLOCK_LENGTH;

    /** Log time runs slower by one part in so many while a new leader's clock is behind. */
    private static final int SLOWER = 16;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final BoundedCommandEncoder encoder = new BoundedCommandEncoder();
    private volatile long logOffsetNs;
    private boolean isEnforced;

    void venueIsAt(int protocolVersion) {
        isEnforced = protocolVersion >= ProtocolVersion.KEPT_PROMISES.number();
    }

    /** Whether the venue checks bounds. */
    boolean isEnforced() {
        return isEnforced;
    }

    /** An event with this log time has just been read. */
    void onRead(long logNs, long nowNs) {
        logOffsetNs = logNs - nowNs;
    }

    /**
     * Offers a command. A late one is offered too, since only the exchange knows whether an earlier copy has arrived.
     *
     * @param bounds null for a command that never expires
     */
    boolean offer(CommandLog log, DirectBuffer command, int length, Bounds bounds, long nowNs) {
        if (bounds == null || !isEnforced) {
            return log.offer(command, 0, length);
        }
        long leftNs = bounds.deadlineNs - nowNs;
        long validUntilNs = leftNs <= 0 ? 0 : nowNs + logOffsetNs + leftNs - leftNs / SLOWER;
        bounds.validUntilNs = Math.min(bounds.validUntilNs, validUntilNs);
        encoder.wrapAndApplyHeader(buffer, 0, header)
                .validUntilNs(validUntilNs)
                .keyToken(bounds.keyToken)
                .requestToken(bounds.requestToken);
        buffer.putBytes(COMMAND_OFFSET, command, 0, length);
        return log.offer(buffer, 0, COMMAND_OFFSET + length);
    }
}
