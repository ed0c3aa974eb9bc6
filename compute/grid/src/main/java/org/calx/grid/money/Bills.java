package org.calx.grid.money;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.calx.grid.api.Billing.Bill;
import org.calx.grid.api.Billing.GetBill;
import org.calx.grid.api.Billing.RentalTrade;
import org.calx.grid.api.Billing.Spending;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.internal.BilledWorkload;
import org.calx.grid.internal.CostApi.MonthlyCosts;
import org.calx.grid.internal.FirmContract;
import org.calx.grid.internal.LeaseMoney;
import org.calx.grid.internal.Rentals;
import org.calx.grid.internal.UsageMonths;
import org.calx.grid.internal.usage.UsageApi.CommitUsage;
import org.calx.grid.internal.usage.UsageApi.CommittedUsage;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.service.Invoice;
import org.calx.service.Vat;
import org.calx.service.internal.SharedFacts.Rental;
import org.calx.service.method.ApiException;

/** The record of what buyers were charged and providers earned, and the budgets that limit it. */
public final class Bills {
    private final Grid grid;

    /** What a charge is for. */
    public enum Kind {
        USAGE,
        CORRECTION,
        CREDIT,
        FEE
    }

    /** One line of a bill. @param micros negative for what the buyer gets back */
    record Charge(
            long id,
            long leaseId,
            long clusterId,
            String model,
            Tier tier,
            Kind kind,
            long fromS,
            long toS,
            long unitS,
            long micros) {}

    /** Keeps the bills of this grid. */
    public Bills(Grid grid) {
        this.grid = grid;
    }

    /** Adds a line to the buyer's bill, unless it is empty. */
    void charge(Lease lease, Kind kind, long fromS, long toS, long unitS, long micros) {
        if (unitS == 0 && micros == 0) {
            return;
        }
        new LeaseMoney(grid).bill(lease, unitS, micros);
        new UserBudgets(grid).charge(lease, micros);
        grid.sql()
                .update(
                        "INSERT INTO charge VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                        grid.sql().nextId("charge"),
                        lease.id,
                        lease.accountId,
                        lease.seller,
                        lease.clusterAt(fromS),
                        lease.model,
                        lease.tier.name(),
                        kind.name(),
                        fromS,
                        toS,
                        unitS,
                        micros,
                        grid.nowS(),
                        kind == Kind.USAGE ? fromS : grid.nowS());
    }

    /** Adds a line that belongs to a whole contract, and to none of its leases. */
    void charge(FirmContract contract, Kind kind, long fromS, long toS, long micros) {
        if (micros != 0) {
            grid.sql()
                    .update(
                            "INSERT INTO charge VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?, ?)",
                            grid.sql().nextId("charge"),
                            contract.id,
                            contract.accountId,
                            contract.provider.accountId,
                            contract.clusterId,
                            contract.model,
                            Tier.STANDARD.name(),
                            kind.name(),
                            fromS,
                            toS,
                            micros,
                            grid.nowS(),
                            grid.nowS());
        }
    }

    /** A loss on a resale is on no bill, and without this a budget could be spent again and again. */
    void lose(Lease sold, long micros) {
        if (micros > 0) {
            new UserBudgets(grid).charge(sold, micros);
            grid.sql()
                    .update(
                            "INSERT INTO resale_loss VALUES (?, ?, ?) ON CONFLICT (account, month) DO UPDATE SET micros = resale_loss.micros + excluded.micros",
                            sold.accountId,
                            thisMonth().toString(),
                            micros);
        }
    }

    /** Adds to a provider's earnings of this month. */
    void earn(int accountId, long micros) {
        grid.sql()
                .update(
                        "INSERT INTO earning VALUES (?, ?, ?) ON CONFLICT (account, month) DO UPDATE SET micros = earning.micros + excluded.micros",
                        accountId,
                        thisMonth().toString(),
                        micros);
    }

    /** Takes the venue's share off a seller's earnings of this month. */
    void takeCommission(int accountId, long micros) {
        earn(accountId, -micros);
        grid.sql()
                .update(
                        "INSERT INTO commission VALUES (?, ?, ?) ON CONFLICT (account, month) DO UPDATE SET micros = commission.micros + excluded.micros",
                        accountId,
                        thisMonth().toString(),
                        micros);
    }

    /** Notes the bill's month in which a payment's usage ran. A correction that spans months belongs to none. */
    void noteUsageMonth(int accountId, long fromS, long toS, long micros, long commissionMicros) {
        if (toS <= monthEndS(fromS)) {
            YearMonth month = YearMonth.from(Instant.ofEpochSecond(fromS).atZone(billZone()));
            new UsageMonths(grid.sql(), accountId, thisMonth()).add(month, micros, commissionMicros);
        }
    }

    /** A provider's earnings, of this month or of all time. */
    public long earnedMicros(int accountId, boolean allTime) {
        return grid.sql()
                .number(
                        "SELECT SUM(micros) FROM earning WHERE account = ? AND month >= ?",
                        accountId,
                        allTime ? "" : thisMonth().toString());
    }

    /** An account's budget and what counts against it. */
    public Spending spending(Account account) {
        return new Spending(
                Optional.ofNullable(account.budgetMicros).map(Amounts::decimal),
                Amounts.decimal(billedMicros(account)),
                Amounts.decimal(account.heldMicros()));
    }

    /** @throws ApiException if holding this much more would exceed the account's budget, or that of the user who asks */
    public void checkBudget(int accountId, long micros) {
        new UserBudgets(grid).check(accountId, micros);
        Account account = grid.accounts.get(accountId);
        if (account == null || account.budgetMicros == null) {
            return;
        }
        long leftMicros = Math.max(0, account.budgetMicros - billedMicros(account) - account.heldMicros());
        if (micros > leftMicros) {
            throw GridErrors.OVER_BUDGET.because("this costs up to %s, and %s is left of the monthly budget of %s"
                    .formatted(
                            Amounts.decimal(micros),
                            Amounts.decimal(leftMicros),
                            Amounts.decimal(account.budgetMicros)));
        }
    }

    private long billedMicros(Account account) {
        return grid.sql()
                        .number(
                                "SELECT SUM(micros) FROM charge WHERE account = ? AND booked_s >= ?",
                                account.accountId,
                                startS(thisMonth()))
                + grid.sql()
                        .number(
                                "SELECT micros FROM resale_loss WHERE account = ? AND month = ?",
                                account.accountId,
                                thisMonth().toString());
    }

    /** A page of a month's charges: the usage that ran in it, and what else was booked in it. */
    public Bill bill(int accountId, GetBill request) {
        YearMonth month = request.month()
                .map(Bills::month)
                .orElseGet(
                        () -> YearMonth.from(Instant.ofEpochSecond(grid.nowS()).atZone(billZone())));
        List<Charge> charges = grid.sql()
                .query(
                        """
            SELECT id, lease, cluster, model, tier, kind, from_s, to_s, unit_s, micros FROM charge
            WHERE account = ? AND billed_s >= ? AND billed_s < ? AND id < ? ORDER BY id DESC LIMIT ?""",
                        row -> new Charge(
                                row.getLong(1),
                                row.getLong(2),
                                row.getLong(3),
                                row.getString(4),
                                Tier.valueOf(row.getString(5)),
                                Kind.valueOf(row.getString(6)),
                                row.getLong(7),
                                row.getLong(8),
                                row.getLong(9),
                                row.getLong(10)),
                        accountId,
                        billStartS(month),
                        billStartS(month.plusMonths(1)),
                        request.paging().below(),
                        request.paging().count());
        Focus focus = new Focus(grid.settings, accountId, billStartS(month), billStartS(month.plusMonths(1)));
        return new Bill(
                charges.stream()
                        .flatMap(charge -> focus.rows(charge, grid.cluster(charge.clusterId()), grid.vat).stream()
                                .map(BilledWorkload.of(grid, charge.leaseId())::addTo)
                                .map(row -> "Usage".equals(row.get("ChargeCategory")) ? withHedge(charge, row) : row))
                        .toList(),
                request.paging().after(charges, Charge::id));
    }

    /** A month's costs by workload and person. Internal: not a supported API. */
    public MonthlyCosts costs(int accountId, Optional<String> month) {
        YearMonth thisMonth = YearMonth.from(Instant.ofEpochSecond(grid.nowS()).atZone(billZone()));
        return new CostReport(grid, this, accountId).of(month.map(Bills::month).orElse(thisMonth), thisMonth);
    }

    private Map<String, String> withHedge(Charge charge, Map<String, String> row) {
        grid.sql()
                .first(
                        "SELECT all_in_micros FROM traded_lease WHERE lease = ? AND all_in_micros IS NOT NULL",
                        found -> found.getLong(1),
                        charge.leaseId())
                .ifPresent(micros -> row.merge(
                        "ChargeDescription",
                        "; " + Amounts.decimal(micros) + " an hour with the hedge",
                        String::concat));
        return row;
    }

    /** The data of a month's invoice, with or without VAT, with a line for each model and kind of charge. */
    public Invoice invoice(int accountId, Invoice.Request request) {
        Vat vat = grid.vat.orElseGet(() -> Vat.none(grid.settings.issuer()));
        YearMonth month = request.yearMonth();
        List<Vat.Charged> charges = grid.sql()
                .query(
                        """
SELECT model, kind, SUM(unit_s), SUM(micros) FROM charge WHERE account = ? AND billed_s >= ? AND billed_s < ?
GROUP BY model, kind ORDER BY model, kind DESC""",
                        row -> charged(
                                row.getString(1), Kind.valueOf(row.getString(2)), row.getLong(3), row.getLong(4)),
                        accountId,
                        billStartS(month),
                        billStartS(month.plusMonths(1)));
        return vat.invoice(
                "compute",
                accountId,
                request,
                grid.settings.currency(),
                charges,
                Instant.ofEpochSecond(billedUntilS(accountId)));
    }

    /** A month is complete only once all of its usage is billed. */
    long billedUntilS(int accountId) {
        return grid.leases.open().stream()
                .filter(lease -> lease.accountId == accountId && lease.settledS < lease.endS)
                .mapToLong(lease -> lease.settledS)
                .reduce(grid.nowS(), Math::min);
    }

    /** A month's bill as signed commitments. Internal: not a supported API. */
    public CommittedUsage commit(int accountId, CommitUsage request) {
        return new UsageStatements(grid, this).commit(accountId, month(request.month()), request);
    }

    private static YearMonth month(String text) {
        if (!text.matches("\\d{4}-(0[1-9]|1[0-2])")) {
            throw ApiException.invalid("month", "must be a month such as 2027-01");
        }
        return YearMonth.parse(text);
    }

    private static Vat.Charged charged(String model, Kind kind, long unitS, long micros) {
        boolean isTime = kind == Kind.USAGE || kind == Kind.CORRECTION;
        return new Vat.Charged(
                model + " rental"
                        + (kind == Kind.USAGE ? "" : ": " + kind.name().toLowerCase(Locale.ROOT)),
                Optional.of(BigDecimal.valueOf(unitS)
                                .divide(BigDecimal.valueOf(Amounts.HOUR_S), 6, RoundingMode.HALF_EVEN))
                        .filter(_ -> isTime),
                Optional.of(
                                Enrolment.CPU.equals(model)
                                        ? "core-hour"
                                        : Lease.DISK_MODEL.equals(model) ? "GB-hour" : "GPU-hour")
                        .filter(_ -> isTime),
                micros);
    }

    /** A bill covers the month of its invoice. */
    private ZoneId billZone() {
        return grid.vat.map(Vat::zone).orElse(ZoneOffset.UTC);
    }

    /** When the bill's month of a moment ends. */
    long monthEndS(long timeS) {
        return billStartS(
                YearMonth.from(Instant.ofEpochSecond(timeS).atZone(billZone())).plusMonths(1));
    }

    long billStartS(YearMonth month) {
        return month.atDay(1).atStartOfDay(billZone()).toEpochSecond();
    }

    /** The spot and on-demand rentals that unrelated parties agreed on a UTC day outside the lease book, by cluster, model and tier. */
    public List<RentalTrade> trades(LocalDate date) {
        return trades(date, Set.of(Rentals.ON_DEMAND, Rentals.SPOT));
    }

    List<RentalTrade> trades(LocalDate date, Set<String> terms) {
        record Key(long clusterId, String model, Tier tier) {}
        Map<Key, List<Rental>> byKey = new TreeMap<>(Comparator.comparingLong(Key::clusterId)
                .thenComparing(Key::model)
                .thenComparing(key -> key.tier().name()));
        for (Rental rental : new Rentals(grid).ofDay(date)) {
            Lease lease = grid.leases.find(rental.leaseId()).orElseThrow();
            if (!lease.isTraded && terms.contains(rental.term())) {
                byKey.computeIfAbsent(
                                new Key(lease.clusterAt(lease.startS), lease.model, lease.tier), _ -> new ArrayList<>())
                        .add(rental);
            }
        }
        return byKey.entrySet().stream()
                .map(entry -> trade(
                        grid.cluster(entry.getKey().clusterId()), entry.getKey().tier(), entry.getValue()))
                .toList();
    }

    private RentalTrade trade(Cluster cluster, Tier tier, List<Rental> rentals) {
        BigDecimal unitS = BigDecimal.valueOf(
                rentals.stream().mapToLong(Rental::gpuSeconds).sum());
        BigDecimal weightedPrices = rentals.stream()
                .map(rental -> Amounts.decimal(rental.priceMicros()).multiply(BigDecimal.valueOf(rental.gpuSeconds())))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return new RentalTrade(
                cluster.name,
                groupDigest(cluster.accountId),
                cluster.region,
                rentals.getFirst().model(),
                tier,
                weightedPrices.divide(unitS, 4, RoundingMode.HALF_EVEN),
                unitS.divide(BigDecimal.valueOf(Amounts.HOUR_S), 6, RoundingMode.HALF_EVEN),
                cluster.simulated);
    }

    String groupDigest(int accountId) {
        return Digests.hex(group(accountId)).substring(0, 12);
    }

    String group(int accountId) {
        int party = grid.relations.partyOf(accountId);
        Account account = grid.accounts.get(party);
        return account == null || account.group.isEmpty() ? "account " + party : "group " + account.group;
    }

    private YearMonth thisMonth() {
        return YearMonth.from(Instant.ofEpochSecond(grid.nowS()).atOffset(ZoneOffset.UTC));
    }

    private static long startS(YearMonth month) {
        return month.atDay(1).atStartOfDay().toEpochSecond(ZoneOffset.UTC);
    }
}
