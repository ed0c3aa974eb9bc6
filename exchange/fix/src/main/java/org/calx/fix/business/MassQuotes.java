package org.calx.fix.business;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.calx.api.client.ExchangeCommands;
import org.calx.api.event.ExchangeEvent;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.model.MassQuote;
import org.calx.model.Quote;
import org.calx.model.RejectReason;
import org.calx.view.InstrumentView;

/** MassQuote. All its quotes belong to one MMP group and are one command. */
final class MassQuotes implements Handler {
    private static final int ACCEPTED = 0;
    private static final int REJECTED = 5;
    private static final Set<Integer> ENTRY_TAGS = Set.of(
            Tag.QUOTE_ENTRY_ID, Tag.SYMBOL, Tag.BID_PX, Tag.OFFER_PX, Tag.BID_SIZE, Tag.OFFER_SIZE, Tag.TRANSACT_TIME);

    private final Desk desk;

    MassQuotes(Desk desk) {
        this.desk = desk;
    }

    @Override
    public Consumer<ExchangeCommands> start(Request request) {
        Fields body = request.body();
        body.id(Tag.QUOTE_ID);
        if (!"1".equals(body.text(Tag.QUOTE_TYPE, "1"))) {
            throw new Rejection("NOT_IMPLEMENTED", "QuoteType (537) must be 1: quotes are tradeable");
        }
        Set<String> groups = new HashSet<>();
        List<Quote> quotes = new ArrayList<>();
        for (Fields set : body.group(Tag.NO_QUOTE_SETS)) {
            if (set.has(Tag.QUOTE_SET_VALID_UNTIL_TIME)) {
                throw new Rejection("NOT_IMPLEMENTED", "QuoteSetValidUntilTime (367) is not supported");
            }
            groups.add(body.text(Tag.MMP_GROUP, set.text(Tag.QUOTE_SET_ID)));
            set.group(Tag.NO_QUOTE_ENTRIES).forEach(entry -> quotes.add(quote(entry, body)));
        }
        if (groups.size() != 1 || quotes.isEmpty() || quotes.size() > MassQuote.MAX_QUOTES) {
            throw Rejection.invalid(
                    Tag.NO_QUOTE_SETS, "must hold 1 to " + MassQuote.MAX_QUOTES + " quotes of one MMP group");
        }
        int group = desk.quoteGroup(request, groups.iterator().next());
        MassQuote command = new MassQuote(
                request.accountId(), group, request.message().guardNumber(), body.flag(Tag.POST_ONLY), quotes);
        return commands -> commands.massQuote(command);
    }

    private Quote quote(Fields entry, Fields body) {
        entry.allowOnly(ENTRY_TAGS);
        InstrumentView instrument = desk.instrument(entry);
        long bidLots = lots(entry, Tag.BID_PX, Tag.BID_SIZE, body.whole(Tag.DEF_BID_SIZE, Quote.UNCHANGED));
        long askLots = lots(entry, Tag.OFFER_PX, Tag.OFFER_SIZE, body.whole(Tag.DEF_OFFER_SIZE, Quote.UNCHANGED));
        return new Quote(
                instrument.spec.instrumentId(),
                bidLots > 0 ? entry.ticks(Tag.BID_PX, instrument) : 0,
                bidLots,
                askLots > 0 ? entry.ticks(Tag.OFFER_PX, instrument) : 0,
                askLots);
    }

    /** A side with neither price nor size stays as it is. */
    private static long lots(Fields entry, int priceTag, int sizeTag, long defaultLots) {
        if (!entry.has(priceTag) && !entry.has(sizeTag)) {
            return Quote.UNCHANGED;
        }
        return defaultLots == Quote.UNCHANGED ? entry.whole(sizeTag) : entry.whole(sizeTag, defaultLots);
    }

    /** The acknowledgement lists the entries with a rejected side, and its Text gives the reasons. */
    @Override
    public void complete(Request request, Execution execution) {
        Map<String, ExchangeEvent.QuoteAnswered> failed = new HashMap<>();
        for (ExchangeEvent.QuoteAnswered answer : execution.all(ExchangeEvent.QuoteAnswered.class)) {
            if (answer.bidReason() != RejectReason.NONE || answer.askReason() != RejectReason.NONE) {
                desk.listings()
                        .byId(answer.instrumentId())
                        .ifPresent(instrument -> failed.put(instrument.spec.symbol(), answer));
            }
        }
        Reply ack = ack(request, ACCEPTED);
        StringJoiner reasons = new StringJoiner("; ");
        for (Fields set : request.body().group(Tag.NO_QUOTE_SETS)) {
            List<Fields> entries = set.group(Tag.NO_QUOTE_ENTRIES).stream()
                    .filter(entry -> failed.containsKey(entry.text(Tag.SYMBOL)))
                    .toList();
            Reply rejected = entries.isEmpty()
                    ? null
                    : ack.add(Tag.NO_QUOTE_SETS)
                            .echo(set, Tag.QUOTE_SET_ID)
                            .set(Tag.TOT_NO_QUOTE_ENTRIES, entries.size());
            for (Fields entry : entries) {
                ExchangeEvent.QuoteAnswered answer = failed.get(entry.text(Tag.SYMBOL));
                rejected.add(Tag.NO_QUOTE_ENTRIES)
                        .echo(entry, Tag.QUOTE_ENTRY_ID, Tag.SYMBOL)
                        .set(Tag.QUOTE_ENTRY_REJECT_REASON, entryReason(answer));
                reasons.add(entry.text(Tag.QUOTE_ENTRY_ID) + ": bid " + answer.bidReason() + ", offer "
                        + answer.askReason());
            }
        }
        String level = request.body().text(Tag.QUOTE_RESPONSE_LEVEL, "2");
        if (!"0".equals(level) && !("1".equals(level) && failed.isEmpty())) {
            request.send(ack.set(Tag.TEXT, reasons.toString()));
        }
    }

    /** FIX 4.4 has no code for other reasons, so they count as an invalid price. */
    private static int entryReason(ExchangeEvent.QuoteAnswered answer) {
        RejectReason reason = answer.bidReason() == RejectReason.NONE ? answer.askReason() : answer.bidReason();
        int code = Codes.quoteReject(Rejection.of(reason));
        return reason == RejectReason.QUOTE_CROSSED
                ? 7
                : reason == RejectReason.QUOTE_TOO_LARGE ? 3 : code == Codes.OTHER ? 8 : code;
    }

    @Override
    public void reject(Request request, Rejection rejection) {
        request.send(ack(request, REJECTED)
                .set(Tag.QUOTE_REJECT_REASON, Codes.quoteReject(rejection))
                .set(Tag.TEXT, rejection.getMessage()));
    }

    private static Reply ack(Request request, int status) {
        return request.reply("b")
                .echo(request.body(), Tag.QUOTE_ID, Tag.QUOTE_REQ_ID)
                .set(Tag.QUOTE_STATUS, status);
    }
}
