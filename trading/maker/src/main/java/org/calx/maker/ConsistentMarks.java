package org.calx.maker;

import java.util.HashMap;
import java.util.Map;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.jspecify.annotations.NullMarked;

/**
 * Each month's last marks that belong to one moment. Marks arrive one by one, and an option's new mark implies a wrong volatility at its
 * future's old one. The curve keeps put-call parity, so a breach shows that more marks are on their way.
 */
@NullMarked
final class ConsistentMarks {
    /** The curve publishes no move of less than a base tick. */
    private static final long TOLERANCE_TICKS = 2;

    /** A breach that lasts longer is what the venue means. */
    private static final long MAX_WAIT_NS = 10_000_000_000L;

    /** A month with the fixed part of its average, at a log time. */
    record Marks(Month month, long fixedMicros, long timeNs) {}

    private record Strike(long micros, int lastDay) {}

    private final Map<Integer, Marks> lastByMonth = new HashMap<>();

    /** The marks to fit a month's volatilities to. */
    Marks of(Picture picture, Month month) {
        Anchor anchor = picture.anchor(month);
        Marks now = new Marks(month, anchor.fixedMicros(), picture.timeNs());
        if (anchor.followsFixings()) {
            lastByMonth.values().removeIf(marks -> now.timeNs() - marks.timeNs() > MAX_WAIT_NS);
            if (!keepsParity(month, TOLERANCE_TICKS * anchor.baseTicks() * month.tickMicros())) {
                return lastByMonth.getOrDefault(month.instrumentId(), now);
            }
            lastByMonth.put(month.instrumentId(), now);
        }
        return now;
    }

    private static boolean keepsParity(Month month, long toleranceMicros) {
        Map<Strike, Long> callsMicros = new HashMap<>();
        for (Option option : month.options()) {
            long asCallMicros =
                    option.markMicros() + (option.isCall() ? 0 : month.markMicros() - option.strikeMicros());
            Long otherMicros = callsMicros.put(
                    new Strike(option.strikeMicros(), option.exercise().lastDay()), asCallMicros);
            if (otherMicros != null && Math.abs(otherMicros - asCallMicros) > toleranceMicros) {
                return false;
            }
        }
        return true;
    }
}
