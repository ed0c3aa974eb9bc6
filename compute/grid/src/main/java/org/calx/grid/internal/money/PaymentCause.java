package org.calx.grid.internal.money;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import org.calx.grid.state.Amounts;
import org.calx.service.account.PaymentPurpose;

/**
 * What a payment is for.
 *
 * @param subject {@code lease} or {@code bid}; empty for a bond
 * @param subjectId its number, which is the payment's reference at the exchange
 * @param fromS the start of the time that is paid for, in seconds since 1970
 * @param toS the end of that time; 0 if the payment is not for time
 * @param unitS the GPU-seconds or core-seconds billed for that time
 */
public record PaymentCause(Purpose purpose, String subject, long subjectId, long fromS, long toS, long unitS) {
    public static final PaymentCause BOND = new PaymentCause(Purpose.BOND, "", 0, 0, 0, 0);

    /** Stored and shown in lower case. */
    public enum Purpose {
        /** The price, held in advance or returned. */
        RENT,
        USAGE,
        CORRECTION,
        /** Compensation for lost time. */
        CREDIT,
        FEE,
        /** What a seller adds when the hours cost more than their buyer pays. */
        COVER,
        BOND,
        CERTIFICATES,
        CARBON_CREDITS,
        /** The venue's share of a payment for usage. */
        COMMISSION,
        /** The VAT that a venue as principal keeps back from a payment to a provider. */
        TAX
    }

    /** A payment for a lease. */
    public static PaymentCause ofLease(long leaseId, Purpose purpose) {
        return new PaymentCause(purpose, "lease", leaseId, 0, 0, 0);
    }

    /** A payment under a firm contract. */
    public static PaymentCause ofContract(long contractId, Purpose purpose) {
        return new PaymentCause(purpose, "contract", contractId, 0, 0, 0);
    }

    /** A hold or a release for a bid in the lease book. */
    public static PaymentCause ofBid(long orderId) {
        return new PaymentCause(Purpose.RENT, "bid", orderId, 0, 0, 0);
    }

    /** The same with the time that is paid for. */
    public PaymentCause during(long startS, long endS, long billedUnitS) {
        return new PaymentCause(purpose, subject, subjectId, startS, endS, billedUnitS);
    }

    /** As it is stored with the payment. */
    public PaymentPurpose describe() {
        Optional<String> named = Optional.of(subject).filter(name -> !name.isEmpty());
        Optional<Long> endS = Optional.of(toS).filter(timeS -> timeS != 0);
        return new PaymentPurpose(
                Optional.of(purpose.name().toLowerCase(Locale.ROOT)),
                named,
                named.map(_ -> subjectId),
                endS.map(_ -> fromS),
                endS,
                Optional.of(hours(unitS)).filter(hours -> hours.signum() != 0));
    }

    /** GPU-seconds or core-seconds as hours, with four decimals. */
    public static BigDecimal hours(long unitS) {
        return BigDecimal.valueOf(unitS).divide(BigDecimal.valueOf(Amounts.HOUR_S), 4, RoundingMode.HALF_EVEN);
    }
}
