package org.calx.maker.page;

import java.time.Duration;
import java.util.List;
import org.calx.model.MakerDuty;
import org.calx.view.VenueMirror;
import org.calx.view.duty.DutyCount;
import org.calx.view.duty.DutyDay;

/**
 * How far a market maker has done one duty today.
 *
 * @param quoted share of the time so far, 1 before anything was owed
 * @param owed share of the time that the duty asks for
 * @param leftSeconds of quotes without a break until that is reached; -1 if it cannot be any more
 * @param leftAnswers requests to answer in a row
 */
public record DutyState(
        String product,
        boolean options,
        boolean kept,
        double quoted,
        double owed,
        int requests,
        int answers,
        long leftSeconds,
        long leftAnswers) {

    /** All duties of an account; none while the mirror knows nothing. */
    public static List<DutyState> of(VenueMirror mirror, int accountId) {
        return mirror.isReady()
                ? mirror.duties().of(accountId).stream().map(DutyState::of).toList()
                : List.of();
    }

    private static DutyState of(DutyDay day) {
        return of(day.product.spec.code(), day);
    }

    /** Of a duty in a product, whoever counts it. */
    public static DutyState of(String product, DutyCount<?> day) {
        return new DutyState(
                product,
                day.terms.options(),
                day.isKept(),
                day.owedNs() == 0 ? 1 : (double) day.quotedNs() / day.owedNs(),
                (double) day.terms.timeShareBps() / MakerDuty.WHOLE_BPS,
                day.requests(),
                day.answers(),
                day.leftNs() < 0 ? -1 : Math.ceilDiv(day.leftNs(), 1_000_000_000L),
                Math.max(0, day.leftAnswers()));
    }

    /** What is left to do, in words. */
    public String line() {
        String name = product + (options ? " options: " : " futures: ");
        if (kept) {
            return name + "kept by now";
        }
        String time = leftSeconds < 0
                ? "the share of the time cannot be reached any more"
                : "quotes without a break for " + Duration.ofSeconds(leftSeconds);
        return name + time + ", " + leftAnswers + " requests to answer in a row";
    }
}
