package org.calx.acceptance.simulator.venue.market;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.event.ExchangeEvent;

/** No client order id makes two orders within the manual's time, whether a customer, a maker or the broker sends it. */
record SingleExecutions(World world) implements Check {
    private static final String NAME = "executed-twice";
    private static final long PROMISED_NS = Duration.ofMinutes(15).toNanos();

    private record Id(int accountId, long high, long low) {}

    @Override
    public void atEnd() {
        Map<Id, LoggedEvent> accepted = new HashMap<>();
        for (LoggedEvent logged : world.venue().events()) {
            if (logged.event() instanceof ExchangeEvent.OrderAccepted order
                    && (order.clientOrderIdHigh() | order.clientOrderIdLow()) != 0) {
                world.tally().judged(NAME);
                LoggedEvent first = accepted.put(
                        new Id(order.accountId(), order.clientOrderIdHigh(), order.clientOrderIdLow()), logged);
                if (first != null && logged.timestampNs() - first.timestampNs() < PROMISED_NS) {
                    world.violate(Promise.ANSWER_IS_FINAL, NAME, logged + " repeats " + first);
                }
            }
        }
    }
}
