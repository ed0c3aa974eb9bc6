package org.calx.grid.money.journal;

import java.util.Locale;

/**
 * The types of entry in the journals of the compute market. Amounts include tax, as prices do, and quantities are unit-seconds.
 *
 * <p>A {@code lease} has the pockets {@code rent}, {@code cover} (its reseller's loss) and {@code cover_1} and so on (earlier resellers').
 * A {@code bid}, which is any order in the lease book, has {@code rent}. A {@code contract} has {@code security} and {@code guarantee},
 * and {@code deposit} while it is a conversion.
 * A {@code bond} has its provider's number and the pocket {@code bond}, from which guaranteed leases pay cover and credits. Cash that is
 * held and paid on at once passes through {@code transit}. For card money, the venue's card account stands in the buyer's place.
 *
 * <p>A sale is divided into legs from one pocket, in this order: {@code sold_rent} to each investor, the seller's part, and
 * {@code commission} and {@code tax} to the venue. A {@code tax} leg to the seller returns tax out of the commission,
 * and an {@code outage} leg pays the venue's debt from {@link #OUTAGE_USAGE} out of it.
 *
 * <p>A party to a contract pays from its security, then from its guarantors, and then by a debt with the purpose {@code titles}, which
 * the finance service collects. It owes the rest.
 */
public enum GridEntryType {
    /** The exchange holds the rent of a lease or of its extension. */
    RENT_HOLD,
    /** The exchange holds a bid's value at its limit, or the loss of an offer of a contract's unpaid hours. */
    ORDER_HOLD,
    /** The exchange holds more for a provider's bond. */
    BOND_HOLD,
    /** The exchange holds a contract's instalment ({@code rent}), and a deposit, a call or a guarantee ({@code bond}). */
    CONTRACT_HOLD,
    /** The entry's deal gets held cash from the bid, contract, lease or offer that it comes from. */
    FUNDING,
    /** Held cash that the deal no longer needs returns to its owner. If a lease has ended early, the period is the time that it gave up. */
    RELEASE,
    /** A lease's delivered time is sold: the buyer pays {@code usage}, and a seller whose hours cost more pays {@code cover}. */
    USAGE,
    /** The provider has lowered paid time. Each payee owes back {@code correction} or {@code cover}, and the quantity is negative. */
    CORRECTION,
    /** A guaranteed lease's bond pays its buyer for lost time. */
    AVAILABILITY_CREDIT,
    /** A provider owes a buyer for sold hours in which it has announced maintenance. */
    MAINTENANCE_CREDIT,
    /** The buyer pays a {@code fee} for released hours, and resellers their {@code cover}. It is a sale without commission. */
    RELEASE_FEE,
    /** The seller owes a release fee back after a dispute. */
    FEE_REFUND,
    /** The provider of a firm lease or a contract pays the holders of undelivered hours. */
    DAMAGES,
    /** The unpaid months of a contract are settled after a default. A debt with the purpose {@code set_off} cancels the payee's. */
    CLOSE_OUT,
    /** A signed replacement corrects the damages of a close-out, or confirms a gain for the defaulter's creditors. */
    CLOSE_OUT_CORRECTION,
    /** A defaulted provider's deposit pays an investor for sold rent that will not come. */
    DEPOSIT_PAYOUT,
    /** A contract at the index pays the difference between its instalment and the month's mean. */
    INDEX_ADJUSTMENT,
    /** A lease's buyer pays for {@code certificates} or {@code carbon_credits}. It is a sale without commission. */
    GREEN_PURCHASE,
    /** A debt of an earlier entry is collected. One that has outlasted a default belongs to the deal {@code account}. */
    DEBT_PAYMENT,
    /** The venue owes a provider the hours that it delivered after a lease's end, because an outage kept that end from its agent. */
    OUTAGE_USAGE,
    /** An account owes the venue {@code usage} for files above its free quota. Its deal is {@code account}, and its quantity GB-seconds. */
    STORAGE;

    /** Returns the type as the journal stores it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
