package org.calx.maker;

import org.calx.model.Side;

/** What the maker does, or tells. {@link #text} is one line, the same for the same decision. */
public sealed interface Decision {

    /** One line without the end of the line. */
    String text();

    /** Enters a quote, which never takes. */
    record Place(int instrumentId, Side side, long priceTicks, long lots) implements Decision {
        @Override
        public String text() {
            return "place " + instrumentId + " " + side + " " + lots + " at " + priceTicks;
        }
    }

    /** Gives a quote another price and as many lots. */
    record Amend(int instrumentId, Side side, long orderId, long priceTicks, long lots) implements Decision {
        @Override
        public String text() {
            return "amend " + instrumentId + " " + side + " " + orderId + " to " + lots + " at " + priceTicks;
        }
    }

    /** Takes a quote away. */
    record Cancel(int instrumentId, Side side, long orderId) implements Decision {
        @Override
        public String text() {
            return "cancel " + instrumentId + " " + side + " " + orderId;
        }
    }

    /** Takes what there is up to a limit, and never rests. */
    record Take(int instrumentId, Side side, long limitTicks, long lots) implements Decision {
        @Override
        public String text() {
            return "take " + instrumentId + " " + side + " " + lots + " up to " + limitTicks;
        }
    }

    /** A limit is broken, or kept again. @param action what it asks for; null if it is kept again */
    record LimitChanged(Limit limit, double value, Limit.Action action) implements Decision {
        @Override
        public String text() {
            return action == null
                    ? "limit " + limit.name() + " is kept again"
                    : "limit " + limit.name() + " of " + limit.most() + " is broken by " + value + ": " + action.word();
        }
    }

    /** The condition of a user's rule is true, or not any more. */
    record RuleChanged(Rule rule, boolean isMet) implements Decision {
        @Override
        public String text() {
            return "rule " + rule.name() + (isMet ? " holds: " + rule.action().word() : " does not hold any more");
        }
    }

    /** A planned event begins to hold, or ends. */
    record EventChanged(String name, boolean holds) implements Decision {
        @Override
        public String text() {
            return "event " + name + (holds ? " begins" : " is over");
        }
    }

    /** The protection has taken the quotes away, or lets them stand again. */
    record ProtectionChanged(boolean isFrozen) implements Decision {
        @Override
        public String text() {
            return isFrozen ? "protection freezes the quotes" : "protection lets the quotes stand again";
        }
    }

    /**
     * A trade for the trader to make or leave.
     *
     * @param option in words
     * @param price the best of others, else the value
     */
    record Proposed(String greek, Side side, long lots, String option, String price) implements Decision {
        @Override
        public String text() {
            return "proposal for " + greek + ": " + side + " " + lots + " " + option + " at " + price;
        }
    }

    /** A log line. One of the venue connector, such as a rejection, is not recorded, because no strategy decided it. */
    record Notice(String text) implements Decision {}

    /** A business date is over. */
    record DayEnded(DayProfit profit) implements Decision {
        @Override
        public String text() {
            return text(true);
        }

        String text(boolean tellsHedging) {
            return "day " + profit.text(tellsHedging);
        }
    }
}
