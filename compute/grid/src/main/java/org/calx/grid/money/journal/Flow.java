package org.calx.grid.money.journal;

import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Lease;

/**
 * Who pays whom, and where their papers show it. The cash may come from a guarantor, and parts of it may go to investors or the venue.
 *
 * @param purpose what is paid for
 * @param payerId the account that is charged
 * @param payeeId the account that is credited
 * @param booking which papers show it
 */
public record Flow(Purpose purpose, int payerId, int payeeId, Booking booking) {
    /** Where a flow appears. The side that is not on the buyer's bill has it in its earnings. */
    public enum Booking {
        /** The payer is the buyer. */
        CHARGE,
        /** The payee is the buyer. */
        CREDIT,
        /** Neither side is the buyer. */
        EARNINGS,
        /** It is on no bill, and in nobody's earnings. */
        NONE,
        /** The payer is the buyer, and the payee is the venue, which has no earnings. */
        VENUE_SALE
    }

    /** Returns a flow from a deal's buyer. */
    public static Flow charge(Purpose purpose, int buyerId, int payeeId) {
        return new Flow(purpose, buyerId, payeeId, Booking.CHARGE);
    }

    /** Returns compensation for one of those who have held a lease's hours: its buyer, or a reseller. */
    public static Flow compensation(int payerId, int holderId, Lease lease) {
        return new Flow(
                Purpose.CREDIT, payerId, holderId, holderId == lease.accountId ? Booking.CREDIT : Booking.EARNINGS);
    }

    /** Returns the flow that refunds this one. */
    public Flow reversed() {
        Booking opposite =
                switch (booking) {
                    case CHARGE -> Booking.CREDIT;
                    case CREDIT -> Booking.CHARGE;
                    default -> booking;
                };
        return new Flow(purpose, payeeId, payerId, opposite);
    }
}
