package org.calx.fix.session;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Locale;
import org.calx.fix.message.Frames;
import org.calx.fix.message.Tag;
import org.calx.fix.store.MessageLog;

/**
 * The answer to a ResendRequest. The connection's writer streams it from disk at the client's pace, so a long one takes neither
 * memory nor the gateway's loop from other sessions.
 *
 * @param gapFill the SequenceReset with which the engine would skip the whole range
 */
record Resend(MessageLog log, String beginString, String gapFill) implements Output {
    /** What a resend counts as while it is queued, which bounds how many a client can queue. */
    private static final int QUEUED_BYTES = 64 * 1024;

    @Override
    public int sizeBytes() {
        return QUEUED_BYTES;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        int until = Integer.parseInt(Frames.value(gapFill, Tag.NEW_SEQ_NO));
        int[] next = {Math.max(1, Integer.parseInt(Frames.value(gapFill, Tag.MSG_SEQ_NUM)))};
        log.read(next[0], until, (sequence, message) -> {
            skip(next[0], sequence, out);
            write(Frames.body(message), message, out);
            next[0] = sequence + 1;
        });
        skip(next[0], until, out);
    }

    private void skip(int from, int until, OutputStream out) throws IOException {
        if (from < until) {
            String body = "35=4|34=%d|49=%s|52=%s|56=%s|36=%d|123=Y|".replace('|', Frames.SOH);
            write(
                    String.format(
                            Locale.ROOT,
                            body,
                            from,
                            Frames.value(gapFill, Tag.SENDER_COMP_ID),
                            Frames.value(gapFill, Tag.SENDING_TIME),
                            Frames.value(gapFill, Tag.TARGET_COMP_ID),
                            until),
                    gapFill,
                    out);
        }
    }

    /** Writes a body as a possible duplicate with a new SendingTime. */
    private void write(String body, String original, OutputStream out) throws IOException {
        String sent = Frames.value(original, Tag.SENDING_TIME);
        String now = Frames.timestamp(Instant.now());
        int time = body.indexOf(Frames.SOH + "52=") + 1;
        // A clock that was set back must not put OrigSendingTime after SendingTime, which clients reject.
        String times = "43=Y" + Frames.SOH + "52=" + now + Frames.SOH + "122=" + (sent.compareTo(now) < 0 ? sent : now);
        String copy = body.substring(0, time) + times + body.substring(body.indexOf(Frames.SOH, time));
        new Output.Text(Frames.frame(beginString, copy)).writeTo(out);
    }
}
