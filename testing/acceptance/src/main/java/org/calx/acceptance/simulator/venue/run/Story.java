package org.calx.acceptance.simulator.venue.run;

import java.util.List;
import org.calx.acceptance.simulator.venue.story.Setup;

/** All that decides a run. */
record Story(long seed, int days, Setup.Choices choices, List<Step> steps) {
    static Story draw(long seed, int days, Setup.Choices choices, Mix mix) {
        return new Story(
                seed,
                days,
                choices,
                mix.draw(new Setup(seed, days, choices, null), Areas.actions(Areas.create(choices.isSmall()))));
    }

    Story with(List<Step> fewer) {
        return new Story(seed, days, choices, fewer);
    }
}
