package org.calx.grid.green;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Offsetting.Credit;
import org.calx.grid.api.Offsetting.CreditView;
import org.calx.grid.api.Offsetting.ImportCredits;
import org.calx.grid.api.Offsetting.OfferCredits;
import org.calx.grid.api.Offsetting.Offset;
import org.calx.grid.api.Offsetting.OffsetEmissions;
import org.calx.grid.money.Escrow;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Texts;

/** Carbon credits: imported once by serial, split to the gram, and retired once against a lease's emissions. */
public final class CarbonCredits {
    private static final long GRAMS_PER_TONNE = 1_000_000;
    private static final int MAX_LISTED = 1_000;

    private final Grid grid;
    private final Carbon carbon;
    private final Lots lots;

    /** Keeps the credits of this grid. */
    public CarbonCredits(Grid grid, Escrow escrow, Carbon carbon) {
        this.grid = grid;
        this.carbon = carbon;
        lots = new Lots(
                grid,
                escrow.journal(),
                new Lots.Kind("carbon credits", "carbon_credit", "grams", "project, vintage", Escrow.Kind.CREDITS),
                (_, _) -> {});
        escrow.onAnswer(Escrow.Kind.CREDITS, lots::onHold);
    }

    /** Imports those whose serial is new. @throws ApiException unless the caller is one of the venue's registries */
    public Outcome add(int callerId, ImportCredits request) {
        lots.requireRegistry(callerId, request.accountId());
        int year = Instant.ofEpochSecond(grid.nowS()).atOffset(ZoneOffset.UTC).getYear();
        List<Rejection> rejected = new ArrayList<>();
        for (Credit each : request.credits()) {
            if (each.vintage() > year || each.serial().contains("#")) {
                rejected.add(new Rejection(each.serial(), "its vintage must have begun, and its serial has no #"));
            } else if (grid.sql()
                            .update(
                                    "INSERT INTO carbon_credit VALUES (?, ?, ?, ?, ?, ?, NULL, NULL, NULL) ON CONFLICT DO NOTHING",
                                    name(each.issuer()),
                                    name(each.serial()),
                                    name(each.project()),
                                    each.vintage(),
                                    each.tonnes() * GRAMS_PER_TONNE,
                                    request.accountId())
                    == 0) {
                rejected.add(new Rejection(each.serial(), "it has been imported before"));
            }
        }
        return new Outcome(request.credits().size() - rejected.size(), rejected);
    }

    private static String name(String text) {
        return Texts.line(text).strip().toUpperCase(Locale.ROOT);
    }

    /** Sets or clears the price of the account's credits. @throws ApiException if it has none of the project */
    public void offer(int accountId, OfferCredits offer) {
        Long micros = offer.price().map(price -> Amounts.micros("price", price)).orElse(null);
        if (grid.sql()
                        .update(
                                "UPDATE carbon_credit SET ask_micros = ? WHERE account = ? AND project = ? AND "
                                        + Lots.ACTIVE,
                                micros,
                                accountId,
                                name(offer.project()))
                == 0) {
            throw GridErrors.NOT_FOUND.because("you have no unretired credits of this project");
        }
    }

    /** The credits on offer, cheapest first, and then the account's others. */
    public List<CreditView> list(int accountId) {
        return grid.sql()
                .query(
                        """
            SELECT issuer, project, vintage, account, SUM(grams), COALESCE(ask_micros, -1), COALESCE(lease, 0) FROM carbon_credit
            WHERE account = ? OR ask_micros IS NOT NULL AND purchase IS NULL GROUP BY issuer, project, vintage, account, ask_micros, lease
            ORDER BY ask_micros IS NULL, ask_micros, lease IS NOT NULL, lease DESC, project, vintage, issuer, account LIMIT ?""",
                        row -> new CreditView(
                                row.getString(1),
                                row.getString(2),
                                row.getInt(3),
                                row.getInt(4) == accountId,
                                row.getLong(5),
                                Optional.of(row.getLong(6))
                                        .filter(micros -> micros >= 0)
                                        .map(Amounts::decimal),
                                Optional.of(row.getLong(7)).filter(id -> id != 0)),
                        accountId,
                        MAX_LISTED);
    }

    /** Covers what is left of the lease's emissions with the buyer's own credits, and then with the cheapest on offer. */
    public Offset offset(Lease lease, OffsetEmissions request) {
        long maxMicros = request.maxPrice()
                .map(price -> Amounts.micros("max_price", price))
                .orElse(-1L);
        long emissionsG = carbon.emissionsG(lease)
                .orElseThrow(() -> GridErrors.WRONG_STATE.because("lease " + lease.id
                        + " has no reported energy, or the venue does not know its region's carbon intensity"));
        lots.requireNoPurchase(lease);
        long retiredG = grid.sql().number("SELECT SUM(grams) FROM carbon_credit WHERE lease = ?", lease.id);
        String project = request.project().map(CarbonCredits::name).orElse("");
        Lots.Taken taken = lots.retireOrBuy(
                lease, lots.take(lease, emissionsG - retiredG, maxMicros, "? IN ('', project)", project));
        return new Offset(emissionsG, retiredG + taken.retired(), taken.buying(), Amounts.decimal(taken.costMicros()));
    }
}
