package org.calx.core.trading;

import org.calx.core.clearing.Clearing;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.Currency;
import org.calx.model.PayoffTerms;
import org.calx.model.RejectReason;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.internal.CappedTerms;

/**
 * The rules of a swap in the months of a capped hedge. Both sides pay in full, so it needs no block rules, and its cash is checked as it will be
 * after the trade: a seller's premium counts towards its caps, and released caps pay for a purchase.
 */
record CappedSwaps(TradingTables tables, BlockLegs legs) {
    /** Anybody can take an offer to the house, so it must not outlast its price. */
    private static final long HOUSE_CONFIRM_NS = 10_000_000_000L;

    /** Five days, which cover a long weekend. */
    private static final long WAITING_CONFIRM_NS = 5 * 86_400_000_000_000L;

    /** An account without free cash may give away at most one part in this many of the cap, against the marks. */
    private static final int MAX_LOSS_DIVISOR = 5;

    /** The log time that the other side has to confirm. */
    static long confirmNs(long nonceHigh, long nonceLow) {
        if (nonceHigh == ShortText.high(CappedTerms.HOUSE_WAITING)
                && nonceLow == ShortText.low(CappedTerms.HOUSE_WAITING)) {
            return WAITING_CONFIRM_NS;
        }
        boolean isForHouse =
                nonceHigh == ShortText.high(CappedTerms.HOUSE) && nonceLow == ShortText.low(CappedTerms.HOUSE);
        return isForHouse ? HOUSE_CONFIRM_NS : BlockRules.MAX_CONFIRM_NS;
    }

    /** Whether the account's side only closes its positions, in every month. */
    boolean closes(int accountId, BlockTerms terms) {
        for (int i = 0; i < legs.size(); i++) {
            if (-terms.side().sign() * tables.clearing().positionLots(accountId, legs.id(i)) < terms.quantityLots()) {
                return false;
            }
        }
        return true;
    }

    /** Whether the account has the cash for its side. Its limits must have passed, which bounds the amounts. */
    RejectReason checkCash(int accountId, BlockTerms terms) {
        Clearing clearing = tables.clearing();
        long lots = terms.side().sign() * terms.quantityLots();
        long premiumMicros = terms.priceTicks() * tables.instruments().tickMicros(legs.id(0));
        PayoffTerms payoff = tables.instruments().spec(legs.id(0)).payoff();
        long usedMicros = 0;
        long lossMicros = 0;
        for (int i = 0; i < legs.size(); i++) {
            int id = legs.id(i);
            long heldLots = clearing.positionLots(accountId, id) - clearing.openLots(accountId, id, Side.SELL);
            usedMicros += CappedTerms.cashMicros(payoff, heldLots, lots, premiumMicros)
                    + clearing.fees().takerMicros(accountId, id, terms.quantityLots());
            lossMicros += terms.side().sign()
                    * (premiumMicros - tables.instruments().row(id).valuationMicros());
        }
        Currency currency = tables.instruments().currency(legs.id(0));
        long freeMicros = clearing.transfers().withdrawableMicros(accountId, currency)
                - clearing.variation().unpaidGainsMicros(accountId, currency);
        if (usedMicros > Math.max(0, freeMicros)
                || lots * premiumMicros * legs.size() > Math.max(0, clearing.balanceMicros(accountId, currency))) {
            return RejectReason.INSUFFICIENT_MARGIN;
        }
        return freeMicros <= 0 && lossMicros / legs.size() > payoff.capMicros() / MAX_LOSS_DIVISOR
                ? RejectReason.PRICE_OUT_OF_BAND
                : RejectReason.NONE;
    }
}
