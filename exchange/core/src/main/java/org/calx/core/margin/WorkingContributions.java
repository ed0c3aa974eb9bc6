package org.calx.core.margin;

import org.calx.core.position.Positions;
import org.calx.core.reference.Spreads;
import org.calx.model.Side;

/** Takes what the working orders of an instrument cost out of the margin of their accounts, and puts it back by other tables. */
final class WorkingContributions {
    private final WorkingOrders workingOrders;
    private final Positions positions;
    private final Contributions contributions;
    private final OrderVisitor takeOut = this::takeOut;
    private final OrderVisitor putBack = this::putBack;
    private final PairVisitor takePairOut = this::takePairOut;
    private final PairVisitor putPairBack = this::putPairBack;
    private final OrderVisitor takeSpreadOut = this::takeSpreadOut;
    private final OrderVisitor putSpreadBack = this::putSpreadBack;
    private final QuoteVisitor takeQuoteOut = this::takeQuoteOut;
    private final QuoteVisitor putQuoteBack = this::putQuoteBack;
    private final QuoteSums quotes;
    private final Spreads spreads;

    /** How many legs of each spread are taken out at present: what they lose together needs the tables of both. */
    private final int[] legsOut;

    private int visited;

    WorkingContributions(Tables tables) {
        workingOrders = tables.workingOrders();
        positions = tables.positions();
        contributions = tables.contributions();
        quotes = tables.quotes();
        spreads = tables.instruments().spreads();
        legsOut = new int[spreads.capacity()];
    }

    void takeOut(int instrumentId) {
        for (int i = 0; i < spreads.count(instrumentId); i++) {
            visited = spreads.ofLeg(instrumentId, i);
            if (legsOut[visited]++ == 0) {
                workingOrders.forEachInSpread(visited, takeSpreadOut);
            }
        }
        visited = instrumentId;
        workingOrders.forEachQuote(instrumentId, takeQuoteOut);
        workingOrders.forEachPair(instrumentId, takePairOut);
        workingOrders.forEach(instrumentId, takeOut);
    }

    void putBack(int instrumentId) {
        visited = instrumentId;
        workingOrders.forEach(instrumentId, putBack);
        workingOrders.forEachPair(instrumentId, putPairBack);
        workingOrders.forEachQuote(instrumentId, putQuoteBack);
        for (int i = 0; i < spreads.count(instrumentId); i++) {
            visited = spreads.ofLeg(instrumentId, i);
            if (--legsOut[visited] == 0) {
                workingOrders.forEachInSpread(visited, putSpreadBack);
            }
        }
    }

    private void takeSpreadOut(int accountId, Side side, long priceTicks, long lots) {
        contributions.addSpread(accountId, visited, side, priceTicks, -lots);
    }

    private void putSpreadBack(int accountId, Side side, long priceTicks, long lots) {
        contributions.addSpread(accountId, visited, side, priceTicks, lots);
    }

    private void takePairOut(int accountId, long buyTicks, long buyLots, long sellTicks, long sellLots) {
        contributions.addPair(positions.find(accountId, visited), buyTicks, buyLots, sellTicks, sellLots, -1);
    }

    private void putPairBack(int accountId, long buyTicks, long buyLots, long sellTicks, long sellLots) {
        contributions.addPair(positions.find(accountId, visited), buyTicks, buyLots, sellTicks, sellLots, 1);
    }

    private void takeQuoteOut(int accountId, int group, Side side, long priceTicks, long lots) {
        quotes.add(positions.find(accountId, visited), group, side, priceTicks, -lots);
    }

    private void putQuoteBack(int accountId, int group, Side side, long priceTicks, long lots) {
        quotes.add(positions.find(accountId, visited), group, side, priceTicks, lots);
    }

    private void takeOut(int accountId, Side side, long priceTicks, long lots) {
        contributions.addOrder(positions.find(accountId, visited), side, priceTicks, -lots);
    }

    private void putBack(int accountId, Side side, long priceTicks, long lots) {
        contributions.addOrder(positions.find(accountId, visited), side, priceTicks, lots);
    }
}
