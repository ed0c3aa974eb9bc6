package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.venue.rent.ShownTerms;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Lease;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.PostedEntry;
import tools.jackson.databind.JsonNode;

/** No lease costs more than its quote, and bills, invoices and earnings show what the journals have. */
record Bills(Scene scene) implements Check {
    /** Reading all bills is costly, and a wrong one stays wrong. */
    private static final int EVERY_DAYS = 5;

    /** More than the deadline for reports and two dispute windows. */
    private static final long MAX_SETTLING_S = 2 * Draws.DAY_S;

    private static final long CENT_MICROS = 10_000;

    /** A customer's debt counts when it is stated, and the venue's when it is paid. Certificates are on no bill. */
    private static final Set<String> UNBILLED_TYPES = Set.of(
            GridEntryType.DEBT_PAYMENT.word(), GridEntryType.GREEN_PURCHASE.word(), GridEntryType.OUTAGE_USAGE.word());

    /** The finance service and a defaulter's estate show these on their own papers. */
    private static final Set<String> UNBILLED_PURPOSES = Set.of("titles", "set_off");

    @Override
    public void daily() {
        scene.deals.all().forEach(this::checkQuote);
        scene.deals.all().forEach(this::checkPunctual);
        if (scene.isEvery(EVERY_DAYS)) {
            scene.world.customers().forEach(this::checkPapers);
        }
    }

    private void checkQuote(Deal deal) {
        Lease lease = deal.stored();
        BigDecimal price = Money.ofMicros(Collections.max(lease.pricesMicros.values()));
        if (deal.maxPrice != null && price.compareTo(deal.maxPrice) > 0) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "rent-above-quote",
                    deal,
                    "was quoted at %s, and costs %s".formatted(deal.maxPrice, price));
        }
        BigDecimal total = Money.ofMicros(deal.paidMicros(GridEntryType.USAGE)
                + deal.paidMicros(GridEntryType.RELEASE_FEE)
                + scene.store.heldMicros(lease, "rent")
                - deal.refundedMicros());
        if (deal.maxTotal != null && Money.exceeds(total, deal.maxTotal)) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "total-above-quote",
                    deal,
                    "was to cost at most %s, but %s is paid and held".formatted(deal.maxTotal, total));
        }
    }

    /** A disk is paid only once it is shown to exist, so it is due at its end. */
    private void checkPunctual(Deal deal) {
        Lease lease = deal.stored();
        long dueS = scene.nowS() - MAX_SETTLING_S;
        boolean isLate = deal.isOfMachines() ? lease.settledS < dueS : lease.endS < dueS;
        if (lease.isOpen()
                && lease.dispute == null
                && scene.judgesIfCalm("rent-overdue", dueS, scene.nowS())
                && isLate
                && lease.payableAtS < dueS + Draws.DAY_S) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "rent-overdue",
                    deal,
                    "is " + lease.state + ", with hours that are unsettled after two days");
        }
    }

    void checkPapers(Customer customer) {
        int entryCount = scene.world.entries().of(JournalFeed.GRID).size();
        List<JsonNode> rows = new ArrayList<>();
        List<JsonNode> invoices = new ArrayList<>();
        YearMonth last = YearMonth.from(scene.world.today().plusDays(1));
        for (YearMonth month = YearMonth.from(scene.world.setup().firstDate());
                !month.isAfter(last);
                month = month.plusMonths(1)) {
            rows.addAll(customer.api().readAll(GRID + "get_bill", "rows", "'month': '%s'", month));
            invoices.add(customer.api()
                    .read(GRID + "get_invoice", "'month': '%s', 'buyer': {'name': '%s'}", month, customer));
        }
        long earnedMicros = ShownTerms.micros(
                customer.api().read(GRID + "get_fleet", "").get("earned").decimalValue());
        if (entryCount != scene.world.entries().of(JournalFeed.GRID).size()) {
            // The papers have changed while they were read.
            scene.world.tally().skipped("bills");
            return;
        }
        scene.world.tally().judged("bills");
        compare(
                customer,
                "earnings less bills",
                earnedMicros - billedMicros(rows),
                postedMicros(customer.accountId()),
                0);
        // Each line of an invoice is rounded to cents, and one that rounds to nothing is left out.
        long lines = invoices.stream()
                .mapToLong(invoice -> invoice.get("lines").size() + 1)
                .sum();
        compare(
                customer,
                "invoices",
                ShownTerms.micros(Rows.sum(invoices.stream(), "gross")),
                billedMicros(rows),
                lines * CENT_MICROS);
        scene.deals
                .all()
                .filter(deal -> deal.buyer == customer && deal.stored().origin != Lease.Origin.AUCTION)
                .forEach(deal -> {
                    List<JsonNode> own = rows.stream()
                            .filter(Rows.where("ResourceId", "lease-" + deal.id()))
                            .toList();
                    compare(deal, "a bill", billedMicros(own), deal.stored().billedMicros, 0);
                    compare(
                            deal,
                            "billed unit-seconds",
                            own.stream()
                                    .mapToLong(row -> row.path("x_UnitSeconds").asLong(0))
                                    .sum(),
                            deal.postedUnitS(GridEntryType.USAGE, GridEntryType.CORRECTION),
                            0);
                });
    }

    private static long billedMicros(List<JsonNode> rows) {
        return rows.stream()
                .mapToLong(row ->
                        ShownTerms.micros(new BigDecimal(row.get("BilledCost").asString())))
                .sum();
    }

    /** What the journals give an account, less what they take from it. */
    private long postedMicros(int accountId) {
        long micros = 0;
        for (PostedEntry posted : scene.world.entries().of(JournalFeed.GRID)) {
            Entry entry = posted.entry();
            for (Leg leg : entry.legs()) {
                if (!UNBILLED_TYPES.contains(entry.type()) && !UNBILLED_PURPOSES.contains(leg.purpose())) {
                    micros += scene.store.ownerId(entry.deal(), leg.to()) == accountId ? leg.micros() : 0;
                    micros -= scene.store.ownerId(entry.deal(), leg.from()) == accountId ? leg.micros() : 0;
                }
            }
        }
        return micros;
    }

    private void compare(Object subject, String what, long shown, long expected, long rounding) {
        if (Math.abs(shown - expected) > rounding) {
            scene.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "bill-differs",
                    subject,
                    "has %s of %d instead of %d".formatted(what, shown, expected));
        }
    }
}
