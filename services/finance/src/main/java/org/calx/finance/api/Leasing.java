package org.calx.finance.api;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import org.calx.finance.api.Covering.DealState;
import org.calx.finance.api.Covering.ReceivableQuote;
import org.calx.model.Side;
import org.calx.service.method.Field;

/** Receivables, pledges and swaps that rest on the leases of the compute market. */
public interface Leasing {
    /** A provider's lease, as `private/grid.get_lease_statement` returns it. */
    record SignedLease(
            @Field(value = "The statement, at most two minutes old.", min = 2, max = 1_000)
            String statement,

            @Field(value = "The compute market's signature.", min = 1, max = 200)
            String signature) {}

    /** A part of a lease's rent. */
    record LeaseReceivableTerms(
            @Field("The lease.") SignedLease lease,

            @Field(value = "How much of its next rent is sold.", min = 1, max = 1_000_000_000)
            BigDecimal face) {}

    /** Offers a lease's rent to investors. */
    record OfferLeaseReceivable(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field("What is sold.") LeaseReceivableTerms terms,

            @Field(value = "The price; by default the quoted one.", min = 1, max = 1_000_000_000)
            Optional<BigDecimal> price)
            implements Request {}

    /** A lease, together with the parts that its buyer has resold. */
    record ContractView(
            @Field("The number of the first lease.") long leaseId,
            @Field("Its GPU model.") String model,
            @Field("Whether its machines are simulated.") boolean simulated,

            @Field(value = "When its last part ends.", unit = "s")
            long endS,

            @Field("The rent that it has earned.") BigDecimal earned,

            @Field("The most that it can still pay the provider.")
            BigDecimal unpaid) {}

    /** A sale of rent, with what it has paid. */
    record LeaseReceivableView(
            @Field("Its number.") long id,
            @Field("Its state.") DealState state,
            @Field("The provider's account.") int seller,
            @Field("The investor's account.") Optional<Integer> investor,
            @Field("The lease.") ContractView lease,
            @Field("How much of its rent is sold.") BigDecimal face,
            @Field("The model's price when it was offered.") ReceivableQuote quote,
            @Field("The price asked.") BigDecimal price,
            @Field("What the investor has received.") BigDecimal collected,

            @Field("What the lease has earned and the provider has not passed on.")
            BigDecimal arrears,

            @Field("What the lease never earned.") BigDecimal writtenOff) {}

    /** Adds a lease to a loan's collateral. */
    record PledgeLease(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "The loan.", min = 1) long id,
            @Field("The lease.") SignedLease lease)
            implements Request {}

    /** A fixed price against the mean index, on the hours that the holder's leases are billed. */
    record SwapTerms(
            @Field(value = "The GPU model of the leases, whose product gives the index.", min = 1, max = 30)
            String model,

            @Field("`buy` counts the hours that the holder rents and gains if the index rises; `sell` is the reverse.")
            Side side,

            @Field("The first UTC day.") LocalDate firstDay,
            @Field("The last UTC day.") LocalDate lastDay,

            @Field(value = "The fixed price of a GPU-hour.", min = 0, max = 10_000)
            BigDecimal price,

            @Field(value = "Fewer metered hours count as this many.", min = 0, max = 1_000_000_000)
            long minGpuHours,

            @Field(value = "More metered hours count as this many.", min = 1, max = 1_000_000_000)
            long maxGpuHours,

            @Field(value = "The most that either party pays for a GPU-hour.", min = 0, max = 10_000)
            BigDecimal cap) {}

    /** Offers a swap to other accounts. */
    record RequestSwap(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field("What is swapped.") SwapTerms terms)
            implements Request {}

    /** A swap with its result. */
    record SwapView(
            @Field("Its number.") long id,
            @Field("Its state.") DealState state,
            @Field("The account whose hours count.") int holder,
            @Field("The other party's account.") Optional<Integer> counterparty,
            @Field("What is swapped.") SwapTerms terms,
            @Field("What each party deposits.") BigDecimal collateral,

            @Field("The metered GPU-hours, once all are billed.")
            Optional<BigDecimal> gpuHours,

            @Field("The mean of the final fixings, once it is settled.")
            Optional<BigDecimal> index,

            @Field("What the holder has received; negative if it has paid.")
            BigDecimal paid) {}
}
