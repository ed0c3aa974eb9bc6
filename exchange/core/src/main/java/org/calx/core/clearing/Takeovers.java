package org.calx.core.clearing;

import java.util.Arrays;
import java.util.List;
import org.calx.core.clearing.Transfers.Leg;
import org.calx.core.ledger.Ledger;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instruments;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.PositionEffect;

/**
 * Lets one account take all positions of another at their valuation prices, for an amount that was agreed. Every lot goes from the one to the
 * other, and every entry is balanced: nothing is made or lost.
 */
public final class Takeovers {
    private final Instruments instruments;
    private final Positions positions;
    private final Transfers transfers;
    private final Ledger ledger;

    Takeovers(Instruments instruments, Positions positions, Transfers transfers, Ledger ledger) {
        this.instruments = instruments;
        this.positions = positions;
        this.transfers = transfers;
        this.ledger = ledger;
    }

    /** The instruments in which an account has a position. */
    public int[] instrumentsOf(int accountId) {
        int[] held = new int[instruments.highestId()];
        int count = 0;
        for (int id = 1; id <= held.length; id++) {
            if (positions.lots(positions.find(accountId, id)) != 0) {
                held[count++] = id;
            }
        }
        return Arrays.copyOf(held, count);
    }

    /**
     * Whether the taker's equity would cover what it must hold with the portfolio, in every currency that this concerns. Changes nothing.
     *
     * @param amountMicros what the taker pays, or is paid if below zero
     */
    public boolean isCovered(int fromId, int toId, Currency currency, long amountMicros) {
        List<Leg> legs = legsOf(fromId);
        boolean isCovered = true;
        for (Currency each : Currency.values()) {
            boolean concerns =
                    each == currency || legs.stream().anyMatch(leg -> instruments.currency(leg.instrumentId()) == each);
            isCovered &=
                    !concerns || transfers.surplusMicros(toId, each, legs) >= (each == currency ? amountMicros : 0);
        }
        return isCovered;
    }

    private List<Leg> legsOf(int accountId) {
        return Arrays.stream(instrumentsOf(accountId))
                .mapToObj(id -> new Leg(
                        id,
                        positions.lots(positions.find(accountId, id)),
                        instruments.prices().valuationMicros(id)))
                .toList();
    }

    /** Moves the positions, each told of the old holder first, then the amount. */
    public void move(int fromId, int toId, Currency currency, long amountMicros) {
        for (Leg leg : legsOf(fromId)) {
            transfers.book(fromId, leg.opposite(), PositionEffect.NONE);
            transfers.book(toId, leg, PositionEffect.OPEN);
        }
        ledger.postSigned(JournalKind.AUCTION_PAYMENT, toId, fromId, currency, amountMicros);
    }
}
