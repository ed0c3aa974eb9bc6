package org.calx.records.internal.books;

import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.calx.model.Currency;
import org.calx.records.internal.books.BookShapes.BankItem;
import org.calx.records.internal.books.BookShapes.BookBalance;
import org.calx.records.internal.books.BookShapes.BookDate;
import org.calx.records.internal.books.BookShapes.BookLine;
import org.calx.records.internal.books.BookShapes.BookMonth;
import org.calx.records.internal.books.BookShapes.ClientMoney;
import org.calx.records.internal.books.BookShapes.MonthBooks;
import org.calx.records.internal.books.BookShapes.NamedAmount;
import org.calx.records.internal.books.BookShapes.Sweep;
import org.calx.records.internal.books.BookShapes.SweepApproval;
import org.calx.records.internal.books.BookShapes.SweepId;
import org.calx.records.internal.books.BookShapes.SweepProposal;
import org.calx.records.internal.books.Journal.Leg;
import org.calx.records.internal.books.Journal.Source;
import org.calx.records.internal.books.SweepOrder.Step;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;
import org.calx.support.Money;

/** What operators ask of the books. */
record BookMethods(Bookkeeper keeper, ServiceMethods<Journal> methods) {
    private static final int CENT_DIGITS = 2;
    private static final BigDecimal FEES = new BigDecimal("45.00");
    private static final String SIGNATURE = "0".repeat(BookShapes.SIGNATURE_DIGITS);
    private static final LocalDate DATE = LocalDate.of(2027, 1, 29);
    private static final BookMonth MONTH = new BookMonth("2027-01");
    private static final BankItem ITEM = new BankItem("CHG-0129", "charge", DATE, "USD", new BigDecimal("25.00"));
    private static final Sweep SWEEP =
            new Sweep(1, "USD", FEES, "approved", "CALXS000000001", "operator:1", Optional.of("operator:2"));
    private static final MonthBooks BOOKS = new MonthBooks(
            MONTH.month(),
            true,
            List.of(
                    new BookBalance("USD", Chart.BANK.title, BigDecimal.ZERO, FEES),
                    new BookBalance("USD", Chart.FEES.title, BigDecimal.ZERO, FEES.negate())),
            List.of(new NamedAmount("USD", Chart.FEES.title, FEES)),
            List.of(
                    new BookLine(DATE, "USD", "trading_fee", Chart.CASH.title, FEES),
                    new BookLine(DATE, "USD", "trading_fee", Chart.FEES.title, FEES.negate())));
    private static final ClientMoney CLIENT_MONEY = new ClientMoney(
            DATE,
            "USD",
            List.of(new NamedAmount("USD", Chart.CASH.title, BigDecimal.TEN)),
            BigDecimal.TEN,
            FEES.add(BigDecimal.TEN),
            Optional.of(DATE),
            BigDecimal.ZERO,
            FEES,
            FEES);

    void declare() {
        methods.stored(
                query(
                        "get_books",
                        Access.OPERATOR,
                        "Returns a month's trial balance, income statement and journal.",
                        MONTH,
                        BOOKS),
                (journal, _, request) -> {
                    keeper.cards().update(journal, month(request));
                    return reports(journal).month(month(request));
                });
        methods.stored(
                list(
                        "get_client_money",
                        Access.OPERATOR,
                        "Holds what is owed to customers against the banks, in each currency.",
                        new BookDate(Optional.of(DATE)),
                        CLIENT_MONEY),
                (journal, _, request) -> reports(journal)
                        .clientMoney(request.date().map(this::pastDay).orElseGet(keeper::today)));
        methods.stored(
                command(
                        "close_books",
                        Access.OPERATOR,
                        "Closes a month and all before it for good, and issues their papers.",
                        MONTH,
                        BOOKS),
                this::close);
        methods.stored(
                command(
                        "explain_bank_item",
                        Access.OPERATOR,
                        "Moves a bank charge, interest, a payment of tax or a sweep's transfer out of suspense.",
                        ITEM,
                        ITEM),
                this::explain);
        declareSweeps();
    }

    private Reports reports(Journal journal) {
        keeper.tax().update(journal, keeper.today());
        return new Reports(journal);
    }

    private void declareSweeps() {
        methods.stored(
                list("get_sweeps", Access.OPERATOR, "Lists the last 100 sweeps, newest first.", new NoParams(), SWEEP),
                (journal, _, _) -> new Sweeps(journal).latest());
        methods.stored(
                command(
                        "propose_sweep",
                        Access.OPERATOR,
                        "Proposes to move earnings to the house's own bank account. It needs an operator's signing key.",
                        new SweepProposal("USD", FEES, SIGNATURE),
                        SWEEP),
                this::propose);
        methods.stored(
                command(
                        "approve_sweep",
                        Access.OPERATOR,
                        "Approves another operator's sweep. It needs an operator's signing key.",
                        new SweepApproval(1, SIGNATURE),
                        SWEEP),
                this::approve);
        methods.stored(
                command("cancel_sweep", Access.OPERATOR, "Cancels a sweep that is not paid.", new SweepId(1), SWEEP),
                (journal, _, request) -> new Sweeps(journal).cancel(request.sweepId(), keeper.today()));
    }

    private Sweep propose(Journal journal, Caller caller, SweepProposal request) {
        Sweeps sweeps = new Sweeps(journal);
        long micros = micros(request.amount());
        String operator = new SweepOrder(Step.PROPOSE, sweeps.nextId(), request.amount(), request.currency())
                .signer(caller, request.signature(), keeper.senders());
        keeper.tax().requireCurrent(journal, keeper.today());
        return sweeps.propose(Currency.valueOf(request.currency()), micros, operator);
    }

    private Sweep approve(Journal journal, Caller caller, SweepApproval request) {
        Sweeps sweeps = new Sweeps(journal);
        Sweep sweep = sweeps.get(request.sweepId());
        String operator = new SweepOrder(Step.APPROVE, sweep.sweepId(), sweep.amount(), sweep.currency())
                .signer(caller, request.signature(), keeper.senders());
        keeper.tax().requireCurrent(journal, keeper.today());
        return sweeps.approve(sweep.sweepId(), operator, keeper.today());
    }

    private MonthBooks close(Journal journal, Caller caller, BookMonth request) {
        long lastDay = month(request).atEndOfMonth().toEpochDay();
        if (lastDay >= keeper.today()) {
            throw ApiException.invalid(
                    "month", "has not ended; the business date is " + LocalDate.ofEpochDay(keeper.today()));
        }
        keeper.cards().update(journal, month(request));
        keeper.tax().close(journal, month(request), keeper.today());
        journal.sql().update("INSERT INTO book_close VALUES (?, ?) ON CONFLICT DO NOTHING", lastDay, caller.name());
        return new Reports(journal).month(month(request));
    }

    private BankItem explain(Journal journal, Caller caller, BankItem item) {
        long micros = micros(item.amount());
        long day = pastDay(item.date());
        String content = String.join(
                " ",
                item.kind(),
                new Money(micros).toString(),
                item.currency(),
                item.date().toString());
        Optional<String> earlier = journal.sql()
                .first("SELECT content FROM book_item WHERE reference = ?", row -> row.getString(1), item.reference());
        if (earlier.isEmpty()) {
            journal.sql().update("INSERT INTO book_item VALUES (?, ?, ?)", item.reference(), content, caller.name());
            post(journal, item, day, micros);
        } else if (!earlier.get().equals(content)) {
            throw ApiException.invalid("reference", "is booked already, as " + earlier.get());
        }
        return item;
    }

    private void post(Journal journal, BankItem item, long day, long micros) {
        long firstDay = journal.sql().number("SELECT COALESCE(MIN(day), ?) FROM book_leg", keeper.today());
        if (day < firstDay) {
            throw ApiException.invalid("date", "is before the books begin, on " + LocalDate.ofEpochDay(firstDay));
        }
        Currency currency = Currency.valueOf(item.currency());
        Leg suspense = new Leg(day, currency, Source.HOUSE, "bank_" + item.kind(), Chart.SUSPENSE);
        switch (item.kind()) {
            case "charge" -> journal.post(suspense, Chart.BANK_CHARGES, -micros);
            case "tax" -> journal.post(suspense, Chart.TAX_PAID, -micros);
            case "provider-tax" -> journal.post(suspense, Chart.PROVIDER_TAX, -micros);
            case "interest" -> journal.post(suspense, Chart.BANK_INTEREST, micros);
            default -> new Sweeps(journal).explain(currency, micros, day);
        }
    }

    private long pastDay(LocalDate date) {
        if (date.toEpochDay() > keeper.today()) {
            throw ApiException.invalid("date", "is after the business date " + LocalDate.ofEpochDay(keeper.today()));
        }
        return date.toEpochDay();
    }

    private static long micros(BigDecimal amount) {
        if (amount.signum() == 0 || amount.stripTrailingZeros().scale() > CENT_DIGITS) {
            throw ApiException.invalid("amount", "must be whole cents, and not 0");
        }
        return Money.exact(amount).micros();
    }

    private static YearMonth month(BookMonth request) {
        if (!request.month().matches("\\d{4}-(0[1-9]|1[0-2])")) {
            throw ApiException.invalid("month", "must be a month such as 2027-01");
        }
        return YearMonth.parse(request.month());
    }
}
