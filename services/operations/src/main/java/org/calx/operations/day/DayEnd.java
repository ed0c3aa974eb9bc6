package org.calx.operations.day;

import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.calx.model.DayEndStep;
import org.calx.view.MarketView;

/**
 * What follows a market's variation: steps in the order of {@link DayEndStep}, each behind a gate. The venue remembers how far they are, so
 * whoever runs the days next goes on there; two operators can have it go on past a gate.
 *
 * @param market the code of the market whose settlement it follows
 * @param gates of the steps that are taken
 */
public record DayEnd(String market, Map<DayEndStep, DayStep.Gate> gates) {
    /** No market has one. */
    public static final DayEnd NONE = new DayEnd("", Map.of());

    /** @throws IllegalArgumentException if there are steps but not the last, without which the market would keep its date */
    public DayEnd {
        if (!gates.isEmpty() && !gates.containsKey(DayEndStep.RECONCILIATION)) {
            throw new IllegalArgumentException("a day's end needs its last step");
        }
        gates = Map.copyOf(gates);
    }

    /** The first step that the market's date is not past. */
    Optional<DayStep> next(MarketView settled, Instant due) {
        int day = settled.businessDay();
        return Arrays.stream(DayEndStep.values())
                .filter(step -> settled.spec.code().equals(market) && gates.containsKey(step) && !settled.isPast(step))
                .findFirst()
                .map(step -> new DayStep(
                        DayStep.Kind.DAY_END,
                        settled.spec,
                        day,
                        step.name().toLowerCase(Locale.ROOT),
                        due,
                        new DayStep.Gated(
                                gates.get(step), client -> client.finishDayStep(settled.spec.marketId(), day, step))));
    }
}
