package org.calx.view;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.GapRecorded;
import org.calx.model.ClockRate;
import org.calx.model.Currency;
import org.calx.model.PaymentReference;
import org.calx.model.ProtocolVersion;
import org.calx.model.VenueLimits;
import org.calx.model.internal.GapRules;

/** The venue itself: how its clock runs, what its protocol is, how much it holds. */
public final class VenueView {
    private static final int RATE_DIGITS = 6;

    private final Changes changes;
    private VenueLimits limits;
    private int protocolVersion = ProtocolVersion.FIRST.number();
    private long venueBaseNs;
    private long logBaseNs;
    private long rateNumerator = 1;
    private long rateDenominator = 1;
    private long marginCallTimeNs;
    private volatile List<GapRecorded> gaps = List.of();
    private final Map<Currency, InterestView> interest = new TreeMap<>();

    VenueView(Changes changes) {
        this.changes = changes;
    }

    boolean apply(ExchangeEvent event, long sequence, long timestampNs) {
        switch (event) {
            case ExchangeEvent.VenueOpened e -> limits = e.limits();
            case ExchangeEvent.LimitsRaised e -> limits = e.limits();
            case ExchangeEvent.ProtocolVersionSet e -> protocolVersion = e.version();
            case ExchangeEvent.VenueClockSet e -> {
                venueBaseNs = e.venueBaseNs();
                logBaseNs = e.logBaseNs();
                rateNumerator = e.rateNumerator();
                rateDenominator = e.rateDenominator();
                changes.venue = true;
            }
            case GapRecorded e -> addGap(e);
            case ExchangeEvent.MarginCallTimeSet e -> marginCallTimeNs = e.durationNs();
            case ExchangeEvent.InterestRateSet e ->
                interest.put(
                        e.currency(),
                        new InterestView(
                                e.rateMillionths(), interest(e.currency()).paidUntilDay()));
            case ExchangeEvent.InterestPaid e ->
                interest.put(
                        e.currency(), new InterestView(interest(e.currency()).rateMillionths(), e.untilDay()));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Its capacities, null before it is open. */
    public VenueLimits limits() {
        return limits;
    }

    /** Number of its {@link ProtocolVersion}, from 1. */
    public int protocolVersion() {
        return protocolVersion;
    }

    /** How long accounts have to meet a margin call, venue time; 0 if none are made. */
    public long marginCallTimeNs() {
        return marginCallTimeNs;
    }

    /** What cash in a currency bears. */
    public InterestView interest(Currency currency) {
        return interest.getOrDefault(currency, InterestView.NONE);
    }

    /** Venue time that passes in a unit of log time, to six digits; 0 while the clock stands. */
    public BigDecimal clockRate() {
        BigDecimal exact = BigDecimal.valueOf(rateNumerator);
        return exact.divide(BigDecimal.valueOf(rateDenominator), RATE_DIGITS, RoundingMode.HALF_UP);
    }

    /** Venue time at a log time, both nanoseconds since 1970-01-01. */
    public long venueTimeNs(long logNs) {
        return ClockRate.scaled(logNs, logBaseNs, rateNumerator, rateDenominator, venueBaseNs, false);
    }

    private void addGap(GapRecorded gap) {
        List<GapRecorded> known = new ArrayList<>(gaps);
        known.removeIf(each -> each.gapId() == gap.gapId());
        if (known.size() == GapRules.KEPT_GAPS) {
            known.remove(known.stream()
                    .filter(each -> !each.kind().losesEvents())
                    .findFirst()
                    .orElse(known.getFirst()));
        }
        known.add(gap);
        known.sort(Comparator.comparingLong(GapRecorded::gapId));
        gaps = List.copyOf(known);
    }

    /** The latest gaps in its history, oldest first. Any thread may ask. */
    public List<GapRecorded> gaps() {
        return gaps;
    }

    /** New customers get account numbers above this one, since a lost history may have used the others; 0 without a loss. */
    public int lastSkippedAccountId() {
        return gaps.isEmpty() ? 0 : gaps.getLast().lastAccountId();
    }

    /** How much of the capacity for accounts only makes up for skipped numbers. */
    public int skippedAccounts() {
        return gaps.isEmpty() ? 0 : gaps.getLast().skippedAccounts();
    }

    /** The reference by which an account pays in. It names the last loss before the account was opened. Any thread may ask. */
    public String depositReference(int accountId) {
        return PaymentReference.ofDeposit(
                accountId,
                gaps.stream()
                        .filter(gap -> gap.kind().losesEvents() && gap.lastAccountId() < accountId)
                        .mapToLong(gap -> GapRules.lastRareNumber(gap.toNs()))
                        .max()
                        .orElse(0));
    }
}
