package org.calx.lab.scenario;

import org.calx.core.engine.CommandHeader;
import org.calx.core.engine.Exchange;
import org.calx.core.trading.QuoteEntry;
import org.calx.model.ProtocolVersion;
import org.calx.model.Quote;
import org.calx.model.QuoteGroupLimits;

/** What a market maker says of his quotes. */
final class QuoteVerbs {
    private final ScenarioDictionary names;
    private final QuoteEntry quotes = new QuoteEntry();

    private static final int MICROS_PER_BPS = 1_000_000 / QuoteGroupLimits.LOT_BPS;

    QuoteVerbs(ScenarioDictionary names) {
        this.names = names;
    }

    /** Whether the verb is a market maker's; if so, its command is given. */
    boolean say(String verb, int accountId, Words words, Exchange exchange, CommandHeader header) {
        boolean isLater = exchange.protocolVersion().compareTo(ProtocolVersion.QUALIFIED_ORDERS) < 0;
        switch (verb) {
            case "quote-group" -> {
                String name = words.next("a name for the group");
                Protection protection = words.take("off") ? new Protection(QuoteGroupLimits.NONE, 0) : limits(words);
                boolean hasVega = exchange.protocolVersion().compareTo(ProtocolVersion.MEMBERS_AND_DELIVERY) >= 0;
                if (isLater || protection.vegaMicros() != 0 && !hasVega) {
                    exchange.refuseLater(header);
                } else {
                    exchange.accountDesk()
                            .setVegaQuoteGroup(header, accountId, protection.limits(), protection.vegaMicros(), name);
                }
            }
            case "quote" -> {
                quotes(accountId, words);
                if (isLater) {
                    exchange.refuseLater(header);
                } else {
                    exchange.massQuote(header, quotes);
                }
            }
            case "reset-group" -> {
                int number = words.nextInt("the number of a quote group");
                if (isLater) {
                    exchange.refuseLater(header);
                } else {
                    exchange.accountDesk().resetQuoteGroup(header, accountId, number);
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void quotes(int accountId, Words words) {
        int group = words.nextInt("the number of a quote group");
        boolean postOnly = words.take("post-only");
        long session = words.take("in") ? names.sessionNumbers.longId(words.next("a session")) : 0;
        quotes.begin(accountId, group, session, postOnly);
        while (words.hasNext()) {
            int instrumentId = names.instruments.id(words.next("an instrument"));
            long bidLots = lots("bid", words);
            long bidTicks = ticks(instrumentId, bidLots, words);
            long askLots = lots("ask", words);
            quotes.add(instrumentId, bidTicks, bidLots, ticks(instrumentId, askLots, words), askLots);
        }
    }

    private static long lots(String side, Words words) {
        if (!words.take(side)) {
            return Quote.UNCHANGED;
        }
        return words.take("off") ? 0 : words.nextLong("a quantity in lots, or off");
    }

    private long ticks(int instrumentId, long lots, Words words) {
        if (lots == Quote.UNCHANGED || lots == 0) {
            return 0;
        }
        words.expect("at");
        return SpecWords.ticks(words.nextMicros("a price"), names.tickMicros(instrumentId));
    }

    private record Protection(QuoteGroupLimits limits, long vegaMicros) {}

    private static Protection limits(Words words) {
        words.expect("window");
        long windowNs = ScenarioTime.durationNs(words.next("a duration"));
        long freezeNs = 0;
        long lots = 0;
        long deltaBps = 0;
        long vegaMicros = 0;
        int fills = 0;
        long quoteLots = 0;
        while (words.hasNext()) {
            String field = words.next("a field");
            switch (field) {
                case "freeze" -> freezeNs = ScenarioTime.durationNs(words.next("a duration"));
                case "lots" -> lots = words.nextLong("a quantity in lots");
                case "delta" -> deltaBps = words.nextMicros("a number of lots") / MICROS_PER_BPS;
                case "vega" -> vegaMicros = words.nextMicros("an amount");
                case "fills" -> fills = words.nextInt("a number of fills");
                case "quote" -> quoteLots = words.nextLong("a quantity in lots");
                default ->
                    throw new IllegalArgumentException(
                            "expected one of freeze, lots, delta, vega, fills, quote, found '" + field + "'");
            }
        }
        return new Protection(new QuoteGroupLimits(windowNs, freezeNs, lots, deltaBps, fills, quoteLots), vegaMicros);
    }
}
