package org.calx.grid.green;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.Green.Certificate;
import org.calx.grid.api.Green.Holding;
import org.calx.grid.api.Green.Import;
import org.calx.grid.api.Green.Matched;
import org.calx.grid.api.Green.OfferCertificates;
import org.calx.grid.money.Escrow;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Texts;
import org.calx.model.RejectReason;

/**
 * Hourly energy certificates: imported once by serial, split as needed, and retired once against a lease's energy of the same region and
 * hour. A part keeps its serial, followed by {@code #} and the Wh that were left before it was split off.
 */
public final class Certificates {
    private static final String ACTIVE = Lots.ACTIVE;

    private final Grid grid;
    private final Lots lots;

    /** Keeps the certificates of this grid. */
    public Certificates(Grid grid, Escrow escrow) {
        this.grid = grid;
        lots = new Lots(
                grid,
                escrow.journal(),
                new Lots.Kind(
                        "certificates", "certificate", "wh", "region, hour, technology", Escrow.Kind.CERTIFICATES),
                Lease::addGreenWh);
    }

    /** Imports those whose serial is new. @throws ApiException unless the caller is one of the venue's registries */
    public Outcome add(int callerId, Import request) {
        lots.requireRegistry(callerId, request.accountId());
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
        lots.requireNoPurchase(lease);
        List<Lots.Lot> taken = new ArrayList<>();
        lease.energyJ.forEach((region, hours) -> hours.forEach(
                (hour, joules) -> taken.addAll(take(lease, region, hour, joules / Amounts.HOUR_S, maxMicros))));
        Lots.Taken sums = lots.retireOrBuy(lease, taken);
        return new Matched(sums.retired(), sums.buying(), Amounts.decimal(sums.costMicros()));
    }

    private List<Lots.Lot> take(Lease lease, String region, long hour, long usedWh, long maxMicros) {
        long neededWh = usedWh
                - grid.sql()
                        .number(
                                "SELECT SUM(wh) FROM certificate WHERE region = ? AND hour = ? AND lease = ?",
                                region,
                                hour,
                                lease.id);
        return lots.take(lease, neededWh, maxMicros, "region = ? AND hour = ?", region, hour);
    }

    /** Takes the exchange's answer to the hold of a purchase. */
    public void onHold(Escrow.Movement hold, RejectReason reason) {
        lots.onHold(hold, reason);
    }
}
