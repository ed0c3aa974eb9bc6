package org.calx.operations.manual;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.model.MarketPhase;
import org.calx.model.Privilege;
import org.calx.model.SenderRole;
import org.calx.operations.day.DayStep;
import org.calx.operations.day.HeldExpiry;

/**
 * How a venue's day stands.
 *
 * @param venueTime the venue's time
 * @param smallHalts products and instruments that are halted by themselves
 * @param proposals what waits for a second operator, oldest first
 * @param heldExpiries months whose final settlement lacks fixings
 */
public record VenueStatus(
        Instant venueTime,
        List<Market> markets,
        List<SmallHalt> smallHalts,
        List<Proposal> proposals,
        List<HeldExpiry> heldExpiries) {

    /** A status without held expiries. */
    public VenueStatus(Instant venueTime, List<Market> markets, List<SmallHalt> smallHalts, List<Proposal> proposals) {
        this(venueTime, markets, smallHalts, proposals, List.of());
    }

    /** A product or instrument that is halted while its market trades. @param since by the log's clock */
    public record SmallHalt(String name, Instant since, String reason) {}

    /**
     * A market.
     *
     * @param halt who halted it, if it is halted and that is known
     * @param next what the calendar has next, if it has the market and it is not halted
     */
    public record Market(
            String code, LocalDate businessDate, MarketPhase phase, Optional<Halt> halt, Optional<Next> next) {}

    /** A halt. @param since by the log's clock */
    public record Halt(int sender, SenderRole role, Instant since) {}

    /**
     * The next steps of a market.
     *
     * @param count how many there are of the same kind
     * @param due venue time
     * @param overdue whether they should have been done: nobody runs the day, or the exchange refuses them
     */
    public record Next(DayStep.Kind step, int count, Instant due, boolean overdue) {}

    /**
     * A command that one operator has ordered.
     *
     * @param waitsFor the operators of whom one is to order the same
     * @param until by the log's clock, then it is forgotten
     * @param order what is ordered, in words; empty at a venue that does not tell it
     */
    public record Proposal(
            long number, Privilege privilege, int proposedBy, List<Integer> waitsFor, Instant until, String order) {}
}
