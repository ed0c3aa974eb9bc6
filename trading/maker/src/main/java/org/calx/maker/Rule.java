package org.calx.maker;

/**
 * What a maker's user wants to be done while something is so.
 *
 * @param name one word
 * @param condition in the Common Expression Language, over the numbers of {@link Figures}; one line
 * @param action while it is true
 */
public record Rule(String name, String condition, Limit.Action action) {
    /** @throws IllegalArgumentException if the name is no word or the condition has several lines */
    public Rule {
        if (!name.matches("[A-Za-z0-9_-]+") || condition.lines().count() != 1) {
            throw new IllegalArgumentException("a rule has a name of letters and digits, and a condition in one line");
        }
        if (action == Limit.Action.STOP_SIDE) {
            throw new IllegalArgumentException("a rule names its side: stop-bids or stop-offers");
        }
    }
}
