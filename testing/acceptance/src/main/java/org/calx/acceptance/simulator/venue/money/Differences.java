package org.calx.acceptance.simulator.venue.money;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Reports two accounts of the same money that disagree, once for each subject. */
final class Differences {
    private final World world;
    private final Set<String> reported = new HashSet<>();

    Differences(World world) {
        this.world = world;
    }

    /** The check's name is the source's, followed by {@code -differs}. */
    void compare(String source, String subject, BigDecimal stated, BigDecimal actual) {
        if (stated.compareTo(actual) != 0 && reported.add(source + subject)) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    source + "-differs",
                    "%s is %s by the %s, but really %s"
                            .formatted(
                                    subject,
                                    stated.stripTrailingZeros().toPlainString(),
                                    source,
                                    actual.stripTrailingZeros().toPlainString()));
        }
    }

    /** Records a difference between two amounts, unless it is small enough for rounding to explain. */
    void compare(String source, String subject, BigDecimal stated, BigDecimal actual, BigDecimal explained) {
        if (stated.subtract(actual).abs().compareTo(explained) > 0) {
            compare(source, subject, stated, actual);
        }
    }

    void compare(String source, String subject, JsonNode stated, BigDecimal actual) {
        compare(source, subject, stated.decimalValue(), actual);
    }
}
