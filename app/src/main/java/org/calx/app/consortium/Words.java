package org.calx.app.consortium;

import java.util.Base64;
import java.util.Locale;
import org.calx.consortium.Member;
import org.calx.consortium.Motion;
import org.calx.consortium.Recorded;
import org.calx.consortium.TreeHead;

/** What the ledger holds, for people. Roots are in Base64, as in the audit log's checkpoints. */
final class Words {
    private Words() {}

    static String of(Member member) {
        return member.name() + " (" + member.role().name().toLowerCase(Locale.ROOT) + ", key " + member.entryKey()
                + ")";
    }

    static String of(TreeHead head) {
        return "size " + head.size() + ", root "
                + Base64.getEncoder().encodeToString(head.root().bytes());
    }

    static String of(Motion motion) {
        return switch (motion) {
            case Motion.Admit admit ->
                "admit " + of(admit.member()) + " with validator "
                        + admit.member().validatorKey();
            case Motion.Remove remove -> "remove " + remove.member();
            case Motion.Fork fork ->
                "fork the log of " + fork.venue() + " from " + of(fork.abandoned()) + " to " + of(fork.continued());
            case Motion.Discharge discharge -> "discharge lien " + discharge.lien() + " of " + discharge.venue();
            case Motion.Award award ->
                "award to owner " + award.toOwner() + " at " + award.toVenue() + " the GPUs " + award.gpus();
            case Motion.Upgrade upgrade -> "adopt version " + upgrade.rulesVersion() + " of the rules";
        };
    }

    static String of(Recorded.Fork fork) {
        return "Fork in block " + fork.height() + ": " + String.join(", ", fork.voters()) + " voted to "
                + of(fork.motion());
    }
}
