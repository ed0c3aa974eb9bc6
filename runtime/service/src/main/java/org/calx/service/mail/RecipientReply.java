package org.calx.service.mail;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a relay's rejection of {@code RCPT TO} is about. Relays also reject the sender and the venue at that step, with the same basic
 * codes, so an unclear reply needs a second look.
 */
enum RecipientReply {
    /** The mailbox does not exist. */
    UNKNOWN,
    /** The mailbox takes nothing for now, and others may. */
    DEFERRED,
    /** The relay may not serve the venue. */
    RELAY;

    private static final Pattern STATUS = Pattern.compile("^\\d{3}[ -][45]\\.(\\d{1,3}\\.\\d{1,3})\\b");
    /** RFC 3463 and 7505: a bad, ambiguous, moved or disabled mailbox, or a domain without mail. */
    private static final Pattern BAD_MAILBOX = Pattern.compile("1\\.([1-46]|10)|2\\.1");

    private static final String FULL_MAILBOX = "2.2";
    /** For relays without enhanced codes, such as Exim. */
    private static final Pattern UNKNOWN_WORDS = Pattern.compile("unroute?able address|no such (user|mailbox|recipient)"
            + "|unknown (user|mailbox|recipient)|(user|mailbox|recipient|address) (unknown|not found)");

    private static final Pattern NO_RELAYING = Pattern.compile(
            "^530|relay(ing)? (access |is )?(denied|not |prohibited)|(to|not|cannot) relay|not authenticated|authentication (is )?required");
    private static final Pattern BAD_ADDRESS = Pattern.compile(
            "(?i)^\\d{3}[ -][45]\\.1\\.[1-3]\\b|(illegal|invalid) (address|domain|recipient)|no valid recipient");

    /** Whether a rejection says in so many words that the relay takes no mail for others from the venue. */
    static boolean deniesRelaying(String reply, String recipient) {
        return NO_RELAYING.matcher(without(reply, recipient)).find();
    }

    /** Whether the rejection of a whole message is about its address. Some relays, such as Amazon SES, check that only then. */
    static boolean blamesAddress(String reply) {
        return BAD_ADDRESS.matcher(reply).find();
    }

    private static String without(String reply, String recipient) {
        return reply.toLowerCase(Locale.ROOT).replace(recipient.toLowerCase(Locale.ROOT), "");
    }

    /**
     * Classifies a rejection.
     *
     * @param reply all its lines, with their codes
     * @param recipient is left out of the reply, so that an address cannot choose the result
     */
    static RecipientReply of(String reply, String recipient) {
        String text = without(reply, recipient);
        RecipientReply aboutMailbox = text.startsWith("5") ? UNKNOWN : DEFERRED;
        Matcher status = STATUS.matcher(text);
        if (text.contains("sender")) {
            return RELAY;
        } else if (!status.find()) {
            return UNKNOWN_WORDS.matcher(text).find() && !text.contains("relay") ? aboutMailbox : RELAY;
        } else if (BAD_MAILBOX.matcher(status.group(1)).matches()) {
            return aboutMailbox;
        }
        return FULL_MAILBOX.equals(status.group(1)) ? DEFERRED : RELAY;
    }
}
