package org.calx.operations.day;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.internal.env.Environment;
import org.calx.model.ClearingBounds;
import org.calx.model.RejectReason;
import org.calx.support.due.DueWork;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/**
 * Sends the steps that are due: those of one kind together, the next when all are answered and the plan has been made anew.
 *
 * <p>It holds nothing that another run would need. Two that run at the same time do each step once between them.
 */
public final class DayRunner {
    /** Refusals that say that somebody else has moved the day meanwhile; the plan then knows it. */
    private static final Set<RejectReason> OVERTAKEN = EnumSet.of(
            RejectReason.STALE_EPOCH,
            RejectReason.WRONG_PHASE,
            RejectReason.WRONG_BUSINESS_DATE,
            RejectReason.MARKET_HALTED,
            RejectReason.ALREADY_DEFINED,
            RejectReason.FIXING_FINAL,
            RejectReason.UNKNOWN_INSTRUMENT,
            RejectReason.INSTRUMENT_EXPIRED);

    /** The steps after which the core issues margin calls. */
    private static final Set<DayStep.Kind> CALLING = EnumSet.of(DayStep.Kind.SETTLE, DayStep.Kind.MARGIN_CALL);

    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long STEP_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long FIRST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MOST_AT_ONCE = 1_000;

    /** A step of the plan that the venue has rejected or a gate holds. @param step its {@link DayStep#name} */
    public record Blocked(String step, String reason) {}

    /** A step on its way. */
    private record Sent(DayStep step, CompletableFuture<CommandOutcome> outcome) {}

    /**
     * A step that was refused or held.
     *
     * @param reason the venue's, or its gate's words
     * @param times how often in a row for this reason
     * @param again when it is sent again, by the clock that never goes back
     */
    private record Refused(Object reason, int times, long again) {}

    /** A step whose gate is being tried; its market takes no other meanwhile. */
    private record AtGate(DayStep step, CompletableFuture<?> passed) {}

    private final ExchangeClient client;
    private final VenueMirror venue;
    private final DayPlan plan;
    private final LongFunction<Instant> clock;
    private final DayListener listener;
    private final ClosingMarks closingMarks;
    private final ExerciseWindow exerciseWindow;
    private final List<Sent> sent = new ArrayList<>();
    private final Map<String, Refused> refused = new HashMap<>();
    private final Map<MarketView, AtGate> atGates = new LinkedHashMap<>();
    private long lookedNs = Long.MIN_VALUE;

    /** The rejected or held steps that are tried once more before their pause is over, because a caller waits or a fixing has come. */
    private final Set<String> promptedSteps = new HashSet<>();

    /** Whether a fixing has come since the last look. It may let a rejected expiry pass. */
    private boolean hasNewFixing;

    /** What the last look has put off; null for nothing. */
    private String deferred;

    /**
     * A runner that has sent nothing.
     *
     * @param client sends; reads events into {@code venue}, and somebody polls it
     * @param clock venue time by the time that {@link #doWork} is given, such as {@link VenueTime#now}
     */
    public DayRunner(
            ExchangeClient client, VenueMirror venue, DayPlan plan, LongFunction<Instant> clock, DayListener listener) {
        this.client = client;
        this.venue = venue;
        this.plan = plan;
        this.clock = clock;
        this.listener = listener;
        closingMarks = new ClosingMarks(venue);
        client.addReader(closingMarks);
        client.addReader((_, _, _, event) -> hasNewFixing |= event instanceof ExchangeEvent.FixingPublished);
        exerciseWindow = new ExerciseWindow(client, venue);
    }

    /** Takes answers and sends what is due. @param nanoTime a clock that never goes back; @return work done */
    public int doWork(long nanoTime) {
        if (DueWork.isPrompted()) {
            promptedSteps.addAll(refused.keySet());
            lookedNs = Long.MIN_VALUE;
        }
        int work = takeSteps(nanoTime);
        if (DueWork.isAwaited()) {
            Stream.concat(
                            sent.stream().map(Sent::step),
                            atGates.values().stream().map(AtGate::step))
                    .findFirst()
                    .map(step -> "the step " + step.name())
                    .or(() -> Optional.ofNullable(deferred))
                    .ifPresent(DueWork::waitFor);
        }
        return work;
    }

    private int takeSteps(long nanoTime) {
        if (!sent.isEmpty()) {
            if (!sent.stream().allMatch(each -> each.outcome().isDone())) {
                return 0;
            }
            List<Sent> answered = List.copyOf(sent);
            sent.clear();
            answered.forEach(each -> onAnswer(each.step(), each.outcome().join(), nanoTime));
            if (wasLarge(answered)) {
                // Gateways take longer over the events than the core does, so they get time to keep up.
                lookedNs = nanoTime + STEP_PAUSE_NS - LOOK_NS;
                deferred = "the pause after a large step";
                return answered.size();
            }
        } else if (lookedNs != Long.MIN_VALUE && nanoTime - lookedNs < LOOK_NS || !venue.isReady()) {
            return 0;
        }
        // After the answers, because a rejection may be older than the fixing.
        if (hasNewFixing) {
            promptedSteps.addAll(refused.keySet());
            hasNewFixing = false;
        }
        lookedNs = nanoTime;
        deferred = null;
        Instant now = clock.apply(nanoTime);
        for (MarketView market : venue.listings().markets()) {
            List<DayStep> due = atGates.containsKey(market) ? List.of() : due(plan.next(market, now), now, nanoTime);
            if (!due.isEmpty() && due.getFirst().command() instanceof DayStep.Gated gated) {
                atGates.put(market, new AtGate(due.getFirst(), tried(gated.gate(), market)));
            }
            if (atGates.containsKey(market)) {
                due = passed(market, now, nanoTime);
            }
            if (!due.isEmpty()
                    && due.getFirst().kind() == DayStep.Kind.SETTLE
                    && closingMarks.isAwaited(market, nanoTime)) {
                deferred = "the closing marks of " + market.spec.code();
                continue;
            }
            if (exerciseWindow.holdsBack(market, due, nanoTime)) {
                deferred = "a gateway for exercise instructions in " + market.spec.code();
                continue;
            }
            if (!due.isEmpty() && CALLING.contains(due.getFirst().kind())) {
                FundRefunds.send(client, venue);
            }
            // New instruments are numbered after those that the venue tells, so one market lists at a time.
            if (!isListing(due) || sent.stream().noneMatch(each -> isListing(List.of(each.step())))) {
                due.forEach(step -> sent.add(new Sent(step, step.command().send(client))));
            }
        }
        return sent.size();
    }

    /** The steps of the present plan that have been tried without success and need attention, in the plan's order. */
    public List<Blocked> blocked(long nanoTime) {
        Instant now = clock.apply(nanoTime);
        List<Blocked> blocked = new ArrayList<>();
        for (MarketView market : venue.listings().markets()) {
            for (DayStep step : HeldExpiry.withoutUsualWaits(venue, plan.next(market, now), now)) {
                Refused last = refused.get(step.name());
                if (last != null) {
                    String why = last.reason() instanceof RejectReason reason ? reason.text() : (String) last.reason();
                    blocked.add(new Blocked(step.name(), why));
                }
            }
        }
        return blocked;
    }

    private CompletableFuture<?> tried(DayStep.Gate gate, MarketView market) {
        return CompletableFuture.completedFuture(client).thenCompose(sender -> gate.pass(market, sender));
    }

    /** The step at the market's gate, once it has passed; if it is held, the steps that do not wait for it. */
    private List<DayStep> passed(MarketView market, Instant now, long nanoTime) {
        if (!atGates.get(market).passed().isDone()) {
            return List.of();
        }
        AtGate tried = atGates.remove(market);
        if (!tried.passed().isCompletedExceptionally()) {
            return List.of(tried.step());
        }
        Throwable fault = tried.passed().exceptionNow();
        String why = fault.getMessage() == null ? fault.toString() : fault.getMessage();
        if (putOff(tried.step(), why, 0, nanoTime)) {
            listener.onHeld(tried.step(), why);
        }
        return due(plan.next(market, now), now, nanoTime).stream()
                .takeWhile(step -> !(step.command() instanceof DayStep.Gated))
                .toList();
    }

    private static boolean wasLarge(List<Sent> answered) {
        int holders = answered.stream().mapToInt(each -> holders(each.step())).sum();
        return holders > ClearingBounds.ACCOUNTS_PER_STEP / 2
                || answered.stream().anyMatch(each -> each.outcome().join().accepted() && !isComplete(each.step()));
    }

    private static int holders(DayStep step) {
        return step.command() instanceof DayStep.Repeated repeated ? repeated.holders() : 0;
    }

    private static boolean isComplete(DayStep step) {
        return !(step.command() instanceof DayStep.Repeated repeated)
                || repeated.isComplete().getAsBoolean();
    }

    private static boolean isListing(List<DayStep> steps) {
        return !steps.isEmpty() && steps.getFirst().kind() == DayStep.Kind.LIST;
    }

    /** The first that are due and not refused a moment ago, of one kind, and together no more work than one bounded command. */
    private List<DayStep> due(List<DayStep> next, Instant now, long nanoTime) {
        List<DayStep> due = new ArrayList<>();
        int holders = 0;
        for (DayStep step : next) {
            boolean isOther = !due.isEmpty() && due.getFirst().kind() != step.kind();
            if (isOther || due.size() + sent.size() >= MOST_AT_ONCE) {
                return due;
            }
            Environment.announceDue(step.due(), now);
            Refused before = refused.get(step.name());
            if (!step.due().isAfter(now)
                    && (before == null || nanoTime - before.again() >= 0 || promptedSteps.contains(step.name()))) {
                holders += holders(step);
                if (holders > ClearingBounds.ACCOUNTS_PER_STEP && !due.isEmpty()) {
                    return due;
                }
                due.add(step);
            }
        }
        return due;
    }

    private void onAnswer(DayStep step, CommandOutcome outcome, long nanoTime) {
        boolean isProposal = outcome.accepted() && outcome.reference() < 0;
        if (outcome.accepted() && !isProposal) {
            refused.remove(step.name());
            promptedSteps.remove(step.name());
            if (step.kind() == DayStep.Kind.NEXT_DATE) {
                refused.keySet().removeIf(name -> name.startsWith(step.market().code() + " "));
            }
            if (isComplete(step)) {
                listener.onDone(step, clock.apply(nanoTime));
            }
            return;
        }
        RejectReason reason = isProposal ? RejectReason.SECOND_OPERATOR_NEEDED : outcome.reason();
        // What somebody else has done is not in the next plan; if it is there all the same, it was refused for good
        // reason.
        if (putOff(step, reason, OVERTAKEN.contains(reason) ? 1 : 0, nanoTime)) {
            listener.onRefused(step, reason);
            HeldExpiry.of(venue, step).ifPresent(listener::onExpiryHeld);
        }
    }

    /** Says when a step is tried again. @param overtaken how many tries are neither told nor waited for @return whether to tell it now */
    private boolean putOff(DayStep step, Object reason, int overtaken, long nanoTime) {
        Refused before = refused.get(step.name());
        if (promptedSteps.remove(step.name())
                && before != null
                && before.reason().equals(reason)
                && nanoTime - before.again() < 0) {
            // An early try does not lengthen the pause.
            return false;
        }
        int times = before == null || !before.reason().equals(reason) ? 1 : before.times() + 1;
        long pauseNs = times == overtaken ? 0 : Math.min(FIRST_PAUSE_NS << Math.min(times, 10), LONGEST_PAUSE_NS);
        refused.put(step.name(), new Refused(reason, times, nanoTime + pauseNs));
        return times == 1 + overtaken;
    }
}
