package org.calx.finance.api;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import org.calx.service.method.Field;

/** Receivables and insurance. */
public interface Covering {

    /** A part of a delivery's payments. */
    record ReceivableTerms(
            @Field(value = "A running delivery of which the caller is the seller.", min = 1)
            long deliveryId,

            @Field(value = "How much of its next payments is sold.", min = 1, max = 1_000_000_000)
            BigDecimal face) {}

    /** Offers a receivable to investors. */
    record OfferReceivable(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field("What is sold.") ReceivableTerms terms,

            @Field(value = "The price; by default the quoted one.", min = 1, max = 1_000_000_000)
            Optional<BigDecimal> price)
            implements Request {}

    /** The model's price, with its inputs. */
    record ReceivableQuote(
            @Field("The rating of the delivery's buyer.") String buyerRating,

            @Field("The provider's expected share of undelivered hours.")
            BigDecimal shortfallShare,

            @Field("The mean time until payment.") int days,
            @Field("The yearly discount rate.") BigDecimal rate,
            @Field("The price.") BigDecimal price) {}

    /** The state of a receivable or policy. The first three are open; the order is relied on. */
    enum DealState {
        /** Its premium is being held. */
        PENDING,
        OFFERED,
        ACTIVE,
        ENDED,
        CANCELLED
    }

    /** A receivable with what it has paid. */
    record ReceivableView(
            @Field("Its number.") long id,
            @Field("Its state.") DealState state,
            @Field("The provider's account.") int seller,
            @Field("The investor's account.") Optional<Integer> investor,
            @Field("What is sold.") ReceivableTerms terms,
            @Field("The model's price when it was offered.") ReceivableQuote quote,
            @Field("The price asked.") BigDecimal price,
            @Field("What the investor has received.") BigDecimal collected,

            @Field("What the provider has received and not passed on.")
            BigDecimal arrears,

            @Field("What the delivery never paid.") BigDecimal writtenOff) {}

    /** Insurance against undelivered hours. */
    record SupplyCover(
            @Field(value = "A running delivery of which the caller is the buyer.", min = 1)
            long deliveryId,

            @Field(value = "The most undelivered GPU-hours that are paid for.", min = 1, max = 1_000_000_000)
            long gpuHours,

            @Field(value = "Paid for each, plus the index's excess over the delivery's price.", min = 0, max = 10_000)
            BigDecimal penalty,

            @Field(value = "The most that is paid for each.", min = 0, max = 10_000)
            BigDecimal cap) {}

    /** A guarantee of the resale price. */
    record ResidualPut(
            @Field(value = "The product whose index is the resale price of one GPU.", min = 1, max = 30)
            String index,

            @Field(value = "The number of GPUs.", min = 1, max = 100_000)
            int gpus,

            @Field(value = "The guaranteed price of one.", min = 1, max = 1_000_000)
            BigDecimal strike,

            @Field("It pays on the first final fixing on or after this day.")
            LocalDate expiry) {}

    /** Exactly one kind of cover. */
    record PolicyTerms(
            @Field("Cover against a delivery's shortfalls.") Optional<SupplyCover> supply,
            @Field("A put on the resale price.") Optional<ResidualPut> put) {}

    /** Offers a premium to insurers. */
    record RequestPolicy(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field("What is covered.") PolicyTerms terms,

            @Field(value = "The premium offered.", min = 0, max = 1_000_000_000)
            BigDecimal premium)
            implements Request {}

    /** The model's price, and what an insurer must deposit. */
    record PolicyQuote(
            @Field("The expected payout, without any loading.")
            BigDecimal premium,

            @Field("The highest possible payout, which the insurer deposits.")
            BigDecimal collateral) {}

    /** A policy with what it has paid. */
    record PolicyView(
            @Field("Its number.") long id,
            @Field("Its state.") DealState state,
            @Field("The insured account.") int holder,
            @Field("The insurer's account.") Optional<Integer> insurer,
            @Field("What is covered.") PolicyTerms terms,

            @Field("The model's price when it was requested.")
            PolicyQuote quote,

            @Field("The premium offered.") BigDecimal premium,
            @Field("Claims paid.") BigDecimal paid) {}
}
