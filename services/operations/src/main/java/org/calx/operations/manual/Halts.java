package org.calx.operations.manual;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.model.MarketPhase;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.operations.OperatorError;
import org.calx.view.MarketView;

/** Halts markets and lifts halts. */
public final class Halts {
    /** What an order meets that a step of the day has overtaken; what has changed is known by then. */
    private static final Set<RejectReason> OVERTAKEN =
            EnumSet.of(RejectReason.WRONG_PHASE, RejectReason.WRONG_BUSINESS_DATE);

    private static final int MOST_TRIES = 10;

    private final OperatorClient operator;
    private final Consumer<String> notices;
    private int done;

    /** @param notices told what people should know */
    public Halts(OperatorClient operator, Consumer<String> notices) {
        this.operator = operator;
        this.notices = notices;
    }

    /**
     * Halts markets.
     *
     * @return how many were halted; those that were halted before are not counted
     * @throws OperatorError if one could not be halted
     */
    public int halt(Collection<MarketView> markets) {
        return each(markets, this::haltOne);
    }

    /**
     * Takes those of these markets that are halted back to the phase that the halt interrupted.
     *
     * @return how many go on
     * @throws OperatorError if the sender may not
     */
    public int resume(Collection<MarketView> markets) {
        return each(markets, this::resumeOne);
    }

    private int each(Collection<MarketView> markets, Function<MarketView, RejectReason> work) {
        List<String> refused = new ArrayList<>();
        for (MarketView market : markets) {
            RejectReason reason = work.apply(market);
            if (reason != RejectReason.NONE) {
                refused.add(market.spec.code() + ": " + reason.text());
            }
        }
        if (!refused.isEmpty()) {
            throw new OperatorError(
                    OperatorError.Kind.FAILED, done + " done, " + refused.size() + " rejected: " + refused.getFirst());
        }
        return done;
    }

    private RejectReason haltOne(MarketView market) {
        RejectReason reason = RejectReason.NONE;
        for (int i = 0; i < MOST_TRIES; i++) {
            if (market.phase() == MarketPhase.HALTED) {
                return RejectReason.NONE;
            }
            if (market.phase() == MarketPhase.CLOSED && !canHaltClosedMarkets()) {
                notices.accept(market.spec.code() + " is closed, which a venue of this protocol version cannot halt:"
                        + " halt it again when it has opened");
                return RejectReason.NONE;
            }
            reason = order(market, MarketPhase.HALTED);
            if (!OVERTAKEN.contains(reason)) {
                return reason;
            }
        }
        return reason;
    }

    private boolean canHaltClosedMarkets() {
        return operator.venue().venue().protocolVersion() >= ProtocolVersion.LASTING_HALTS.number();
    }

    /** Only the interrupted phase is taken, and nobody tells which that was. */
    private RejectReason resumeOne(MarketView market) {
        if (market.phase() != MarketPhase.HALTED) {
            return RejectReason.NONE;
        }
        RejectReason reason = RejectReason.MARKET_HALTED;
        for (MarketPhase phase :
                List.of(MarketPhase.OPEN, MarketPhase.CLOSING, MarketPhase.CLOSED, MarketPhase.AUCTION)) {
            if (reason == RejectReason.MARKET_HALTED) {
                reason = order(market, phase);
            }
        }
        return reason;
    }

    private RejectReason order(MarketView market, MarketPhase phase) {
        RejectReason reason = operator.outcome(
                        operator.client().setMarketPhase(market.spec.marketId(), market.businessDay(), phase))
                .reason();
        done += reason == RejectReason.NONE ? 1 : 0;
        return reason;
    }
}
