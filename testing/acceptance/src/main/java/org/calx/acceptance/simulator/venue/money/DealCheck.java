package org.calx.acceptance.simulator.venue.money;

import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.acceptance.simulator.venue.story.World;

/** Each customer is shown what every hold and payment was for. */
record DealCheck(World world, Activity activity) implements Check {
    @Override
    public void daily() {
        for (Customer customer : world.customers()) {
            activity.of(customer)
                    .filter(Rows.where("kind", "hold", "release", "paid", "received"))
                    .filter(item -> !item.hasNonNull("purpose"))
                    .reduce((_, older) -> older)
                    .ifPresent(item -> world.violate(
                            Promise.MONEY_IS_EXPLAINED,
                            "payment-without-deal",
                            customer + " is not told what this was for: " + item));
        }
    }
}
