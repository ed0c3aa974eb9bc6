package org.calx.gateway.shape;

import java.util.Optional;

/**
 * A member or gateway of the venue, and how it does as far as that can be found out.
 *
 * @param name by which operators know it
 * @param isMember whether it is a member; else it is a gateway
 * @param report what it tells; empty if it does not answer
 */
public record ProcessState(String name, boolean isMember, Optional<Report> report) {

    /**
     * What a process tells of itself.
     *
     * @param ready whether it takes part, or lets clients in
     * @param leads whether it is the member that leads
     * @param committedBytes of a member: how much of the log it knows to be committed
     * @param behindBytes of a member: how much of that its exchange has yet to carry out
     * @param lastEventSequence of a gateway: the last event that it has read; of a member the last one that it has emitted
     * @param connections of a gateway: open WebSockets
     */
    public record Report(
            boolean ready,
            boolean leads,
            long committedBytes,
            long behindBytes,
            long lastEventSequence,
            int connections) {}

    /** A member that tells this. */
    public static ProcessState member(String name, Report report) {
        return new ProcessState(name, true, Optional.of(report));
    }

    /** A gateway that tells this. */
    public static ProcessState gateway(String name, boolean ready, long lastEventSequence, int connections) {
        return new ProcessState(
                name, false, Optional.of(new Report(ready, false, 0, 0, lastEventSequence, connections)));
    }

    /** One that does not answer, or cannot be asked. */
    public static ProcessState unknown(String name, boolean isMember) {
        return new ProcessState(name, isMember, Optional.empty());
    }
}
