package org.calx.api.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.codec.MessageHeaderEncoder;
import org.calx.api.codec.SignedCommandEncoder;
import org.calx.api.internal.KeyDevices;
import org.calx.api.wire.CommandEncoder;

/** Puts a signature in front of an encoded command. Not thread-safe. */
final class CommandSignature {
    private static final int COMMAND_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + SignedCommandEncoder.BLOCK_LENGTH;

    private final SigningKey key;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[COMMAND_OFFSET + CommandEncoder.BUFFER_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SignedCommandEncoder encoder = new SignedCommandEncoder();

    CommandSignature(SigningKey key, CommandLog log) {
        this.key = key;
        if (key.externalSigner().orElse(null) instanceof KeyDevices.SlowSigner slow) {
            slow.whileWaiting(log::poll);
        }
    }

    /** Writes the signed command at the start of {@link #buffer()}. @return its length in bytes */
    int sign(DirectBuffer command, int length) {
        byte[] bytes = new byte[length];
        command.getBytes(0, bytes);
        encoder.wrapAndApplyHeader(buffer, 0, header).putSignature(key.sign(bytes), 0, SigningKey.SIGNATURE_BYTES);
        buffer.putBytes(COMMAND_OFFSET, bytes);
        return COMMAND_OFFSET + length;
    }

    /** Signs a command, and extends its deadline, if it has one, by any wait for a device or for people. */
    int sign(DirectBuffer command, int length, Bounds bounds, NanoClock clock) {
        if (bounds == null || key.externalSigner().isEmpty()) {
            return sign(command, length);
        }
        long startNs = clock.nanoTime();
        int signedLength = sign(command, length);
        bounds.deadlineNs += clock.nanoTime() - startNs;
        return signedLength;
    }

    DirectBuffer buffer() {
        return buffer;
    }
}
