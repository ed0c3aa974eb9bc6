package org.calx.core.engine;

import org.calx.core.authority.Proposal;
import org.calx.model.HaltSubject;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand.SetHalt;
import org.calx.model.ProposalStatus;
import org.calx.model.RejectReason;

/** Halts what operators want to stand still, each with the reason that everybody reads, and lets it go on. */
final class HaltDesk {
    /** What a text of the catalogue holds. */
    private static final int LONGEST_REASON = 254;

    private final Venue venue;
    private final MarketSchedule schedule;

    HaltDesk(Venue venue, MarketSchedule schedule) {
        this.venue = venue;
        this.schedule = schedule;
    }

    RejectReason set(SetHalt command, long nowNs) {
        if (command.subject() == null || !isText(command.reason())) {
            return RejectReason.INVALID_PARAMETER;
        }
        int id = (int) command.subjectNumber();
        boolean isId = id == command.subjectNumber() && id > 0;
        return switch (command.subject()) {
            case MARKET ->
                isId && venue.markets.exists(id) ? setMarket(id, command, nowNs) : RejectReason.UNKNOWN_MARKET;
            case PRODUCT ->
                isId && venue.products.exists(id) ? setTrading(id, command, nowNs) : RejectReason.UNKNOWN_PRODUCT;
            case INSTRUMENT ->
                isId && venue.instruments.exists(id) ? setTrading(id, command, nowNs) : RejectReason.UNKNOWN_INSTRUMENT;
            case PROPOSAL -> withdraw(command, nowNs);
        };
    }

    /** Whether it can be shown anywhere as it is: without signs that steer a terminal. */
    private static boolean isText(String reason) {
        return reason != null
                && reason.length() <= LONGEST_REASON
                && reason.chars().noneMatch(Character::isISOControl);
    }

    private RejectReason setMarket(int marketId, SetHalt command, long nowNs) {
        MarketPhase present = venue.markets.phase(marketId);
        if (command.halted() && present == MarketPhase.HALTED) {
            return RejectReason.MARKET_HALTED;
        }
        if (!command.halted() && present != MarketPhase.HALTED) {
            return RejectReason.WRONG_PHASE;
        }
        MarketPhase next = command.halted() ? MarketPhase.HALTED : venue.markets.interruptedPhase(marketId);
        RejectReason reason = schedule.setPhase(marketId, venue.markets.businessDay(marketId), next);
        if (reason == RejectReason.NONE && command.halted()) {
            venue.trading.halts().set(HaltSubject.MARKET, marketId, nowNs, command.reason());
        }
        return reason;
    }

    private RejectReason setTrading(int id, SetHalt command, long nowNs) {
        venue.trading.uncrossing().complete();
        if (command.halted()) {
            venue.trading.halts().set(command.subject(), id, nowNs, command.reason());
        } else if (venue.trading.halts().lift(command.subject(), id)) {
            venue.trading.beginUncrossing();
        }
        return RejectReason.NONE;
    }

    private RejectReason withdraw(SetHalt command, long nowNs) {
        if (!command.halted()) {
            return RejectReason.INVALID_PARAMETER;
        }
        for (Proposal proposal : venue.proposals.waiting()) {
            if (proposal.proposalId() == command.subjectNumber() && proposal.expiresNs() > nowNs) {
                venue.proposals.remove(proposal);
                venue.events.proposalChanged(
                        proposal.proposalId(),
                        proposal.command().privilege(),
                        proposal.proposerSenderId(),
                        ProposalStatus.WITHDRAWN,
                        proposal.expiresNs());
                return RejectReason.NONE;
            }
        }
        return RejectReason.UNKNOWN_PROPOSAL;
    }
}
