package org.calx.maker;

import java.util.List;
import java.util.Set;

/** The way to a venue elsewhere: where it is, and the key to it, which is never printed. */
public interface VenueDoor {

    /** A port to it that has sent nothing. @param products whose options are looked at */
    Venue open(List<String> products);

    /** A line to it for {@link Panic}, which has sent nothing. */
    EmergencyLine openForPanic(List<String> products);

    /** What its port cannot tell, so that a limit on it would guard nothing. */
    default Set<Limit.Kind> untold() {
        return Set.of(Limit.Kind.PREMIUM, Limit.Kind.MARGIN, Limit.Kind.MARGIN_CALL, Limit.Kind.SELF_TRADES);
    }

    /** Returns whether its port reports the trades of others, which the filter of order flow needs. */
    default boolean reportsTrades() {
        return false;
    }

    /** @throws WrongParameter if a limit, a rule or the filter of order flow needs what the port cannot tell */
    default void refuseUntold(MakerSettings settings, List<Rule> rules) {
        if (!reportsTrades()) {
            settings.tactics().flow().requireOff();
        }
        for (Limit.Kind kind : untold()) {
            if (settings.limits().stream().anyMatch(limit -> limit.kind() == kind)) {
                throw new WrongParameter("limits." + kind.word(), "is not reported by this kind of venue");
            }
            String figure = kind.word().replace('-', '_');
            if (rules.stream().anyMatch(rule -> rule.condition().matches(".*\\b" + figure + "\\b.*"))) {
                throw new WrongParameter("rules", "name " + figure + ", which is not reported by this kind of venue");
            }
        }
    }
}
