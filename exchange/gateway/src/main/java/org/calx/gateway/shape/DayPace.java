package org.calx.gateway.shape;

import java.util.Optional;
import org.calx.gateway.internal.demo.DemoTour;
import org.calx.gateway.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** How fast the days of a demonstration pass, which its traders may change. No other venue has one. Called from any thread. */
public interface DayPace {
    /** Shortest business day, milliseconds. */
    long MIN_DAY_MS = 2_000;
    /** Longest business day, milliseconds: real time. */
    long MAX_DAY_MS = 86_400_000;

    /** Real length of a business day, milliseconds. */
    long dayMs();

    /** Whether venue time stands; trading goes on. */
    boolean isPaused();

    /** Whether days fly by until a month is about to expire. */
    boolean isSkipping();

    /** Sets the length of a business day. @param dayMs from {@link #MIN_DAY_MS} to {@link #MAX_DAY_MS} */
    void setDayMs(long dayMs);

    /** Lets venue time stand, or go on. */
    void setPaused(boolean paused);

    /** Lets days fly by until the nearest month is about to expire, and ends a pause. */
    void skipToExpiry();

    /** Returns the tour whose scenes also steer this clock, if the demo has one. */
    default Optional<DemoTour> tour() {
        return Optional.empty();
    }

    /** As users see it. */
    default ObjectNode shape() {
        return Json.object().put("day_ms", dayMs()).put("paused", isPaused()).put("skipping", isSkipping());
    }
}
