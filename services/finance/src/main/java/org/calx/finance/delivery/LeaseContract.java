package org.calx.finance.delivery;

import org.calx.finance.api.Leasing.ContractView;
import org.calx.finance.state.Document;
import org.calx.finance.state.Money;

/** What the compute market has said about a financed lease, under the lease's number. Its account is the provider. */
public final class LeaseContract extends Document {
    public Facts facts;

    /** The last loan to which it was pledged; 0 for none. */
    public long loanId;

    /** What it had earned when that loan last looked. */
    public long sweptMicros;

    /** What the provider's deposit pays after its default; null until that is decided. */
    public Payout payout;

    /** @param investorId 0 if there is none */
    public record Payout(int investorId, long micros) {}

    /**
     * The compute market's statement.
     *
     * @param issuedS real time
     * @param startS the start of the time that is not paid yet
     * @param settled whether it will earn nothing more
     */
    public record Facts(
            long lease,
            int account,
            long issuedS,
            String model,
            boolean simulated,
            long startS,
            long endS,
            long earnedMicros,
            long unpaidMicros,
            boolean settled) {}

    @Override
    public boolean isOpen() {
        return !facts.settled;
    }

    /** What investors and lenders see. It does not name the buyer. */
    public ContractView view() {
        return new ContractView(
                id,
                facts.model,
                facts.simulated,
                facts.endS,
                Money.decimal(facts.earnedMicros),
                Money.decimal(facts.unpaidMicros));
    }
}
