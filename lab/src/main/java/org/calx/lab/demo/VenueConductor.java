package org.calx.lab.demo;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.calx.api.client.ExchangeClient;
import org.calx.model.MarketPhase;
import org.calx.model.RejectReason;
import org.calx.model.VenueLimits;
import org.calx.operations.day.DayListener;
import org.calx.operations.day.DayPlan;
import org.calx.operations.day.DayRunner;
import org.calx.operations.day.DayStep;
import org.calx.operations.duty.DutyTiers;
import org.calx.view.VenueMirror;

/**
 * The demo's operator: founds the venue, or completes what it lacks, and then runs its days by {@link DemoCalendar} as any
 * venue's are run.
 */
final class VenueConductor implements DayListener {

    /**
     * At a minute a day, some 160 are listed in 22 minutes, most of them options. These may take half of the room, which is a day and a
     * half; the months are listed for more than a week after that.
     */
    private static final int MAX_INSTRUMENTS = 32_768;

    private static final VenueLimits LIMITS = limits();

    private enum Stage {
        OPENING_VENUE,
        SETTING_UP,
        RUNNING
    }

    private final ExchangeClient operator;
    private final VenueMirror venue;
    private final StepRunner steps;
    private final VenueSetup setup;
    private final List<DemoProduct> products;
    private final DemoStatistics statistics;
    private final Consumer<String> notices;
    private final LocalDate startDate;
    private final long dayNs;
    private final DemoClock clock;
    private final DayRunner days;

    private Stage stage = Stage.OPENING_VENUE;
    private LocalDate noticedDate;
    private boolean isHalted;

    /**
     * A conductor that has ordered nothing yet.
     *
     * @param publisher sends marks and risk arrays
     * @param venue is told the operator's events
     * @param config has the real length of a day, by which auctions and marks last
     * @param pace how fast days pass now
     */
    VenueConductor(
            ExchangeClient operator,
            ExchangeClient publisher,
            VenueMirror venue,
            List<DemoProduct> products,
            DemoRoster roster,
            LocalDate startDate,
            DemoConfig config,
            DemoPace pace,
            DemoStatistics statistics,
            Consumer<String> notices) {
        dayNs = config.dayNs();
        this.operator = operator;
        this.venue = venue;
        this.products = products;
        this.statistics = statistics;
        this.notices = notices;
        this.startDate = startDate;
        steps = new StepRunner(statistics);
        setup = new VenueSetup(operator, venue, products, roster, startDate);
        clock = new DemoClock(operator, venue, pace);
        DayPlan plan = new DayPlan(
                venue,
                DemoCalendar.withProducts(
                        products.stream()
                                .collect(Collectors.toMap(
                                        product -> product.spec().code(), Function.identity())),
                        dayNs),
                new DemoPrices(venue, products, publisher, VolatilityNews.of(config))
                        .and(new DutyTiers(venue, null))
                        .and(new DemoPayoffs(venue)));
        days = new DayRunner(operator, venue, plan, clock::now, this);
        appendOpening();
        steps.then("read the state", batch -> batch.add("image", operator.requestImage()));
    }

    private static VenueLimits limits() {
        VenueLimits usual = VenueLimits.defaults();
        return new VenueLimits(
                usual.maxAccounts(),
                MAX_INSTRUMENTS,
                usual.maxOrders(),
                usual.maxOrdersPerAccount(),
                usual.maxFillsPerCommand(),
                usual.commandWindow(),
                usual.clientOrderIdWindow());
    }

    private void appendOpening() {
        steps.then(
                "open the venue",
                batch -> batch.add("opening", operator.openVenue(LIMITS)),
                RejectReason.VENUE_ALREADY_OPEN);
    }

    /** The date that both markets have reached, or will trade for first. */
    LocalDate businessDate() {
        return venue.listings().markets().stream()
                .map(market -> LocalDate.ofEpochDay(market.businessDay()))
                .min(LocalDate::compareTo)
                .orElse(startDate);
    }

    /** Whether the trading programs' accounts and senders exist. */
    boolean isSetUp() {
        return stage == Stage.RUNNING;
    }

    /** Sends what is due. @param nowNs a clock that never goes back; @return work done */
    int doWork(long nowNs) {
        int work = steps.doWork();
        if (!steps.isIdle()) {
            return work;
        }
        switch (stage) {
            case OPENING_VENUE -> {
                if (venue.isReady()) {
                    setup.appendTo(steps, dayNs);
                    stage = Stage.SETTING_UP;
                } else {
                    // The image goes on with each command in the log, and there may be no others: ask to open again.
                    appendOpening();
                }
                work++;
            }
            case SETTING_UP -> stage = Stage.RUNNING;
            case RUNNING -> work += run(nowNs);
        }
        return work;
    }

    private int run(long nowNs) {
        if (!clock.isSet(nowNs)) {
            return 0;
        }
        tellHalts();
        tellPrices();
        return days.doWork(nowNs);
    }

    private void tellHalts() {
        boolean wasHalted = isHalted;
        isHalted = venue.listings().markets().stream().anyMatch(market -> market.phase() == MarketPhase.HALTED);
        if (isHalted != wasHalted) {
            notices.accept(
                    isHalted
                            ? "Trading is halted: " + clock.date() + " waits until the halt is lifted."
                            : "The halt is lifted: " + clock.date() + " goes on.");
        }
    }

    /** Says when the prices start over. */
    private void tellPrices() {
        LocalDate date = clock.date();
        if (!date.equals(noticedDate)) {
            LocalDate before = noticedDate == null ? DemoProduct.CALENDAR.previous(date) : noticedDate;
            for (DemoProduct product :
                    products.stream().filter(other -> !other.isDerived()).toList()) {
                product.index().noticeBetween(before, date).ifPresent(notice -> notices.accept(notice.text()));
            }
            noticedDate = date;
        }
    }

    @Override
    public void onDone(DayStep step, Instant now) {
        statistics.onOperatorOutcome(RejectReason.NONE);
    }

    /** It is tried again; a venue that is full of months is no news. */
    @Override
    public void onRefused(DayStep step, RejectReason reason) {
        statistics.onOperatorOutcome(reason);
        if (reason != RejectReason.CAPACITY_REACHED) {
            notices.accept(step.name() + " was rejected and will be retried: " + reason.text());
        }
    }
}
