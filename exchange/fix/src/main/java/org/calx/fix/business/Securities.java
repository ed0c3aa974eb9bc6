package org.calx.fix.business;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Frames;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.OptionType;
import org.calx.model.ProductSpec;
import org.calx.support.fix.InstrumentFields;
import org.calx.view.Changes;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.OptionFigures;

/** SecurityListRequest, and SecurityStatusRequest with its subscriptions. */
final class Securities {
    private static final int PER_FRAGMENT = 100;
    private static final int HALTED = 2;
    private static final int TRADING = 17;
    private static final int CLOSED = 18;
    private static final int AUCTION = 21;
    private static final OptionFigures FIGURES = OptionFigures.find();

    private final Desk desk;
    private final Map<InstrumentView, Watch> watches = new HashMap<>();

    /** The subscribers to an instrument with their request ids, and the status and terms that they were last sent. */
    private static final class Watch {
        final Map<FixSession, String> subscribers = new LinkedHashMap<>();
        int status;
        String terms = "";
    }

    Securities(Desk desk) {
        this.desk = desk;
    }

    void list(Request request) {
        Fields body = request.body();
        Predicate<InstrumentView> isWanted =
                switch (body.text(Tag.SECURITY_LIST_REQUEST_TYPE)) {
                    case "0" ->
                        instrument -> body.text(Tag.SYMBOL).equals(instrument.spec.symbol())
                                || body.text(Tag.SYMBOL).equals(instrument.product.spec.code());
                    case "1" -> instrument -> body.text(Tag.SECURITY_TYPE).equals(securityType(instrument));
                    case "4" -> _ -> true;
                    default ->
                        throw new Rejection("NOT_IMPLEMENTED", "SecurityListRequestType (559) must be 0, 1 or 4");
                };
        List<InstrumentView> found =
                desk.listings().live().stream().filter(isWanted).toList();
        for (int start = 0; start == 0 || start < found.size(); start += PER_FRAGMENT) {
            Reply fragment = request.reply("y")
                    .echo(body, Tag.SECURITY_REQ_ID)
                    .set(Tag.SECURITY_RESPONSE_ID, request.reportId() + "-" + (start / PER_FRAGMENT + 1))
                    .set(Tag.SECURITY_REQUEST_RESULT, found.isEmpty() ? 2 : 0)
                    .set(Tag.TOT_NO_RELATED_SYM, found.size())
                    .set(Tag.LAST_FRAGMENT, start + PER_FRAGMENT >= found.size());
            found.subList(start, Math.min(start + PER_FRAGMENT, found.size()))
                    .forEach(instrument -> describe(fragment.add(Tag.NO_RELATED_SYM), instrument));
            request.send(fragment);
        }
    }

    private static String securityType(InstrumentView instrument) {
        if (instrument.spec.payoff() != null) {
            return "WAR";
        }
        return instrument.spec.isOption() ? "OPT" : instrument.spec.kind().hasLegs() ? "MLEG" : "FUT";
    }

    /** What a request may say about an instrument beside its symbol. */
    static InstrumentFields fields(InstrumentView instrument) {
        InstrumentSpec spec = instrument.spec;
        ProductSpec product = instrument.product.spec;
        InstrumentFields fields = new InstrumentFields(
                        spec.symbol(),
                        product.currency().name(),
                        instrument.pricedUnitsPerLot(),
                        List.of(spec.symbol(), Integer.toString(spec.instrumentId())))
                .type(securityType(instrument))
                .product(product.code())
                .maturity(spec.lastTradingDay(), spec.firstFixingDay());
        return spec.isOption()
                ? fields.option(
                        spec.option().type() == OptionType.CALL, spec.option().strikeMicros())
                : fields;
    }

    private void describe(Reply entry, InstrumentView instrument) {
        InstrumentSpec spec = instrument.spec;
        ProductSpec product = instrument.product.spec;
        String baseTick = instrument.product.baseTicks() == 1
                ? ""
                : " base-tick=" + Reply.decimal(instrument.product.baseTickMicros());
        entry.set(Tag.SYMBOL, spec.symbol())
                .set(Tag.SECURITY_TYPE, securityType(instrument))
                .set(Tag.SECURITY_GROUP, product.code())
                .set(Tag.SECURITY_SUB_TYPE, spec.kind().name())
                .date(Tag.MATURITY_DATE, spec.lastTradingDay())
                .set(Tag.CONTRACT_MULTIPLIER, instrument.pricedUnitsPerLot())
                .micros(Tag.MIN_PRICE_INCREMENT, product.tickMicros())
                .set(Tag.CURRENCY, product.currency().name())
                // FIX 4.4 has no field for the tick, and no version has one for a clock that is not the time of day.
                .set(
                        Tag.TEXT,
                        "tick=" + Reply.decimal(product.tickMicros()) + baseTick + " venue-time="
                                + Frames.timestamp(Instant.ofEpochSecond(
                                        0, desk.mirror().venue().venueTimeNs(desk.nowNs()))));
        if (spec.isOption()) {
            boolean isCall = spec.option().type() == OptionType.CALL;
            entry.set(Tag.CFI_CODE, isCall ? "OCXXXX" : "OPXXXX")
                    .set(Tag.PUT_OR_CALL, isCall ? 1 : 0)
                    .micros(Tag.STRIKE_PRICE, spec.option().strikeMicros());
            entry.add(Tag.NO_UNDERLYINGS)
                    .set(Tag.UNDERLYING_SYMBOL, instrument.underlying().spec.symbol());
        } else if (spec.kind().hasLegs()) {
            entry.add(Tag.NO_LEGS)
                    .set(Tag.LEG_SYMBOL, instrument.legs().getFirst().spec.symbol())
                    .set(Tag.LEG_SIDE, '1')
                    .set(Tag.LEG_RATIO_QTY, spec.spread().firstLots());
            entry.add(Tag.NO_LEGS)
                    .set(Tag.LEG_SYMBOL, instrument.legs().getLast().spec.symbol())
                    .set(Tag.LEG_SIDE, '2')
                    .set(Tag.LEG_RATIO_QTY, spec.spread().secondLots());
        }
    }

    void status(Request request) {
        InstrumentView instrument = desk.instrument(request.body());
        String requestId = request.body().id(Tag.SECURITY_STATUS_REQ_ID);
        String type = request.body().text(Tag.SUBSCRIPTION_REQUEST_TYPE);
        if ("2".equals(type)) {
            Optional.ofNullable(watches.get(instrument))
                    .ifPresent(watch -> watch.subscribers.remove(request.session()));
            return;
        }
        if ("1".equals(type) && request.session().isConnected()) {
            Watch watch = watches.computeIfAbsent(instrument, _ -> new Watch());
            watch.subscribers.put(request.session(), requestId);
            watch.status = status(instrument);
            watch.terms = terms(instrument);
        }
        send(request.session(), requestId, instrument, false);
    }

    private static int status(InstrumentView instrument) {
        MarketView market = instrument.product.market;
        if (instrument.isExpired() || !market.isOpen() && !market.isCall() && market.phase() != MarketPhase.HALTED) {
            return CLOSED;
        }
        return instrument.isCall() ? AUCTION : instrument.isOpen() ? TRADING : HALTED;
    }

    /** FIX has no fields for the terms of an average. */
    private static String terms(InstrumentView instrument) {
        return FIGURES.averaging(instrument)
                .map(terms -> String.format(
                        Locale.ROOT,
                        "fixed-part=%s variance-years=%.9f",
                        Reply.decimal(terms.fixedMicros()),
                        terms.varianceYears()))
                .orElse("");
    }

    private static void send(FixSession to, String requestId, InstrumentView instrument, boolean isUnsolicited) {
        to.send(to.reply("f")
                .set(Tag.SECURITY_STATUS_REQ_ID, requestId)
                .set(Tag.SYMBOL, instrument.spec.symbol())
                .set(Tag.SECURITY_TRADING_STATUS, status(instrument))
                .set(Tag.UNSOLICITED_INDICATOR, isUnsolicited)
                .set(Tag.TEXT, terms(instrument)));
    }

    void onChanges(Changes changes) {
        if (watches.isEmpty()) {
            return;
        }
        if (changes.venue()
                || !changes.products().isEmpty()
                || !changes.fixings().isEmpty()) {
            List.copyOf(watches.keySet()).forEach(instrument -> update(instrument, true));
        }
        for (InstrumentView instrument : changes.instruments()) {
            update(instrument, false);
            instrument.spreads().forEach(spread -> update(spread, false));
        }
    }

    /** Terms change only with a fixing or the business date, and are too dear to compute for each order. */
    private void update(InstrumentView instrument, boolean mayHaveNewTerms) {
        Watch watch = instrument.isExpired() ? watches.remove(instrument) : watches.get(instrument);
        if (watch == null) {
            return;
        }
        String terms = mayHaveNewTerms ? terms(instrument) : watch.terms;
        if (watch.status != status(instrument) || !terms.equals(watch.terms)) {
            watch.status = status(instrument);
            watch.terms = terms;
            watch.subscribers.forEach((session, requestId) -> send(session, requestId, instrument, true));
        }
    }

    void unsubscribe(FixSession session) {
        watches.values().removeIf(watch -> watch.subscribers.remove(session) != null && watch.subscribers.isEmpty());
    }
}
