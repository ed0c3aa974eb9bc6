package org.calx.app.records;

import java.util.Set;
import org.calx.view.internal.HeldMoney.Leg;
import org.jspecify.annotations.NullMarked;

/** Chooses which of a leg's words in the journal names it on a statement: its purpose, its pocket or its entry's type. */
@NullMarked
final class LegWords {
    /** Cash only passes through these, so they say nothing about it. */
    private static final Set<String> PASSING_POCKETS = Set.of("incoming", "transit");

    /** The payer of a sale pays one price, however it is shared. */
    private static final Set<String> SALES = Set.of("usage", "release_fee", "green_purchase");

    private static final Set<String> SHARES = Set.of("commission", "tax", "sold_rent", "outage");

    private LegWords() {}

    /** Returns the word for the account whose held cash moves. */
    static String forPayer(Leg leg) {
        if (!SHARES.contains(leg.purpose())) {
            return forPayee(leg);
        }
        return SALES.contains(leg.type()) && leg.pocket().startsWith("cover") ? "cover" : leg.type();
    }

    /** Returns the word for the account whose free cash changes. */
    static String forPayee(Leg leg) {
        return switch (leg.purpose()) {
            case "bond", "return" -> PASSING_POCKETS.contains(leg.pocket()) ? leg.purpose() : leg.pocket();
            case "credit", "correction" -> leg.type();
            case "fee" -> SALES.contains(leg.type()) ? leg.type() : leg.purpose();
            // A fund pays redemptions and the gains of orders' trades as one debt.
            case "redemption" -> "fund_payout";
            case "outage" -> "outage_usage";
            case "tax" -> "included VAT";
            default -> leg.purpose();
        };
    }
}
