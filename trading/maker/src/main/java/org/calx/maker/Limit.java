package org.calx.maker;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A limit and what happens while it is broken.
 *
 * @param name the word of its kind, or the name of the user's own Greek
 * @param most the greatest value that is allowed, 0 or above
 */
public record Limit(Kind kind, String name, double most, Action action) {
    public Limit {
        if (!(most >= 0)) {
            throw new IllegalArgumentException("a limit is 0 or above, not " + most);
        }
    }

    /** One that has the name of its kind. */
    public Limit(Kind kind, double most, Action action) {
        this(kind, kind.word(), most, action);
    }

    /** Whether it stops the quotes of the option that reaches it, and no others. */
    boolean isOfOneOption() {
        return kind == Kind.POSITION && (action == Action.STOP || action == Action.STOP_SIDE);
    }

    private static String wordOf(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What is limited. Greeks count either way, in the units of {@link Greek}. */
    public enum Kind {
        /** Lots held of any option, either way. */
        POSITION,
        /** Of any month with its options; the other Greeks are of all months together. */
        DELTA,
        GAMMA,
        VEGA,
        THETA,
        RHO,
        VANNA,
        VOLGA,
        CHARM,
        SPEED,
        /** A Greek by the user's formula. */
        OWN,
        /** What the business date has lost, money. Once broken it stays so until the next date. */
        LOSS,
        /** What it has lost at the maker's own values, money. */
        THEORETICAL_LOSS,
        /** The greatest loss in the {@link RiskGrid}, money. */
        GRID_LOSS,
        /** What the options that were bought are worth, over the funds. */
        PREMIUM,
        /** The venue's margin over the funds. */
        MARGIN,
        /** Money that would be missing of the present margin after the greatest loss in the grid. */
        MARGIN_CALL,
        /** Orders entered or changed in the last second. */
        ORDER_RATE,
        /** Orders cancelled in the last second. */
        CANCEL_RATE,
        /** How often own orders have met on the business date. */
        SELF_TRADES,
        /** Most ticks between an option's value and that of the {@link SecondModel}. */
        MODEL_GAP,
        /** Most points between a month's volatility at the money and its {@link RealisedVolatility}. */
        VOLATILITY_GAP,
        /** How long ago the venue was last heard, milliseconds. */
        AGE,
        /** The slowest answer of the last second, milliseconds. */
        ROUND_TRIP,
        /** How long the oldest command without an answer has waited, milliseconds. */
        REPLY;

        /** As people write it. */
        public String word() {
            return wordOf(this);
        }

        /** Whether buying an option moves it one way and selling the other. */
        boolean hasSides() {
            return compareTo(OWN) <= 0;
        }
    }

    /** What is done. All that are asked for hold together. */
    public enum Action {
        /** It is told. */
        WARN,
        /** Of each option, the side that would add to what is limited is not quoted. */
        STOP_SIDE,
        /** No bids are left. */
        STOP_BIDS,
        /** No offers are left. */
        STOP_OFFERS,
        /** Only quotes that make a position smaller are left. */
        STOP,
        /** No quotes are left. */
        CANCEL,
        /** No quotes are left, and all positions are closed against others' orders within a price bound. */
        FLATTEN;

        /** As people write it. */
        public String word() {
            return wordOf(this);
        }

        /** @throws IllegalArgumentException if none has the word */
        public static Action of(String word) {
            List<String> words = Arrays.stream(values()).map(Action::word).toList();
            if (!words.contains(word)) {
                throw new IllegalArgumentException("must be one of " + String.join(", ", words) + ", not " + word);
            }
            return values()[words.indexOf(word)];
        }
    }
}
