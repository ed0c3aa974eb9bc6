package org.calx.service.internal;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.calx.service.Invoice;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;

/**
 * Numbers an account's invoices, credit notes and payout statements without gaps, and keeps what each said. Of the addressee only a digest is
 * kept, so that one number never has two.
 *
 * @param today the date of papers that are issued now
 */
public record Papers(Transaction sql, int accountId, LocalDate today) {
    /** For the migrations of a service that issues papers. */
    public static final String MIGRATION = """
            CREATE TABLE calx_paper (
                series TEXT NOT NULL, serial BIGINT NOT NULL, account INTEGER NOT NULL, subject TEXT NOT NULL, issued TEXT NOT NULL,
                addressee TEXT NOT NULL, content TEXT NOT NULL, PRIMARY KEY (series, serial));
            CREATE UNIQUE INDEX calx_paper_subject ON calx_paper (account, series, subject);
            """;

    /** For the reference pages. */
    public static final Paper EXAMPLE = new Paper(
            "RENT-000001", "Invoice", LocalDate.of(2027, 2, 1), new BigDecimal("106.00"), "<!doctype html>...");

    /** A numbered document. */
    public record Paper(
            @Field("Its series and its place in it.") String number,

            @Field(
                    value = "What it is.",
                    values = {"Invoice", "Credit note", "Payout statement"})
            String title,

            @Field("When it was first asked for.") LocalDate issued,
            @Field("With VAT; negative in a credit note.") BigDecimal total,

            @Field("A page to print, which needs no other file.")
            String html) {}

    private record Stored(long serial, LocalDate issued, String addressee, Invoice content) {}

    /**
     * Issues an invoice for a month's charges and a credit note for its refunds, or returns those that it has issued.
     *
     * @throws ApiException if the month is not complete, or its papers have another addressee
     */
    public List<Paper> invoices(String series, Invoice month) {
        List<Paper> papers = new ArrayList<>();
        issue(series, "Invoice", part(month, 1)).ifPresent(papers::add);
        issue(series + "-CN", "Credit note", part(month, -1)).ifPresent(papers::add);
        return papers;
    }

    /**
     * Issues one paper, or returns it again.
     *
     * @return empty if it has no lines
     * @throws ApiException as {@link #invoices} does
     */
    public Optional<Paper> issue(String series, String title, Invoice data) {
        if (!data.complete()) {
            throw ApiException.invalid("month", "is not over, or some of its usage is not billed yet");
        }
        String subject = data.month() + " " + data.currency();
        String addressee = UUID.nameUUIDFromBytes(
                        ApiJson.MAPPER.writeValueAsString(data.buyer()).getBytes(StandardCharsets.UTF_8))
                .toString();
        if (find(series, subject).isEmpty() && !data.lines().isEmpty()) {
            sql.update(
                    "INSERT INTO calx_paper VALUES (?, ?, ?, ?, ?, ?, ?)",
                    series,
                    sql.number("SELECT MAX(serial) FROM calx_paper WHERE series = ?", series) + 1,
                    accountId,
                    subject,
                    today.toString(),
                    addressee,
                    ApiJson.MAPPER.writeValueAsString(copy(data, data.seller(), data.lines())));
        }
        return find(series, subject).map(stored -> {
            String number = String.format(Locale.ROOT, "%s-%06d", series, stored.serial);
            if (!stored.addressee.equals(addressee)) {
                throw ApiException.invalid("buyer", "must be as it was when " + number + " was issued");
            }
            Invoice content = copy(stored.content, data.buyer(), stored.content.lines());
            return new Paper(
                    number,
                    title,
                    stored.issued,
                    content.gross(),
                    PaperPage.html(title, number, stored.issued, content));
        });
    }

    private Optional<Stored> find(String series, String subject) {
        return sql.first(
                "SELECT serial, issued, addressee, content FROM calx_paper WHERE account = ? AND series = ? AND subject = ?",
                row -> new Stored(
                        row.getLong(1),
                        LocalDate.parse(row.getString(2)),
                        row.getString(3),
                        ApiJson.MAPPER.readValue(row.getString(4), Invoice.class)),
                accountId,
                series,
                subject);
    }

    private static Invoice part(Invoice month, int sign) {
        return copy(
                month,
                month.buyer(),
                month.lines().stream()
                        .filter(line -> line.gross().signum() == sign)
                        .toList());
    }

    private static Invoice copy(Invoice from, Invoice.Party buyer, List<Invoice.Line> lines) {
        return new Invoice(
                from.reference(),
                from.month(),
                from.complete(),
                from.seller(),
                buyer,
                from.currency(),
                from.rate(),
                lines,
                sum(lines, Invoice.Line::net),
                sum(lines, Invoice.Line::tax),
                sum(lines, Invoice.Line::gross));
    }

    private static BigDecimal sum(List<Invoice.Line> lines, Function<Invoice.Line, BigDecimal> amount) {
        return lines.stream().map(amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
