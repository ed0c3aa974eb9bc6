package org.calx.broker.internal.office;

import java.util.Set;
import org.calx.app.config.ConfigFile;

/**
 * The section {@code office} of a broker's configuration.
 *
 * @param twoApprovals whether changes of money and limits need two people, once the broker has had staff
 * @param bankStatements whether the bank must confirm clients' money each day
 */
public record OfficeRules(boolean twoApprovals, boolean bankStatements) {
    /** Reads and checks the section. */
    public static OfficeRules read(ConfigFile file) {
        if (file.has("office")) {
            file.refuseUnknown("office", Set.of("two-approvals", "bank-statements"));
        }
        return new OfficeRules(file.yes("office.two-approvals", false), file.yes("office.bank-statements", false));
    }
}
