package org.calx.venue.internal.fixing;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.calx.model.Fixing;

/** What the exchange does not record of a fixing that is not final yet: who set it, and since when it can be corrected. */
final class OpenFixing {
    /** The contributors of a fixing from {@code operate fixing}. */
    private static final int BY_HAND = 1;

    private static final String NONE = "-";

    /** How often the time of the review is stored. */
    private static final Duration REVIEW_STEP = Duration.ofMinutes(5);

    /** What an operator has done about the source's value. */
    enum Decision {
        UNDECIDED,
        /** Published the source's own price. A corrected file still replaces it. */
        RELEASED,
        /** Published another price, which no file replaces. */
        CORRECTED
    }

    private Decision decision = Decision.UNDECIDED;
    private String seen = NONE;
    private String sent = NONE;
    private boolean hadSource;
    /** Null until the window has begun. */
    private Instant windowStart;

    /** When the publisher last ran, up to a step early; null if that is unknown. */
    private Instant reviewedAt;

    /** Takes the publisher's first pass after a start. The time in which it did not run does not count towards the window. */
    void resume(Instant now) {
        if (windowStart != null && reviewedAt != null && now.isAfter(reviewedAt.plus(REVIEW_STEP))) {
            windowStart = windowStart.plus(Duration.between(reviewedAt, now));
        }
    }

    void markReviewed(Instant now) {
        reviewedAt = Instant.ofEpochSecond(now.getEpochSecond() - now.getEpochSecond() % REVIEW_STEP.toSeconds());
    }

    /** Takes the venue's fixing and the source's. One entered before the source had any only fills the gap, and decides nothing. */
    void observe(Optional<Fixing> known, Optional<Fixing> source) {
        if (known.isPresent() && !mark(known.get()).equals(seen)) {
            seen = mark(known.get());
            decision = Decision.UNDECIDED;
            if (known.get().contributors() == BY_HAND && !seen.equals(sent)) {
                restartWindow();
                if (hadSource) {
                    decision = source.map(Fixing::priceMicros).equals(known.map(Fixing::priceMicros))
                            ? Decision.RELEASED
                            : Decision.CORRECTED;
                }
            }
            sent = NONE;
        }
        hadSource |= source.isPresent();
    }

    /** Records a fixing before it is sent, so that it is not taken for an operator's. */
    void willSend(Fixing fixing) {
        sent = mark(fixing);
    }

    Decision decision() {
        return decision;
    }

    void restartWindow() {
        windowStart = null;
    }

    /** Starts the window unless it has begun. */
    void startWindow(Instant now) {
        windowStart = windowStart == null ? now : windowStart;
    }

    boolean hasWindowPassed(Duration window, Instant now) {
        return windowStart != null && !now.isBefore(windowStart.plus(window));
    }

    private static String mark(Fixing fixing) {
        return fixing.priceMicros() + "/" + fixing.contributors();
    }

    String text() {
        return String.join(
                " ",
                decision.name(),
                seen,
                sent,
                Boolean.toString(hadSource),
                Objects.toString(windowStart, NONE),
                Objects.toString(reviewedAt, NONE));
    }

    /** Reads {@link #text}. */
    static OpenFixing parse(String text) {
        Iterator<String> cells = List.of(text.split(" ")).iterator();
        OpenFixing open = new OpenFixing();
        open.decision = Decision.valueOf(cells.next());
        open.seen = cells.next();
        open.sent = cells.next();
        open.hadSource = Boolean.parseBoolean(cells.next());
        String start = cells.next();
        open.windowStart = NONE.equals(start) ? null : Instant.parse(start);
        String reviewed = cells.hasNext() ? cells.next() : NONE;
        open.reviewedAt = NONE.equals(reviewed) ? null : Instant.parse(reviewed);
        return open;
    }
}
