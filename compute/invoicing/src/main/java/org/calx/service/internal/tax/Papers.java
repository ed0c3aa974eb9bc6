package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.calx.api.internal.env.Environment;
import org.calx.model.Currency;
import org.calx.service.Invoice;
import org.calx.service.internal.tax.StoredPaper.Addressee;
import org.calx.service.internal.tax.StoredPaper.Particulars;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;

/**
 * Numbers an account's invoices, credit notes and payout statements without gaps, and keeps what each said.
 *
 * @param today the date of papers that are issued now
 */
public record Papers(Transaction sql, int accountId, LocalDate today, TaxRules rules) {
    /** For the migrations of a service that issues papers. */
    public static final String MIGRATION = """
            CREATE TABLE calx_paper (
                series TEXT NOT NULL, serial BIGINT NOT NULL, account INTEGER NOT NULL, subject TEXT NOT NULL, issued TEXT NOT NULL,
                addressee TEXT NOT NULL, content TEXT NOT NULL, PRIMARY KEY (series, serial));
            CREATE UNIQUE INDEX calx_paper_subject ON calx_paper (account, series, subject);
            """;

    /** Follows {@link #MIGRATION}. {@link #startNewSeries} may have run it already. */
    public static final String SERIES_MIGRATION =
            "CREATE TABLE IF NOT EXISTS calx_paper_series (suffix TEXT PRIMARY KEY)";

    /** For the reference pages. */
    public static final Paper EXAMPLE = new Paper(
            "RENT-000001", "Invoice", LocalDate.of(2027, 2, 1), new BigDecimal("106.00"), "<!doctype html>...");

    private static final int MAX_CORRECTIONS = 5;

    /** A numbered document. */
    public record Paper(
            @Field("Its series and its place in it.") String number,

            @Field(
                    value = "What it is.",
                    values = {
                        "Invoice",
                        "Credit note",
                        "Payout statement",
                        "Self-billed invoice",
                        "Self-billed credit note"
                    })
            String title,

            @Field("Its date.") LocalDate issued,
            @Field("With VAT; negative in a credit note.") BigDecimal total,

            @Field("A page to print, which needs no other file.")
            String html) {}

    /** How papers are asked for. */
    public record Options(
            @Field("Whether to cancel papers that have another addressee, and to issue them again under new numbers.")
            Optional<Boolean> correct,

            @Field(
                    value = "The language of the pages; English by default.",
                    values = {"en", "zh"})
            Optional<String> language) {
        /** English, and no correction. */
        public static final Options NONE = new Options(Optional.empty(), Optional.empty());
    }

    /**
     * Makes later papers count from 1 under a new suffix, in a store that may lack papers that were issued. The suffix is random, because one
     * backup may be restored twice. The store may be older than its first paper.
     */
    public static void startNewSeries(Transaction sql) {
        sql.update(SERIES_MIGRATION);
        sql.update("DELETE FROM calx_paper_series");
        sql.update(
                "INSERT INTO calx_paper_series VALUES (?)",
                "-"
                        + HexFormat.of()
                                .withUpperCase()
                                .toHexDigits(Environment.secureRandom().nextInt()));
    }

    /** The saved billing details, or else the account's number. */
    Invoice.Party savedAddressee() {
        return party(accountId, _ -> true);
    }

    /** An account as it was when it had a tax status. If it had no details then, only its present name is used. */
    private Invoice.Party party(int id, Predicate<TaxStatus> fits) {
        BillingRegister register = new BillingRegister(sql);
        return register.latest(id, fits)
                .map(BillingDetails::party)
                .or(() -> register.of(id).map(details -> StoredPaper.named(details.name())))
                .orElse(unnamed(id));
    }

    /** The statuses that the account can have had when it was charged on some terms. */
    private static Predicate<TaxStatus> charged(PaperSeries series, TaxTerms terms) {
        return series == PaperSeries.SELFBILL ? terms.seller()::equals : terms::fitsBuyer;
    }

    private static Predicate<TaxStatus> charged(StoredPaper paper) {
        return charged(
                paper.series(),
                paper.particulars()
                        .map(stored -> TaxTerms.decode(stored.terms()))
                        .orElse(TaxTerms.NONE));
    }

    /** Asking for the saved details means those under which the account was charged. */
    private Invoice.Party resolve(Invoice.Party asked, Predicate<TaxStatus> charged) {
        return asked.equals(savedAddressee()) ? party(accountId, charged) : asked;
    }

    static Invoice.Party unnamed(int id) {
        return StoredPaper.named("Account " + id);
    }

    /** Numbers a draft, unless it rounds to nothing, or a release before 0.6 has issued its month. */
    void issue(Draft draft, Invoice.Party asked) {
        TaxEntry.Heading heading = draft.heading();
        Predicate<TaxStatus> charged = charged(heading.series(), heading.terms());
        Invoice.Party to = resolve(asked, charged);
        List<StoredPaper> earlier = current(draft.month(), heading.currency()).stream()
                .filter(paper -> paper.series() == heading.series() && paper.isCredit() == draft.isCredit())
                .toList();
        List<Invoice.Line> lines = draft.inCents();
        new TaxLedger(sql).markIssued(draft, draft.nearest(today));
        if (lines.isEmpty()
                || earlier.stream().anyMatch(paper -> paper.particulars().isEmpty())) {
            return;
        }
        Invoice.Party issuer = heading.supplierId() == 0
                ? rules.venueParty()
                : party(heading.supplierId(), heading.terms().seller()::equals);
        String subject = draft.month() + " " + heading.currency() + (earlier.isEmpty() ? "" : "/" + earlier.size());
        Invoice content = new Invoice(
                subject,
                draft.month().toString(),
                true,
                issuer,
                issuer,
                heading.currency().name(),
                heading.terms().rate(),
                lines,
                Draft.sum(lines, Invoice.Line::net),
                Draft.sum(lines, Invoice.Line::tax),
                Draft.sum(lines, Invoice.Line::gross));
        Particulars particulars = new Particulars(
                heading.terms().encode(),
                heading.supplierId(),
                rules.venueParty().name(),
                rules.venueCountry(),
                draft.nearest(today),
                addressee(to, charged));
        add(prefix(heading.series(), draft.isCredit()), subject, content, to, Optional.of(particulars));
    }

    private Addressee addressee(Invoice.Party to, Predicate<TaxStatus> charged) {
        return new Addressee(
                Optional.of(to).filter(party(accountId, charged)::equals),
                new BillingRegister(sql)
                        .latest(accountId, charged)
                        .map(BillingDetails::country)
                        .orElse(rules.venueCountry()));
    }

    /**
     * A month's papers for an addressee. A corrected one is preceded by the paper that cancels the wrong one. A paper that names only the
     * account is corrected without being asked for.
     *
     * @throws ApiException if they have another addressee and are not to be corrected
     */
    List<StoredPaper> addressedTo(Invoice.Party asked, YearMonth month, Currency currency, boolean corrects) {
        List<StoredPaper> papers = new ArrayList<>();
        for (StoredPaper found : current(month, currency)) {
            Invoice.Party to = resolve(asked, charged(found));
            boolean isRight =
                    List.of(StoredPaper.digest(to), StoredPaper.digest(asked)).contains(found.addressee());
            if (!isRight && !corrects && !found.addressee().equals(StoredPaper.digest(unnamed(accountId)))) {
                throw ApiException.invalid(
                        "buyer",
                        "must be as it was when " + found.number() + " was issued, unless you ask to correct it");
            }
            StoredPaper paper = isRight ? found : correct(found, to);
            paper.predecessor(sql)
                    .ifPresent(wrong -> papers.addAll(
                            StoredPaper.select(sql, "account = ? AND subject = ?", accountId, wrong.number())));
            papers.add(paper);
        }
        return papers;
    }

    /** The last version of each of a month's papers, without cancellations. */
    private List<StoredPaper> current(YearMonth month, Currency currency) {
        Map<StoredPaper, StoredPaper> last = new TreeMap<>(Comparator.comparing(StoredPaper::series)
                .thenComparing(StoredPaper::isCredit)
                .thenComparing(paper -> paper.subjectOf(0)));
        StoredPaper.select(sql, "account = ? AND subject LIKE ?", accountId, month + " " + currency + "%")
                .forEach(paper ->
                        last.merge(paper, paper, (one, other) -> one.version() > other.version() ? one : other));
        return List.copyOf(last.values());
    }

    /** Only the addressee changes. A payout statement is no tax document, so it needs no cancellation. */
    private StoredPaper correct(StoredPaper wrong, Invoice.Party to) {
        if (wrong.version() >= MAX_CORRECTIONS) {
            throw ApiException.invalid("correct", "is possible " + MAX_CORRECTIONS + " times for one month");
        }
        Optional<Particulars> particulars =
                wrong.particulars().map(old -> old.addressedTo(addressee(to, charged(wrong))));
        if (wrong.series() != PaperSeries.PAYOUT) {
            add(prefix(wrong.series(), !wrong.isCredit()), wrong.number(), negate(wrong.content()), to, particulars);
        }
        return add(
                prefix(wrong.series(), wrong.isCredit()),
                wrong.subjectOf(wrong.version() + 1),
                wrong.content(),
                to,
                particulars);
    }

    private static Invoice negate(Invoice from) {
        List<Invoice.Line> lines = from.lines().stream()
                .map(line -> new Invoice.Line(
                        line.item(),
                        line.quantity().map(BigDecimal::negate),
                        line.unit(),
                        line.unitPrice(),
                        line.net().negate(),
                        line.tax().negate(),
                        line.gross().negate()))
                .toList();
        return new Invoice(
                from.reference(),
                from.month(),
                from.complete(),
                from.seller(),
                from.buyer(),
                from.currency(),
                from.rate(),
                lines,
                from.net().negate(),
                from.tax().negate(),
                from.gross().negate());
    }

    private String prefix(PaperSeries series, boolean isCredit) {
        return series
                + (isCredit ? PaperSeries.CREDIT_NOTES : "")
                + sql.first("SELECT suffix FROM calx_paper_series", row -> row.getString(1))
                        .orElse("");
    }

    private StoredPaper add(
            String prefix, String subject, Invoice content, Invoice.Party to, Optional<Particulars> particulars) {
        long serial = sql.number("SELECT MAX(serial) FROM calx_paper WHERE series = ?", prefix) + 1;
        sql.update(
                "INSERT INTO calx_paper VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                prefix,
                serial,
                accountId,
                subject,
                today.toString(),
                StoredPaper.digest(to),
                ApiJson.MAPPER.writeValueAsString(content),
                particulars.map(Particulars::supplierId).orElse(0),
                particulars.map(ApiJson.MAPPER::writeValueAsString).orElse(null));
        return StoredPaper.select(sql, "series = ? AND serial = ?", prefix, serial)
                .getFirst();
    }
}
