package org.calx.maker.flow;

/** The order-flow imbalance of Cont, Kukanov and Stoikov (2014): how much each change of the best quotes adds to the bid side. */
public final class OrderImbalance {
    private double bid = Double.NaN;
    private double ask = Double.NaN;
    private double bidSize;
    private double askSize;

    /** The imbalance of one change, in the unit of the sizes; 0 for the first quotes. */
    public double next(double newBid, double newBidSize, double newAsk, double newAskSize) {
        double imbalance = (newBid >= bid ? newBidSize : 0)
                - (newBid <= bid ? bidSize : 0)
                - (newAsk <= ask ? newAskSize : 0)
                + (newAsk >= ask ? askSize : 0);
        bid = newBid;
        ask = newAsk;
        bidSize = newBidSize;
        askSize = newAskSize;
        return imbalance;
    }
}
