package org.calx.maker.fix;

import java.util.List;
import java.util.stream.Collectors;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.Tag;
import org.calx.maker.Notices;

/** Puts every kind of reject message into a log line, with the venue's own codes and text. */
final class Rejects {
    private static final List<Tag> CODES = List.of(
            Tag.ORD_REJ_REASON,
            Tag.CXL_REJ_REASON,
            Tag.MASS_CANCEL_REJECT_REASON,
            Tag.MD_REQ_REJ_REASON,
            Tag.QUOTE_REJECT_REASON,
            Tag.SECURITY_REQUEST_RESULT,
            Tag.POS_REQ_RESULT,
            Tag.BUSINESS_REJECT_REASON,
            Tag.SESSION_REJECT_REASON,
            Tag.REF_TAG_ID);

    private Rejects() {}

    /** Logs a reject. @param subject what was rejected */
    static void report(Notices notices, String subject, Fields reject) {
        String cause = reject.text(Tag.MSG_TYPE)
                + reject.text(Tag.REF_MSG_TYPE)
                + codes(reject)
                + reject.text(Tag.TEXT).replaceAll("[0-9]", "");
        notices.add(cause, subject + " rejected: " + reason(reject));
    }

    /** Returns the venue's text and codes. */
    static String reason(Fields reject) {
        String text = reject.text(Tag.TEXT);
        String codes = codes(reject);
        if (codes.isEmpty()) {
            return text.isEmpty() ? "no reason given" : text;
        }
        return text.isEmpty() ? codes : text + ", " + codes;
    }

    private static String codes(Fields reject) {
        return CODES.stream()
                .filter(reject::has)
                .map(tag -> tag + " " + reject.text(tag))
                .collect(Collectors.joining(", "));
    }
}
