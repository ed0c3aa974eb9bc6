package org.calx.grid.money.journal;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.state.Document;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.internal.tax.BillingRegister;
import org.calx.service.internal.tax.PaperSeries;
import org.calx.service.internal.tax.TaxEntry;
import org.calx.service.internal.tax.TaxLedger;
import org.calx.service.internal.tax.TaxRules;
import org.calx.service.internal.tax.TaxTerms;
import org.calx.service.money.journal.Period;

/** Derives buyers' bills and sellers' earnings from entries. Nothing else writes them. */
public final class Statements {
    public static final String RENT = "Rent and fees, less refunds and cover";
    public static final String COMMISSION = "Commission";
    public static final String INVOICED_COMMISSION = "Commission on rentals and resales";
    public static final String RENT_OF_MONTH = "Rent for usage: ";
    public static final String COMMISSION_OF_MONTH = "Commission for usage: ";
    public static final String STORED_FILES = "Stored files";
    private static final String INSERT_CHARGE = "INSERT INTO charge VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String KEPT_TAX = "VAT kept back";
    private static final String OUTAGE_HOURS = "Hours during an outage of the venue";

    private final Transactions transactions;
    private final GridClock clock;
    private final MarketPolicy policy;
    private final Sales sales;
    private final Table<Lease> leases;
    private final ObjLongConsumer<Lease> budgets;

    /** A line of an account's payout statement. */
    private record Item(int accountId, String text) {}

    Statements(
            Transactions transactions,
            GridClock clock,
            MarketPolicy policy,
            Sales sales,
            Table<Lease> leases,
            ObjLongConsumer<Lease> budgets) {
        this.budgets = budgets;
        this.transactions = transactions;
        this.clock = clock;
        this.policy = policy;
        this.sales = sales;
        this.leases = leases;
    }

    /**
     * Begins a taxed line on the bill of a lease or a contract. Only usage belongs to the month of its supply.
     *
     * @param suppliedS the time whose tax rate applies
     */
    public BillItem item(Document subject, BillItem.Kind kind, long suppliedS, long unitS) {
        Lease lease = subject instanceof Lease found ? found : null;
        Sale.Subject sold = new Sale.Subject(
                PaperSeries.RENT,
                lease == null ? subject.id : lease.contract(),
                itemText(kind, lease == null ? ((FirmContract) subject).model : lease.model),
                lease == null ? "" : unit(kind, lease.model),
                suppliedS,
                kind == BillItem.Kind.USAGE ? suppliedS : clock.nowS(),
                lease == null ? ((FirmContract) subject).taxBps : lease.taxBps);
        return new BillItem(subject, kind, sales.begin(sold, unitS));
    }

    /** Returns the text of a charge on an invoice. */
    public static String itemText(BillItem.Kind kind, String model) {
        return model
                + switch (kind) {
                    case USAGE -> " rental";
                    case FEE -> " rental: release fee";
                    default -> " rental: " + kind.name().toLowerCase(Locale.ROOT);
                };
    }

    /** Returns the unit of a charge's quantity; empty if it is not for time. */
    public static String unit(BillItem.Kind kind, String model) {
        if (!isMetered(kind)) {
            return "";
        }
        return Enrolment.CPU.equals(model) ? "core-hour" : Lease.DISK_MODEL.equals(model) ? "GB-hour" : "GPU-hour";
    }

    private static boolean isMetered(BillItem.Kind kind) {
        return kind == BillItem.Kind.USAGE || kind == BillItem.Kind.CORRECTION;
    }

    /**
     * Books an entry.
     *
     * @param cancelled the parts of its lines that do not move, and which a credit takes off the papers again
     */
    void derive(Posting posting, List<Posting.Transfer> cancelled) {
        Map<Item, Long> earnedMicros = new LinkedHashMap<>();
        for (Posting.Transfer line : cancelled) {
            long micros = addFlow(earnedMicros, line.flow().reversed(), RENT, RENT, line.micros());
            charge(BillItem.credit(leases.find(posting.deal().number()).orElseThrow()), Period.NONE, micros);
        }
        long billedMicros = 0;
        for (Posting.Line each : posting.lines) {
            if (each instanceof Posting.Transfer line && line.flow().booking() != Flow.Booking.NONE) {
                billedMicros += addLine(earnedMicros, posting, line);
            }
        }
        earnedMicros.forEach(this::earn);
        if (posting.billItem != null) {
            charge(posting.billItem, posting.period, billedMicros);
        } else if (billedMicros != 0) {
            throw new IllegalStateException(posting.type.word() + " of " + posting.deal() + " is on no bill");
        }
    }

    /** The payee earns the whole line, and then passes on the part that goes to another. Returns what the buyer is charged. */
    private long addLine(Map<Item, Long> earned, Posting posting, Posting.Transfer line) {
        Flow flow = line.flow();
        long micros = line.micros();
        long number = posting.deal().number();
        Optional<YearMonth> earlier = earlierMonth(posting);
        String text = posting.type == GridEntryType.DEPOSIT_PAYOUT
                ? "Deposit for the sold rent of contract: " + number
                : RENT;
        long billedMicros = addFlow(
                earned, flow, text, earlier.map(month -> RENT_OF_MONTH + month).orElse(text), micros);
        switch (line.part()) {
            case SOLD_RENT -> shift(earned, flow.payeeId(), line.toAccountId(), RENT, micros);
            case TAX -> add(earned, flow.payeeId(), KEPT_TAX, -micros);
            case COMMISSION, RETURNED_TAX, OUTAGE -> {
                Optional<String> dated = earlier.map(month -> COMMISSION_OF_MONTH + month);
                add(earned, flow.payeeId(), dated.orElse(COMMISSION), -micros);
                add(earned, flow.payeeId(), KEPT_TAX, line.part() == Posting.Part.RETURNED_TAX ? micros : 0);
                add(earned, flow.payeeId(), OUTAGE_HOURS, line.part() == Posting.Part.OUTAGE ? micros : 0);
                invoiceCommission(flow.payeeId(), dated.orElse(INVOICED_COMMISSION), posting.period.fromS(), micros);
            }
            // The finance service collects this part, and has it on its own statements.
            case TITLES ->
                shift(
                        earned,
                        line.toAccountId(),
                        flow.payerId(),
                        "Claimed from the titles of contract: " + number,
                        micros);
            default -> {
                // The payee keeps it.
            }
        }
        if (line.from() != null) {
            shift(earned, line.from().accountId(), flow.payerId(), "Guarantee for contract: " + number, micros);
        }
        return billedMicros;
    }

    /** Returns what the buyer is charged; negative for a credit. */
    private static long addFlow(Map<Item, Long> earned, Flow flow, String payerText, String payeeText, long micros) {
        boolean buyerPays = flow.booking() == Flow.Booking.CHARGE;
        boolean buyerGets = flow.booking() == Flow.Booking.CREDIT;
        add(earned, flow.payeeId(), payeeText, buyerGets ? 0 : micros);
        add(earned, flow.payerId(), payerText, buyerPays ? 0 : -micros);
        return buyerPays ? micros : buyerGets ? -micros : 0;
    }

    /** Shows on both statements what one account pays for another, so that each one's papers add up to its cash. */
    private static void shift(Map<Item, Long> earned, int fromId, int toId, String text, long micros) {
        add(earned, fromId, text, -micros);
        add(earned, toId, text, micros);
    }

    private static void add(Map<Item, Long> earned, int accountId, String text, long micros) {
        earned.merge(new Item(accountId, text), micros, Math::addExact);
    }

    /** Usage that ran wholly in another month gets lines that name that month. */
    private Optional<YearMonth> earlierMonth(Posting posting) {
        TaxRules rules = policy.taxRules();
        return Optional.of(YearMonth.from(rules.date(posting.period.fromS())))
                .filter(month -> posting.type == GridEntryType.USAGE
                        && posting.period.toS() <= rules.startS(month.plusMonths(1))
                        && !month.equals(YearMonth.from(rules.date(clock.nowS()))));
    }

    /** Adds to the total of this UTC month, and to a line of the payout statement. */
    private void earn(Item item, long micros) {
        if (micros == 0) {
            return;
        }
        transactions
                .sql()
                .update(
                        "INSERT INTO earning VALUES (?, ?, ?) ON CONFLICT (account, month) DO UPDATE SET micros = earning.micros + excluded.micros",
                        item.accountId,
                        YearMonth.from(Instant.ofEpochSecond(clock.nowS()).atOffset(ZoneOffset.UTC))
                                .toString(),
                        micros);
        enter(item, PaperSeries.PAYOUT, TaxTerms.NONE, TaxEntry.Posting.NONE, micros);
    }

    /** A principal's commission is its margin, and so on no invoice. */
    private void invoiceCommission(int accountId, String text, long suppliedS, long micros) {
        if (!policy.taxRules().is(TaxRules.Role.PRINCIPAL)) {
            TaxTerms terms = policy.taxRules().sale(new BillingRegister(transactions.sql()).of(accountId), suppliedS);
            enter(
                    new Item(accountId, text),
                    PaperSeries.COMMISSION,
                    terms,
                    TaxEntry.Posting.COMMISSION.under(terms),
                    micros);
        }
    }

    private void enter(Item item, PaperSeries series, TaxTerms terms, TaxEntry.Posting books, long micros) {
        TaxEntry.Heading heading =
                new TaxEntry.Heading(item.accountId, series, policy.settings().currency(), 0, terms, books);
        new TaxLedger(transactions.sql())
                .add(new TaxEntry(heading, item.text, micros), policy.taxRules().date(clock.nowS()));
    }

    /** Adds stored files to the bill and the invoice of this month. Their line has lease and cluster 0, and otherwise is like a disk's. */
    void charge(StorageSale sale, Period period) {
        long nowS = clock.nowS();
        long id = transactions.sql().nextId("charge");
        List<Object> row =
                new ArrayList<>(List.of(id, 0, sale.accountId(), 0, 0, Lease.DISK_MODEL, Tier.STANDARD.name()));
        row.addAll(List.of("USAGE", period.fromS(), period.toS(), period.quantity(), sale.micros(), nowS, nowS));
        transactions.sql().update(INSERT_CHARGE, row.toArray());
        TaxEntry.Heading heading = new TaxEntry.Heading(
                sale.accountId(),
                PaperSeries.RENT,
                policy.settings().currency(),
                0,
                sale.terms(),
                TaxEntry.Posting.COMMISSION.under(sale.terms()));
        long taxMicros = new TaxLedger(transactions.sql())
                .add(
                        new TaxEntry(heading, STORED_FILES, "GB-hour", period.quantity(), sale.micros()),
                        policy.taxRules().date(nowS));
        if (taxMicros != 0) {
            transactions
                    .sql()
                    .update(
                            "INSERT INTO charge_tax VALUES (?, ?, ?)",
                            id,
                            taxMicros,
                            sale.terms().bps());
        }
    }

    /** Adds a line to the buyer's bill, unless it is empty. */
    private void charge(BillItem item, Period period, long micros) {
        Document subject = item.subject();
        long unitS = subject instanceof Lease && isMetered(item.kind()) ? period.quantity() : 0;
        if (micros == 0 && unitS == 0) {
            return;
        }
        long nowS = clock.nowS();
        long fromS = period.toS() == 0 ? nowS : period.fromS();
        long toS = period.toS() == 0 ? nowS : period.toS();
        List<Object> row = new ArrayList<>(List.of(transactions.sql().nextId("charge"), subject.id, subject.accountId));
        if (subject instanceof Lease lease) {
            transactions.changed(lease).billedMicros += micros;
            lease.billedUnitS += unitS;
            budgets.accept(lease, micros);
            row.addAll(List.of(lease.seller, lease.clusterAt(fromS), lease.model, lease.tier.name()));
        } else if (subject instanceof FirmContract contract) {
            row.addAll(List.of(contract.provider.accountId, contract.clusterId, contract.model, Tier.STANDARD.name()));
        }
        row.addAll(List.of(
                item.kind().name(),
                fromS,
                toS,
                unitS,
                micros,
                nowS,
                item.kind() == BillItem.Kind.USAGE ? fromS : nowS));
        transactions.sql().update(INSERT_CHARGE, row.toArray());
        Sale sale = item.sale();
        if (sale == null) {
            sale = item(subject, item.kind(), nowS, 0).sale();
            sale.addWithoutSupply(subject.accountId, micros);
        }
        if (sale.taxMicros() != 0) {
            transactions
                    .sql()
                    .update("INSERT INTO charge_tax SELECT MAX(id), ?, ? FROM charge", sale.taxMicros(), sale.maxBps());
        }
    }
}
