package org.calx.grid.money.journal;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.journal.EntryBill.Item;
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
import org.calx.service.method.ApiJson;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Period;
import org.calx.service.store.Transaction;

/** Stores each entry's terms, and books the bills and earnings that {@link EntryBill} derives. Nothing else writes them. */
public final class Statements {
    public static final String RENT = "Rent and fees, less refunds and cover";
    public static final String COMMISSION = "Commission";
    public static final String INVOICED_COMMISSION = "Commission on rentals and resales";
    public static final String RENT_OF_MONTH = "Rent for usage: ";
    public static final String COMMISSION_OF_MONTH = "Commission for usage: ";
    public static final String STORED_FILES = "Stored files";
    private static final String INSERT_CHARGE = "INSERT INTO charge VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    private final Transactions transactions;
    private final GridClock clock;
    private final MarketPolicy policy;
    private final Sales sales;
    private final Table<Lease> leases;
    private final ObjLongConsumer<Lease> budgets;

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

    /** Books an entry that has just been posted. */
    void derive(Posting posting, List<Leg> legs, List<EntryBill.Share> shares) {
        Transaction sql = transactions.sql();
        String month = earlierMonth(posting).map(YearMonth::toString).orElse("");
        var terms = new EntryBill.Terms(
                posting.type, posting.deal().number(), clock.nowS(), month, shares, new TreeMap<>());
        EntryBill bill = new EntryBill(terms, legs);
        // The id of an erased charge is not used again.
        long chargeId = sql.number("SELECT last_charge FROM bill_terms ORDER BY id DESC LIMIT 1");
        for (int index = 0; index < bill.chargedMicros.size(); index++) {
            List<Object> row = charge(posting, bill.chargedMicros, index);
            if (!row.isEmpty()) {
                chargeId = Math.max(sql.nextId("charge"), chargeId + 1);
                row.addFirst(chargeId);
                terms.charges().put(index, row);
                insertCharge(sql, bill.row(index));
            }
        }
        bill.commissionsMicros.forEach(
                each -> invoiceCommission(each.getKey(), posting.period.fromS(), each.getValue()));
        bill.earnedMicros.forEach((item, micros) -> {
            addEarning(sql, bill.month(item), micros);
            enter(item, PaperSeries.PAYOUT, TaxTerms.NONE, TaxEntry.Posting.NONE, micros);
        });
        if (!shares.isEmpty() || !terms.charges().isEmpty()) {
            long entryId = legs.isEmpty() ? 0 : new JournalStore(sql).lastId();
            String json = ApiJson.MAPPER.writeValueAsString(terms);
            sql.update("INSERT INTO bill_terms VALUES (?, ?, ?, ?)", sql.nextId("bill_terms"), entryId, chargeId, json);
        }
    }

    /** Returns the columns of the line for one of an entry's amounts, without id and amount; none for an empty line. */
    private List<Object> charge(Posting posting, List<Long> chargedMicros, int index) {
        long micros = chargedMicros.get(index);
        if (index < chargedMicros.size() - 1) {
            return charge(BillItem.credit(leases.require(posting.deal().number())), Period.NONE, micros);
        } else if (posting.storageSale != null) {
            return charge(posting.storageSale, posting.period);
        } else if (posting.billItem == null && micros != 0) {
            throw new IllegalStateException(posting.type.word() + " of " + posting.deal() + " is on no bill");
        }
        return posting.billItem == null ? List.of() : charge(posting.billItem, posting.period, micros);
    }

    static void insertCharge(Transaction sql, List<Object> row) {
        int taxColumn = row.size() - 2;
        sql.update(INSERT_CHARGE, row.subList(0, taxColumn).toArray());
        if (((Number) row.get(taxColumn)).longValue() != 0) {
            sql.update("INSERT INTO charge_tax VALUES (?, ?, ?)", row.getFirst(), row.get(taxColumn), row.getLast());
        }
    }

    /** Usage that ran wholly in another month gets lines that name that month. */
    private Optional<YearMonth> earlierMonth(Posting posting) {
        TaxRules rules = policy.taxRules();
        return Optional.of(YearMonth.from(rules.date(posting.period.fromS())))
                .filter(month -> posting.type == GridEntryType.USAGE
                        && posting.period.toS() <= rules.startS(month.plusMonths(1))
                        && !month.equals(YearMonth.from(rules.date(clock.nowS()))));
    }

    static void addEarning(Transaction sql, Item month, long micros) {
        sql.update(
                "INSERT INTO earning VALUES (?, ?, ?) ON CONFLICT (account, month) DO UPDATE SET micros = earning.micros + excluded.micros",
                month.accountId(),
                month.text(),
                micros);
    }

    /** A principal's commission is its margin, and so on no invoice. */
    private void invoiceCommission(Item item, long suppliedS, long micros) {
        if (!policy.taxRules().is(TaxRules.Role.PRINCIPAL)) {
            TaxTerms terms =
                    policy.taxRules().sale(new BillingRegister(transactions.sql()).of(item.accountId()), suppliedS);
            enter(item, PaperSeries.COMMISSION, terms, TaxEntry.Posting.COMMISSION.under(terms), micros);
        }
    }

    private void enter(Item item, PaperSeries series, TaxTerms terms, TaxEntry.Posting books, long micros) {
        TaxEntry.Heading heading =
                new TaxEntry.Heading(item.accountId(), series, policy.settings().currency(), 0, terms, books);
        new TaxLedger(transactions.sql())
                .add(
                        new TaxEntry(heading, item.text(), micros),
                        policy.taxRules().date(clock.nowS()));
    }

    /** Adds stored files to the invoice of this month. Their line has lease and cluster 0, and otherwise is like a disk's. */
    private List<Object> charge(StorageSale sale, Period period) {
        long nowS = clock.nowS();
        List<Object> row = new ArrayList<>(List.of(0, sale.accountId(), 0, 0, Lease.DISK_MODEL, Tier.STANDARD.name()));
        row.addAll(List.of("USAGE", period.fromS(), period.toS(), period.quantity(), nowS, nowS));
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
        row.addAll(List.of(taxMicros, taxMicros == 0 ? 0 : sale.terms().bps()));
        return row;
    }

    private List<Object> charge(BillItem item, Period period, long micros) {
        Document subject = item.subject();
        long unitS = subject instanceof Lease && isMetered(item.kind()) ? period.quantity() : 0;
        if (micros == 0 && unitS == 0) {
            return List.of();
        }
        long nowS = clock.nowS();
        long fromS = period.toS() == 0 ? nowS : period.fromS();
        long toS = period.toS() == 0 ? nowS : period.toS();
        List<Object> row = new ArrayList<>(List.of(subject.id, subject.accountId));
        if (subject instanceof Lease lease) {
            lease.billedMicros += micros;
            lease.billedUnitS += unitS;
            budgets.accept(lease, micros);
            row.addAll(List.of(lease.seller, lease.clusterAt(fromS), lease.model, lease.tier.name()));
        } else if (subject instanceof FirmContract contract) {
            row.addAll(List.of(contract.provider.accountId, contract.clusterId, contract.model, Tier.STANDARD.name()));
        }
        long billedS = item.kind() == BillItem.Kind.USAGE ? fromS : nowS;
        row.addAll(List.of(item.kind().name(), fromS, toS, unitS, nowS, billedS));
        Sale sale = item.sale();
        if (sale == null) {
            sale = item(subject, item.kind(), nowS, 0).sale();
            sale.addWithoutSupply(subject.accountId, micros);
        }
        row.addAll(List.of(sale.taxMicros(), sale.taxMicros() == 0 ? 0 : sale.maxBps()));
        return row;
    }
}
