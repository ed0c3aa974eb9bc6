package org.calx.broker.internal.orders;

import java.util.regex.Pattern;

/** Why a child order was rejected. A port derives it from its venue's error code. */
public enum RejectCause {
    /** The market is halted, closed or overloaded, or the port could not send the order. */
    UNAVAILABLE,
    /** The market's present phase does not allow this type of order. */
    WRONG_PHASE,
    /** The account lacks margin or cash. */
    NO_FUNDS,
    /** The client has used its share of the account's cancels. */
    CLIENT_SHARE,
    OTHER;

    private static final Pattern UNAVAILABLE_WORDS = Pattern.compile(
            "(?i)halt|closed|suspend|not.open|not.trading|wrong.phase|settlement.in.progress|locked|maintenance|unavailable|overload"
                    + "|queue.full|too.many.requests|rate.?limit|order.rate|not.executed|no.reference.price|no.risk.array|^not sent");

    /** Whether the text of a rejection without a code has this cause. Released journals have no codes, so these words are fixed. */
    public boolean isNamedIn(String text) {
        return switch (this) {
            case UNAVAILABLE -> UNAVAILABLE_WORDS.matcher(text).find();
            case NO_FUNDS -> text.contains("not_enough_funds");
            case CLIENT_SHARE -> text.startsWith("your share of the day's cancels");
            case WRONG_PHASE, OTHER -> false;
        };
    }
}
