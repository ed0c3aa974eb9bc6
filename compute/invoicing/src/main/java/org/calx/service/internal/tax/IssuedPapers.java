package org.calx.service.internal.tax;

import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.calx.service.Invoice;
import org.calx.service.ServiceMethods;
import org.calx.service.internal.tax.Papers.Paper;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;

/** Lets operators list and reprint the {@link Papers} that a service has issued. */
public final class IssuedPapers {
    /** The max length of a list. */
    public static final int PAGE_SIZE = 1_000;

    /** Asks for a page of a month's papers. */
    public record PaperQuery(
            @Field("The month that they are for, such as 2027-01.")
            String month,

            @Field(value = "How many to skip.", min = 0, byDefault = "0")
            int offset) {}

    /** A paper in a list. */
    public record IssuedPaper(
            @Field("Its series and its place in it.") String number,
            @Field("What it is.") String title,
            @Field("To whom it was issued.") int accountId,
            @Field("Its date.") LocalDate issued,
            @Field("Of both amounts.") String currency,
            @Field("The VAT.") BigDecimal tax,
            @Field("With VAT; negative in a credit note.") BigDecimal total) {}

    /** Asks for a paper again. */
    public record PaperReprint(
            @Field(value = "Such as RENT-000001.", max = 64) String number,

            @Field("The addressee as it was issued. Needed only if a request named it, so that it is not stored.")
            Optional<Invoice.Party> buyer,

            @Field(
                    value = "The language of the page; English by default.",
                    values = {"en", "zh"})
            Optional<String> language) {}

    private IssuedPapers() {}

    /** Adds the methods to a service. */
    public static <S> void declare(ServiceMethods<S> methods, Function<S, Transaction> sql, AccountNames names) {
        Paper paper = Papers.EXAMPLE;
        methods.stored(
                list(
                        "get_papers",
                        Access.OPERATOR,
                        "Lists up to " + PAGE_SIZE + " of the papers that were issued for a month, by number.",
                        new PaperQuery("2027-01", 0),
                        new IssuedPaper(
                                paper.number(),
                                paper.title(),
                                1,
                                paper.issued(),
                                "USD",
                                BigDecimal.ZERO,
                                paper.total())),
                (store, _, request) -> page(sql.apply(store), request));
        methods.stored(
                list(
                        "get_paper_taxes",
                        Access.OPERATOR,
                        "Lists the same papers as `get_papers`, with what a VAT return needs.",
                        new PaperQuery("2027-01", 0),
                        PaperTax.EXAMPLE),
                (store, _, request) -> select(sql.apply(store), request).stream()
                        .map(PaperTax::of)
                        .toList());
        methods.stored(
                list(
                        "get_distance_sales",
                        Access.OPERATOR,
                        "Sums the sales to consumers in other EU states, by year, state and currency.",
                        new DistanceSales.SalesYears(2),
                        DistanceSales.EXAMPLE),
                (store, _, request) -> DistanceSales.of(sql.apply(store), request));
        methods.stored(
                query(
                        "get_paper",
                        Access.OPERATOR,
                        "Returns an issued paper as a page to print.",
                        new PaperReprint(paper.number(), Optional.empty(), Optional.empty()),
                        paper),
                (store, _, request) -> reprint(sql.apply(store), request, names));
    }

    private static List<StoredPaper> select(Transaction sql, PaperQuery query) {
        YearMonth month = new Invoice.Request(query.month(), Invoice.EXAMPLE_REQUEST.buyer()).yearMonth();
        // A cancellation's subject has no month.
        return StoredPaper.select(
                sql,
                "content LIKE ? ORDER BY series, serial LIMIT ? OFFSET ?",
                "%\"month\":\"" + month + "\"%",
                PAGE_SIZE,
                query.offset());
    }

    private static List<IssuedPaper> page(Transaction sql, PaperQuery query) {
        return select(sql, query).stream()
                .map(paper -> new IssuedPaper(
                        paper.number(),
                        paper.title(),
                        paper.accountId(),
                        paper.issued(),
                        paper.content().currency(),
                        paper.content().tax(),
                        paper.content().gross()))
                .toList();
    }

    private static Paper reprint(Transaction sql, PaperReprint request, AccountNames names) {
        StoredPaper paper = StoredPaper.byNumber(sql, request.number())
                .orElseThrow(() -> ApiException.invalid("number", "is not that of an issued paper"));
        return Printout.of(sql, paper, request.buyer(), request.language())
                .named(names)
                .asPaper();
    }
}
