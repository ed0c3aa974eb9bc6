package org.calx.gateway.internal.binary;

import java.nio.ByteBuffer;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.MassQuote;
import org.calx.sdk.binary.MassQuoteEntry;
import org.calx.sdk.binary.MessageReader;

/** The fields that a later schema has added to a request. If they are zero they state nothing; to skip others would change its meaning. */
final class UnknownFields {
    private static final int GROUP_HEADER_LENGTH = 2 * Character.BYTES;

    private final MassQuote quotes = new MassQuote();
    private final MassQuoteEntry entry = new MassQuoteEntry();

    /** Whether a request of a known template has one that is not zero. */
    boolean areStated(ByteBuffer in, int frame) {
        int template = Frames.templateId(in, frame);
        int knownEnd = frame + Frames.HEADER_LENGTH + MessageReader.blockLength(template);
        int end = frame + Frames.length(in, frame);
        if (template != MassQuote.TEMPLATE_ID) {
            return !isZero(in, knownEnd, end);
        }
        int count = entry.count(quotes.wrap(in, frame));
        if (count < 0) {
            // The encoder rejects it as malformed.
            return false;
        }
        int group = frame + Frames.HEADER_LENGTH + Frames.blockLength(in, frame);
        int entryLength = in.getChar(group);
        int at = group + GROUP_HEADER_LENGTH;
        boolean areZero = isZero(in, knownEnd, group);
        for (int i = 0; i < count; i++) {
            areZero &= isZero(in, at + MassQuoteEntry.BLOCK_LENGTH, at + entryLength);
            at += entryLength;
        }
        return !areZero || !isZero(in, at, end);
    }

    private static boolean isZero(ByteBuffer in, int from, int to) {
        for (int at = from; at < to; at++) {
            if (in.get(at) != 0) {
                return false;
            }
        }
        return true;
    }
}
