package org.calx.service;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.model.Currency;
import org.calx.service.method.ApiException;

/**
 * The value-added tax that a venue's prices and fees include. It moves no money: it divides what was paid into a net amount and the tax.
 *
 * @param zone the clock of the tax month
 */
public record Vat(BigDecimal rate, ZoneId zone, Invoice.Party seller) {
    /** A service's key that holds it. */
    public static final String KEY = "vat";

    private static final Set<String> KEYS =
            Set.of("rate", "time-zone", "seller", "role", "country", "changes", "countries");
    private static final Set<String> SELLER_KEYS = Set.of("name", "tax-id", "address", "phone", "bank", "bank-account");
    private static final int RATE_DIGITS = 4;
    private static final int MAX_RATE_BPS = 5_000;
    private static final int MICRO_DIGITS = 6;
    private static final int CENT_DIGITS = 2;

    /**
     * What an account was charged for one kind of service in a month.
     *
     * @param micros with the tax; below zero for what it got back
     */
    public record Charged(String item, Optional<BigDecimal> quantity, Optional<String> unit, long micros) {}

    /** Empty if the service's file has no such section. @throws org.calx.app.UserError naming the key that is wrong */
    public static Optional<Vat> read(ConfigFile file) {
        if (!file.has(KEY)) {
            return Optional.empty();
        }
        file.refuseUnknown(KEY, KEYS);
        file.refuseUnknown(KEY + ".seller", SELLER_KEYS);
        ZoneId zone;
        try {
            zone = ZoneId.of(file.text(KEY + ".time-zone", "UTC"));
        } catch (DateTimeException _) {
            throw file.wrong(KEY + ".time-zone", "must be a time zone such as Europe/Paris");
        }
        return Optional.of(new Vat(
                BigDecimal.valueOf(file.decimal(KEY + ".rate", RATE_DIGITS, 0, MAX_RATE_BPS), RATE_DIGITS)
                        .stripTrailingZeros(),
                zone,
                new Invoice.Party(
                        file.text(KEY + ".seller.name"),
                        seller(file, "tax-id"),
                        seller(file, "address"),
                        seller(file, "phone"),
                        seller(file, "bank"),
                        seller(file, "bank-account"))));
    }

    private static Optional<String> seller(ConfigFile file, String key) {
        return Optional.ofNullable(file.text(KEY + ".seller." + key, null));
    }

    /** For the invoices of a venue that states no tax: a rate of 0, and UTC months. */
    public static Vat none(String sellerName) {
        return new Vat(BigDecimal.ZERO, ZoneOffset.UTC, Invoice.Party.named(sellerName));
    }

    /**
     * The tax of a venue that has one.
     *
     * @throws ApiException if it has none
     * @deprecated an invoice needs no tax; see {@link #none}
     */
    @Deprecated
    public static Vat required(Optional<Vat> vat) {
        return vat.orElseThrow(() -> ApiException.invalid("month", "has no invoice, because this venue states no VAT"));
    }

    /** The tax in an amount that includes it, rounded half up. */
    public long taxMicros(long grossMicros) {
        return tax(BigDecimal.valueOf(grossMicros), 0).longValueExact();
    }

    private BigDecimal tax(BigDecimal gross, int digits) {
        return gross.multiply(rate).divide(BigDecimal.ONE.add(rate), digits, RoundingMode.HALF_UP);
    }

    /** When a tax month begins. */
    public Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay(zone).toInstant();
    }

    /** The invoice of a month. Each line is rounded half up to two decimals, and the totals are the sums of the lines. */
    public Invoice invoice(
            String kind,
            int accountId,
            Invoice.Request request,
            Currency currency,
            List<Charged> charges,
            Instant now) {
        YearMonth month = request.yearMonth();
        List<Invoice.Line> lines = charges.stream()
                .map(this::line)
                .filter(line -> line.gross().signum() != 0)
                .toList();
        BigDecimal zero = BigDecimal.ZERO.setScale(CENT_DIGITS);
        BigDecimal gross = lines.stream().map(Invoice.Line::gross).reduce(zero, BigDecimal::add);
        BigDecimal tax = lines.stream().map(Invoice.Line::tax).reduce(zero, BigDecimal::add);
        return new Invoice(
                String.join("-", kind, month.toString(), currency.name(), Integer.toString(accountId)),
                month.toString(),
                !now.isBefore(start(month.plusMonths(1))),
                seller,
                request.buyer(),
                currency.name(),
                rate,
                lines,
                gross.subtract(tax),
                tax,
                gross);
    }

    private Invoice.Line line(Charged charged) {
        BigDecimal gross =
                BigDecimal.valueOf(charged.micros(), MICRO_DIGITS).setScale(CENT_DIGITS, RoundingMode.HALF_UP);
        BigDecimal tax = tax(gross, CENT_DIGITS);
        BigDecimal net = gross.subtract(tax);
        return new Invoice.Line(
                charged.item(),
                charged.quantity(),
                charged.unit(),
                charged.quantity()
                        .filter(units -> units.signum() != 0)
                        .map(units -> net.divide(units, MICRO_DIGITS, RoundingMode.HALF_UP)),
                net,
                tax,
                gross);
    }
}
