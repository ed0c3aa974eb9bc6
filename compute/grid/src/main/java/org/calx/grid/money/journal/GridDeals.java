package org.calx.grid.money.journal;

import org.calx.grid.state.Account;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.Document;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.service.money.journal.DealId;

/** Names the deals of the compute market. */
public final class GridDeals {
    public static final String LEASE = "lease";
    public static final String BID = "bid";
    public static final String CONTRACT = "contract";
    public static final String BOND = "bond";

    /** For an account's stored files, and its debts whose deal is no longer known. */
    public static final String ACCOUNT = "account";

    private GridDeals() {}

    /**
     * Returns the deal of a lease, an order, a contract, or a provider's bond. A conversion belongs to the contract that it will become.
     *
     * @throws IllegalArgumentException for any other document
     */
    public static DealId of(Document document) {
        return switch (document) {
            case Lease lease -> new DealId(LEASE, lease.id);
            case Order order -> new DealId(BID, order.id);
            case FirmContract contract -> new DealId(CONTRACT, contract.id);
            case Conversion conversion -> new DealId(CONTRACT, conversion.leaseId);
            case Account provider -> new DealId(BOND, provider.accountId);
            default -> throw new IllegalArgumentException(document.getClass().getSimpleName() + " is no deal");
        };
    }

    /** Returns the number that a deal's payments carry at the exchange; 0 for a deal that has its account's number. */
    public static long reference(DealId deal) {
        return BOND.equals(deal.kind()) || ACCOUNT.equals(deal.kind()) ? 0 : deal.number();
    }
}
