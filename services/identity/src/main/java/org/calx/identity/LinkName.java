package org.calx.identity;

import org.calx.service.store.Transaction;

/** The name in the mail queue of a sign-up's or an invitation's link. */
final class LinkName {
    private static final String PREFIX = "link ";
    private static final String INVITATION_PREFIX = "invitation ";

    private LinkName() {}

    static String of(int accountId, String emailIndex) {
        return PREFIX + accountId + " " + emailIndex;
    }

    /** The name of an operator's invitation, by the keyed digest of its token. */
    static String ofInvitation(String tokenIndex) {
        return INVITATION_PREFIX + tokenIndex;
    }

    /** Whether it names a link that no longer works, such as the invitation of an admin who has left. */
    static boolean hasEnded(Transaction transaction, String name) {
        String[] parts = name.split(" ");
        if (name.startsWith(INVITATION_PREFIX)) {
            return transaction.number("SELECT COUNT(*) FROM person WHERE invitation = ?", parts[1]) == 0;
        }
        return name.startsWith(PREFIX)
                && transaction.number(
                                "SELECT COUNT(*) FROM confirmation WHERE account = ? AND email_index = ?",
                                Integer.parseInt(parts[1]),
                                parts[2])
                        == 0;
    }
}
