package org.calx.cluster;

import org.calx.api.codec.MassQuoteDecoder;
import org.calx.api.wire.WireCodes;
import org.calx.core.engine.CommandHeader;
import org.calx.core.engine.Exchange;
import org.calx.core.trading.QuoteEntry;

/** The part of {@link CommandMessages} for commands that carry many quotes. */
final class QuoteCommandDecoder {
    private final MassQuoteDecoder massQuote = new MassQuoteDecoder();
    private final QuoteEntry quotes = new QuoteEntry();
    private final Exchange exchange;
    private final CommandHeader command;

    QuoteCommandDecoder(Exchange exchange, CommandHeader command) {
        this.exchange = exchange;
        this.command = command;
    }

    boolean massQuote(CommandFrame frame) {
        if (!frame.fitsGroups(MassQuoteDecoder.BLOCK_LENGTH, MassQuoteDecoder.QuotesDecoder.sbeBlockLength())) {
            return false;
        }
        massQuote.wrap(
                frame.buffer(), frame.bodyOffset(), MassQuoteDecoder.BLOCK_LENGTH, MassQuoteDecoder.SCHEMA_VERSION);
        if (!WireCodes.isTruth(massQuote.postOnlyRaw())) {
            return false;
        }
        frame.envelope(massQuote.envelope(), command);
        quotes.begin(
                massQuote.accountId(),
                massQuote.quoteGroup(),
                massQuote.sessionNumber(),
                WireCodes.truth(massQuote.postOnlyRaw()));
        for (MassQuoteDecoder.QuotesDecoder quote : massQuote.quotes()) {
            quotes.add(quote.instrumentId(), quote.bidTicks(), quote.bidLots(), quote.askTicks(), quote.askLots());
        }
        exchange.massQuote(command, quotes);
        return true;
    }
}
