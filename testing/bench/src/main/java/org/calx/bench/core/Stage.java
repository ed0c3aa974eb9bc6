package org.calx.bench.core;

import java.util.regex.Pattern;

/** The stages of a command. A method belongs to the first one that matches it; table look-ups match none and count for their caller. */
public enum Stage {
    /** Writing the events into a ring. */
    EVENTS("bench\\.core\\.(EventRing|LongRing)"),
    /** Log time, the sender and duplicate detection. */
    ENVELOPE("core\\.engine\\.(CommandEnvelope|LogClock)"),
    /** Client order ids. */
    IDS("core\\.trading\\.ClientOrderIdTable"),
    /** Validation and pre-trade risk. */
    CHECKS("core\\.(trading\\.(OrderChecks|OrderRates|OrderSessions)|risk\\.)"),
    /** Reserving and releasing margin, positions, and the new requirement. */
    MARGIN("core\\.(margin\\.(Holdings|Margins\\.endCommand)|clearing\\.Clearing\\.(reserve|release|admit))"),
    /** Fees, the journal and the history of positions. */
    CLEARING("core\\.(ledger\\.Ledger\\.post|margin\\.PositionHistory|clearing\\.(Fees|Clearing\\.fill))"),
    /** The order book and its pool of orders. */
    BOOK("core\\.book\\.(LadderOrderBook\\.(rest|cancel|match|reduce)|Orders\\.(allocate|release))"),
    /** Invariant checks, and looking for work that is due after the command. */
    END("core\\.(engine\\.(Invariants|Exchange\\.finish)|trading\\.(TouchedOrders|Trading\\.endCommand))"),
    /** The rest of the order's lifecycle. */
    LIFECYCLE("core\\.(trading\\.(OrderIntake|Amendments|OrderRemoval|Matching|Fills)|engine\\.Exchange\\.)"),
    /** The benchmark's own loop. */
    DRIVER("bench\\.");

    private final Pattern methods;

    Stage(String methods) {
        this.methods = Pattern.compile("org\\.calx\\." + methods);
    }

    /** The stage of the innermost method that has one. @param stack full names of methods between semicolons, outermost first */
    public static Stage of(String stack) {
        String[] frames = stack.split(";");
        for (int i = frames.length - 1; i >= 0; i--) {
            for (Stage stage : values()) {
                if (stage.methods.matcher(frames[i]).lookingAt()) {
                    return stage;
                }
            }
        }
        return DRIVER;
    }
}
