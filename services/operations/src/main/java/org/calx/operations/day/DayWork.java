package org.calx.operations.day;

import java.util.List;
import org.calx.view.MarketView;

/** What a venue's day has besides the calendar's steps, such as prices that the venue publishes itself. */
@FunctionalInterface
public interface DayWork {
    /** Nothing: others publish fixings, marks and risk arrays. */
    DayWork NONE = (market, isOver) -> List.of();

    /** Both, this one first. */
    default DayWork and(DayWork other) {
        return (market, isOver) -> {
            List<DayStep> due = due(market, isOver);
            return due.isEmpty() ? other.due(market, isOver) : due;
        };
    }

    /**
     * What is still to be published before the calendar's next step.
     *
     * @param isOver whether the trading of the market's business date is over
     */
    List<DayStep> due(MarketView market, boolean isOver);
}
