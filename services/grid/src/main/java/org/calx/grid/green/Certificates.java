package org.calx.grid.green;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.grid.api.Green.Certificate;
import org.calx.grid.api.Green.Holding;
import org.calx.grid.api.Green.Import;
import org.calx.grid.api.Green.Matched;
import org.calx.grid.api.Green.OfferCertificates;
import org.calx.grid.api.GridErrors;
import org.calx.grid.money.Escrow;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Texts;
import org.calx.model.RejectReason;
import org.calx.service.method.ApiException;

/**
 * Hourly energy certificates: imported once by serial, split as needed, and retired once against a lease's energy of the same region and
 * hour. A part keeps its serial, followed by {@code #} and the Wh that were left before it was split off.
 */
public final class Certificates {
    private static final long WH_PER_MWH = 1_000_000;
    private static final String ACTIVE = "lease IS NULL AND purchase IS NULL";

    private final Grid grid;
    private final Escrow escrow;

    private record Row(String issuer, String serial, long wh, int accountId, long askMicros) {
        long costMicros() {
            return Math.ceilDiv(wh * askMicros, WH_PER_MWH);
        }
    }

    /** Keeps the certificates of this grid. */
    public Certificates(Grid grid, Escrow escrow) {
        this.grid = grid;
        this.escrow = escrow;
    }

    /** Imports those whose serial is new. @throws ApiException unless the caller is one of the venue's registries */
    public Outcome add(int callerId, Import request) {
        if (!grid.settings.registries().contains(Integer.toString(callerId))) {
            throw GridErrors.NOT_AUTHORISED.because(
                    "only the accounts in the venue's certificate-registries import certificates");
        }
        if (grid.runtime.venue().accounts().find(request.accountId()).isEmpty()) {
            throw ApiException.invalid("account_id", "is no account of this venue");
        }
        List<Rejection> rejected = new ArrayList<>();
        for (Certificate each : request.certificates()) {
            if (each.hourS() % Amounts.HOUR_S != 0
                    || each.hourS() > grid.nowS()
                    || each.serial().contains("#")) {
                rejected.add(new Rejection(
                        each.serial(), "its hour must be a whole hour that has begun, and its serial has no #"));
            } else if (grid.sql()
                            .update(
                                    "INSERT INTO certificate VALUES (?, ?, ?, ?, ?, ?, ?, NULL, NULL, NULL) ON CONFLICT DO NOTHING",
                                    Texts.line(each.issuer()).strip().toUpperCase(Locale.ROOT),
                                    Texts.line(each.serial()).strip(),
                                    region(each.region()),
                                    each.hourS() / Amounts.HOUR_S,
                                    each.wh(),
                                    Texts.line(each.technology()),
                                    request.accountId())
                    == 0) {
                rejected.add(new Rejection(each.serial(), "it has been imported before"));
            }
        }
        return new Outcome(request.certificates().size() - rejected.size(), rejected);
    }

    private static String region(String text) {
        return Texts.line(text).strip().toUpperCase(Locale.ROOT);
    }

    /** Sets or clears the price of the account's certificates. */
    public void offer(int accountId, OfferCertificates offer) {
        grid.sql()
                .update(
                        "UPDATE certificate SET ask_micros = ? WHERE account = ? AND region = ? AND " + ACTIVE,
                        offer.price()
                                .map(price -> Amounts.micros("price", price))
                                .orElse(null),
                        accountId,
                        region(offer.region()));
    }

    /** An account's certificates by region. */
    public List<Holding> holdings(int accountId) {
        return grid.sql()
                .query(
                        """
            SELECT region, SUM(CASE WHEN lease IS NULL THEN wh ELSE 0 END),
                SUM(CASE WHEN lease IS NULL AND ask_micros IS NOT NULL THEN wh ELSE 0 END), SUM(CASE WHEN lease IS NULL THEN 0 ELSE wh END)
            FROM certificate WHERE account = ? GROUP BY region ORDER BY region""",
                        row -> new Holding(row.getString(1), row.getLong(2), row.getLong(3), row.getLong(4)),
                        accountId);
    }

    /** The lowest price of a MWh in each region, among certificates of the last 30 days. */
    public Map<String, Long> bestAsksMicros() {
        Map<String, Long> asks = new HashMap<>();
        grid.sql()
                .query(
                        "SELECT region, MIN(ask_micros) FROM certificate WHERE hour > ? AND ask_micros IS NOT NULL AND "
                                + ACTIVE + " GROUP BY region",
                        row -> asks.put(row.getString(1), row.getLong(2)),
                        grid.nowS() / Amounts.HOUR_S - Duration.ofDays(30).toHours());
        return asks;
    }

    /** Covers the lease's unmatched energy with the buyer's own certificates, and then with the cheapest on offer. */
    public Matched match(Lease lease, Optional<BigDecimal> maxPrice) {
        long maxMicros =
                maxPrice.map(price -> Amounts.micros("max_price", price)).orElse(-1L);
        if (grid.sql().number("SELECT COUNT(*) FROM certificate WHERE purchase = ?", lease.id) > 0) {
            throw GridErrors.WRONG_STATE.because(
                    "the exchange has yet to answer the last purchase for lease " + lease.id);
        }
        List<Row> taken = new ArrayList<>();
        lease.energyJ.forEach((region, hours) -> hours.forEach(
                (hour, joules) -> taken.addAll(take(lease, region, hour, joules / Amounts.HOUR_S, maxMicros))));
        List<Row> own =
                taken.stream().filter(row -> row.accountId() == lease.accountId).toList();
        List<Row> bought =
                taken.stream().filter(row -> row.accountId() != lease.accountId).toList();
        own.forEach(row -> retire(lease, row));
        long costMicros = bought.stream().mapToLong(Row::costMicros).sum();
        if (!bought.isEmpty()) {
            bought.forEach(row -> grid.sql()
                    .update(
                            "UPDATE certificate SET purchase = ? WHERE issuer = ? AND serial = ?",
                            lease.id,
                            row.issuer(),
                            row.serial()));
            escrow.hold(Escrow.Kind.CERTIFICATES, lease.accountId, costMicros, lease.id);
        }
        return new Matched(
                own.stream().mapToLong(Row::wh).sum(),
                bought.stream().mapToLong(Row::wh).sum(),
                Amounts.decimal(costMicros));
    }

    private List<Row> take(Lease lease, String region, long hour, long usedWh, long maxMicros) {
        long neededWh = usedWh
                - grid.sql()
                        .number(
                                "SELECT SUM(wh) FROM certificate WHERE region = ? AND hour = ? AND lease = ?",
                                region,
                                hour,
                                lease.id);
        List<Row> taken = new ArrayList<>();
        for (Row row : select(
                "region = ? AND hour = ? AND (account = ? OR ask_micros <= ?) AND " + ACTIVE
                        + " ORDER BY account <> ?, ask_micros, issuer, serial",
                region,
                hour,
                lease.accountId,
                maxMicros,
                lease.accountId)) {
            if (neededWh > 0 && (row.accountId() == lease.accountId || grid.maySell(row.accountId()))) {
                taken.add(row.wh() > neededWh ? split(row, neededWh) : row);
                neededWh -= row.wh();
            }
        }
        return taken;
    }

    private Row split(Row whole, long wh) {
        Row part = new Row(whole.issuer(), whole.serial() + "#" + whole.wh(), wh, whole.accountId(), whole.askMicros());
        grid.sql().update("""
            INSERT INTO certificate SELECT issuer, ?, region, hour, ?, technology, account, ask_micros, purchase, lease
            FROM certificate WHERE issuer = ? AND serial = ?""", part.serial(), wh, whole.issuer(), whole.serial());
        grid.sql()
                .update(
                        "UPDATE certificate SET wh = wh - ? WHERE issuer = ? AND serial = ?",
                        wh,
                        whole.issuer(),
                        whole.serial());
        return part;
    }

    private void retire(Lease lease, Row row) {
        grid.changed(lease).greenWh += row.wh();
        grid.sql()
                .update(
                        "UPDATE certificate SET lease = ?, account = ?, ask_micros = NULL, purchase = NULL WHERE issuer = ? AND serial = ?",
                        lease.id,
                        lease.accountId,
                        row.issuer(),
                        row.serial());
    }

    /** Takes the exchange's answer to the hold of a purchase. */
    public void onHold(Escrow.Movement hold, RejectReason reason) {
        Lease lease = grid.leases.find(hold.reference()).orElseThrow();
        if (reason != RejectReason.NONE) {
            grid.sql().update("UPDATE certificate SET purchase = NULL WHERE purchase = ?", lease.id);
            grid.note(lease, "no certificates were bought: " + reason.text());
            return;
        }
        Map<Integer, Long> owed = new TreeMap<>();
        for (Row row : select("purchase = ?", lease.id)) {
            owed.merge(row.accountId(), row.costMicros(), Long::sum);
            retire(lease, row);
        }
        owed.forEach((seller, micros) -> escrow.pay(lease.accountId, seller, micros, lease.id));
        grid.note(lease, "bought and retired certificates for " + Amounts.decimal(hold.micros()));
    }

    private List<Row> select(String condition, Object... arguments) {
        return grid.sql()
                .query(
                        "SELECT issuer, serial, wh, account, ask_micros FROM certificate WHERE " + condition,
                        row -> new Row(
                                row.getString(1), row.getString(2), row.getLong(3), row.getInt(4), row.getLong(5)),
                        arguments);
    }
}
