package org.calx.core.trading;

import org.calx.model.MassQuote;

/** The quotes of one command, as {@link org.calx.model.Quote} has them. One instance is reused by the decoder. */
public final class QuoteEntry {
    final int[] instrumentIds = new int[MassQuote.MAX_QUOTES];
    final long[] bidTicks = new long[MassQuote.MAX_QUOTES];
    final long[] bidLots = new long[MassQuote.MAX_QUOTES];
    final long[] askTicks = new long[MassQuote.MAX_QUOTES];
    final long[] askLots = new long[MassQuote.MAX_QUOTES];

    int accountId;
    int quoteGroup;
    long sessionNumber;
    boolean postOnly;

    /** Quotes that were added, also those above the most, which are not kept. */
    int count;

    /** Begins the quotes of another command. */
    public void begin(int newAccountId, int newQuoteGroup, long newSessionNumber, boolean newPostOnly) {
        accountId = newAccountId;
        quoteGroup = newQuoteGroup;
        sessionNumber = newSessionNumber;
        postOnly = newPostOnly;
        count = 0;
    }

    /** Adds what is to be quoted in an instrument. */
    public void add(int instrumentId, long newBidTicks, long newBidLots, long newAskTicks, long newAskLots) {
        if (count < MassQuote.MAX_QUOTES) {
            instrumentIds[count] = instrumentId;
            bidTicks[count] = newBidTicks;
            bidLots[count] = newBidLots;
            askTicks[count] = newAskTicks;
            askLots[count] = newAskLots;
        }
        count++;
    }

    /** The account that quotes. */
    public int accountId() {
        return accountId;
    }
}
