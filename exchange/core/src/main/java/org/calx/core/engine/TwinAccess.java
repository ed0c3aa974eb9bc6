package org.calx.core.engine;

import org.calx.model.SenderRole;

/**
 * Access to a private copy of an exchange without its operators' keys. No command reaches this, and a node never calls it.
 *
 * @param operatorId the copy's only operator, who acts alone and does not sign
 * @param gatewayId a sender that speaks for every account
 * @param nowNs the copy's log time
 */
public record TwinAccess(int operatorId, int gatewayId, long nowNs) {
    /**
     * Replaces the copy's operators and lifts its governance. Money, positions, orders and parameters stay.
     *
     * @throws IllegalArgumentException if the venue has not been opened
     */
    public static TwinAccess takeOver(Exchange copy) {
        Venue venue = copy.venue;
        if (venue == null) {
            throw new IllegalArgumentException("the venue has not been opened");
        }
        venue.senders.dropOperators();
        venue.governance.drop();
        venue.house.gaps.dropGateways();
        return new TwinAccess(
                register(venue.senders, SenderRole.OPERATOR),
                register(venue.senders, SenderRole.GATEWAY),
                copy.clock.nowNs());
    }

    private static int register(Senders senders, SenderRole role) {
        int id = 1;
        while (senders.find(id) != null) {
            id++;
        }
        return senders.register(id, role, 0).senderId();
    }
}
