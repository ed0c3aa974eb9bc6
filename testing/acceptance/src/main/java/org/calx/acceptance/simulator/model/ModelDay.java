package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.CancelReason;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.JournalKind;
import org.calx.model.MarketPhase;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.RejectReason;
import org.calx.model.TimeInForce;

/** A market's day: phases, fixings, daily settlement, expiry. */
final class ModelDay {
    private static final int FIXING_ROUNDING_MICROS = 100;
    private static final int FIXING_DAYS_AHEAD = 7;
    private static final int FIXING_DAYS_BEHIND = 100;

    private final ModelState state;
    private final ModelLimits limits;
    private final ModelVolatility volatility;
    private final ModelMatching matching;
    private final ModelAuctions auctions;
    private final ModelParameters parameters;
    private final ModelKeeping keeping;
    private final ModelFunding funding;
    private final ModelHouse house;

    ModelDay(
            ModelState state,
            ModelMatching matching,
            ModelAuctions auctions,
            ModelParameters parameters,
            ModelKeeping keeping,
            ModelLimits limits,
            ModelVolatility volatility,
            ModelFunding funding,
            ModelHouse house) {
        this.house = house;
        this.volatility = volatility;
        this.funding = funding;
        this.limits = limits;
        this.auctions = auctions;
        this.state = state;
        this.matching = matching;
        this.parameters = parameters;
        this.keeping = keeping;
    }

    RejectReason setPhase(int marketId, int businessDay, MarketPhase phase, ModelStops stops) {
        if (phase == MarketPhase.AUCTION && !keeping.holdsAuctions()) {
            return RejectReason.INVALID_PARAMETER;
        }
        ModelMarket market = state.markets.get(marketId);
        if (market == null) {
            return RejectReason.UNKNOWN_MARKET;
        }
        if (businessDay < market.businessDay) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        RejectReason reason = check(market, businessDay, phase);
        if (reason == RejectReason.NONE) {
            boolean begins = businessDay > market.businessDay;
            auctions.complete(matching);
            state.instruments.values().stream()
                    .filter(instrument -> instrument.product.market == market)
                    .forEach(funding::hold);
            if (phase == MarketPhase.HALTED) {
                market.interrupted = keeping.haltsLast() ? market.phase : MarketPhase.OPEN;
            }
            market.endsTrading =
                    keeping.tellsCallsApart() && phase == MarketPhase.AUCTION && market.phase != MarketPhase.HALTED
                            ? market.phase == MarketPhase.OPEN
                            : market.endsTrading;
            market.businessDay = businessDay;
            boolean trades = market.phase != MarketPhase.CLOSED && market.phase != MarketPhase.HALTED;
            if (trades && phase == MarketPhase.CLOSED) {
                limits.close(market);
            }
            market.phase = phase;
            state.say(new ExchangeEvent.MarketPhaseChanged(marketId, businessDay, phase));
            volatility.changePhase(market, phase);
            if (phase == MarketPhase.OPEN || phase == MarketPhase.CLOSING) {
                auctions.begin(market);
                stops.noteOpening(marketId);
            }
            if (begins) {
                parameters.beginDay(marketId, businessDay);
                limits.beginDay(market);
                volatility.beginDay(market);
                state.gains.beginDay();
                state.terms.beginDay(businessDay);
                ModelNewDate.begin(state, market);
            }
        }
        return reason;
    }

    /** An order of the interrupted phase lifts a halt. */
    private RejectReason check(ModelMarket market, int businessDay, MarketPhase to) {
        boolean isToday = businessDay == market.businessDay;
        if (keeping.haltsLast() && market.phase == MarketPhase.HALTED && to != MarketPhase.HALTED) {
            return isToday && to == market.interrupted ? RejectReason.NONE : RejectReason.MARKET_HALTED;
        }
        return isToday ? checkStep(market, to) : checkNewDay(market, to);
    }

    private RejectReason checkStep(ModelMarket market, MarketPhase to) {
        boolean settled = state.instruments.values().stream()
                .anyMatch(i -> i.product.market == market && (i.settledDay == market.businessDay || i.run != null));
        boolean allowed =
                switch (market.phase) {
                    case CLOSED ->
                        (to == MarketPhase.OPEN || to == MarketPhase.AUCTION) && !settled
                                || to == MarketPhase.HALTED && keeping.haltsLast();
                    case OPEN -> to != MarketPhase.OPEN;
                    case CLOSING -> to == MarketPhase.CLOSED || to == MarketPhase.HALTED;
                    case HALTED -> to != MarketPhase.HALTED;
                    case AUCTION -> to != MarketPhase.AUCTION;
                };
        return allowed ? RejectReason.NONE : RejectReason.WRONG_PHASE;
    }

    private RejectReason checkNewDay(ModelMarket market, MarketPhase to) {
        if (market.phase != MarketPhase.CLOSED || to == MarketPhase.CLOSING || to == MarketPhase.HALTED) {
            return RejectReason.WRONG_PHASE;
        }
        boolean unsettled = state.instruments.values().stream()
                .anyMatch(i -> i.product.market == market && mustSettle(i, market.businessDay));
        return unsettled ? RejectReason.NOT_SETTLED : RejectReason.NONE;
    }

    static boolean mustSettle(ModelInstrument instrument, int businessDay) {
        boolean isNew = instrument.settledDay == ModelInstrument.NEVER && instrument.positions.isEmpty();
        return !isNew
                && !instrument.expired
                && instrument.spec.lastTradingDay() >= businessDay
                && instrument.settledDay != businessDay;
    }

    RejectReason publish(Fixing fixing) {
        ModelProduct product = state.products.get(fixing.productId());
        if (product == null) {
            return RejectReason.UNKNOWN_INDEX;
        }
        int today = product.market.businessDay;
        if (fixing.day() < today - FIXING_DAYS_BEHIND || fixing.day() > today + FIXING_DAYS_AHEAD) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        Fixing known = product.fixings.get(fixing.day());
        if (known != null && known.status() == FixingStatus.FINAL) {
            return RejectReason.FIXING_FINAL;
        }
        long previousMicros = product.fixings.values().stream()
                .max(Comparator.comparingInt(Fixing::day))
                .map(Fixing::priceMicros)
                .orElse(0L);
        product.fixings.put(fixing.day(), fixing);
        state.say(new ExchangeEvent.FixingPublished(fixing));
        if (known == null || known.priceMicros() != fixing.priceMicros()) {
            state.instruments.values().stream()
                    .filter(each -> each.product == product)
                    .forEach(each -> each.curve.outdate(state, previousMicros));
        }
        return RejectReason.NONE;
    }

    static RejectReason checkSettlement(ModelInstrument instrument, int businessDay) {
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        ModelMarket market = instrument.product.market;
        if (businessDay != market.businessDay) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        if (market.phase != MarketPhase.CLOSED) {
            return RejectReason.WRONG_PHASE;
        }
        if (instrument.expired) {
            return RejectReason.INSTRUMENT_EXPIRED;
        }
        return instrument.product.parameters == null ? RejectReason.INSTRUMENT_NOT_TRADING : RejectReason.NONE;
    }

    RejectReason fund(int instrumentId, int businessDay) {
        ModelInstrument instrument = state.instruments.get(instrumentId);
        return funding.pay(instrument, businessDay, checkSettlement(instrument, businessDay));
    }

    RejectReason expire(int instrumentId, int businessDay) {
        ModelInstrument instrument = state.instruments.get(instrumentId);
        RejectReason reason = checkSettlement(instrument, businessDay);
        if (reason == RejectReason.NONE && businessDay < instrument.spec.lastTradingDay()) {
            reason = RejectReason.WRONG_BUSINESS_DATE;
        }
        if (reason == RejectReason.NONE && instrument.run != null) {
            reason = RejectReason.NOT_SETTLED;
        }
        if (reason == RejectReason.NONE && house.endsBy(instrument) != null) {
            return expireEarly(instrument, house.endsBy(instrument), businessDay);
        }
        if (reason == RejectReason.NONE && instrument.isOption()) {
            return expireOption(instrument, businessDay);
        }
        if (reason == RejectReason.NONE
                && !ModelStrips.parts(state, instrument.spec).isEmpty()) {
            return expireStrip(instrument, businessDay);
        }
        List<Fixing> month = reason == RejectReason.NONE ? month(instrument) : List.of();
        if (reason == RejectReason.NONE && month.stream().anyMatch(f -> f.status() != FixingStatus.FINAL)) {
            reason = RejectReason.NOT_SETTLED;
        }
        if (reason == RejectReason.NONE && month.isEmpty()) {
            reason = RejectReason.FIXING_MISSING;
        }
        if (reason == RejectReason.NONE && state.isOpenVenue) {
            reason = house.finalFixings.check(instrument);
        }
        if (reason == RejectReason.NONE) {
            long sum = month.stream().mapToLong(Fixing::priceMicros).sum();
            long unit = (long) month.size() * FIXING_ROUNDING_MICROS;
            long priceMicros = instrument.isPayoff()
                    ? ModelPayoffs.payoutMicros(instrument.spec.payoff(), sum / month.size())
                    : ModelSettlementPrice.divide(sum, unit) * FIXING_ROUNDING_MICROS;
            end(instrument, businessDay, priceMicros, month.size());
        }
        return reason;
    }

    /** A quarter or a year ends at what its parts are worth. */
    private RejectReason expireStrip(ModelInstrument strip, int businessDay) {
        List<ModelInstrument> parts = ModelStrips.parts(state, strip.spec);
        RejectReason reason = ModelStrips.checkExpiry(parts);
        if (reason == RejectReason.NONE) {
            long priceMicros = ModelSettlementPrice.divide(ModelStrips.lotMicros(parts), strip.spec.unitsPerLot());
            end(strip, businessDay, priceMicros, 0);
            ModelStrips.cut(parts, matching);
        }
        return reason;
    }

    /** A forward ends at its settlement price, an option that is not exercised at nothing. */
    private RejectReason expireEarly(ModelInstrument instrument, ModelInstrument by, int businessDay) {
        if (by.settledDay < instrument.spec.lastTradingDay()) {
            return RejectReason.NOT_SETTLED;
        }
        if (instrument.isOption() && by.riskArrayVersion == 0) {
            return RejectReason.NO_RISK_ARRAY;
        }
        end(instrument, businessDay, instrument.isOption() ? 0 : by.settlementMicros, 0);
        return RejectReason.NONE;
    }

    /** An option is worth what its right is, against the final price of what it is on. */
    private RejectReason expireOption(ModelInstrument instrument, int businessDay) {
        OptionTerms terms = instrument.spec.option();
        ModelInstrument underlying = state.instruments.get(terms.underlyingId());
        if (!underlying.expired) {
            return RejectReason.NOT_SETTLED;
        }
        long gain = underlying.settlementMicros - terms.strikeMicros();
        long priceMicros = Math.max(0, terms.type() == OptionType.CALL ? gain : -gain);
        end(instrument, businessDay, priceMicros, month(underlying).size());
        return RejectReason.NONE;
    }

    private static List<Fixing> month(ModelInstrument instrument) {
        List<Fixing> month = new ArrayList<>();
        for (Map.Entry<Integer, Fixing> day : instrument.product.fixings.entrySet()) {
            if (day.getKey() >= instrument.spec.firstFixingDay() && day.getKey() <= instrument.spec.lastFixingDay()) {
                month.add(day.getValue());
            }
        }
        return month;
    }

    /** A spread ends with its first leg that does, at what the two were worth at their last settlement. */
    private void endSpread(ModelInstrument spread, int businessDay) {
        long priceMicros = spread.first.settlementMicros - spread.countedMicros(spread.second.settlementMicros);
        endOrders(spread, false, CancelReason.EXPIRED);
        spread.expired = true;
        record(spread, businessDay, priceMicros);
        spread.first.spreads.remove(spread);
        spread.second.spreads.remove(spread);
        state.say(new ExchangeEvent.InstrumentExpired(spread.spec.instrumentId(), businessDay, priceMicros, 0));
    }

    private void end(ModelInstrument instrument, int businessDay, long priceMicros, int fixings) {
        List.copyOf(instrument.spreads).forEach(spread -> endSpread(spread, businessDay));
        int instrumentId = instrument.spec.instrumentId();
        endOrders(instrument, false, CancelReason.EXPIRED);
        house.expire(instrument);
        instrument.expired = true;
        record(instrument, businessDay, priceMicros);
        state.say(new ExchangeEvent.InstrumentExpired(instrumentId, businessDay, priceMicros, fixings));
        List<ModelInstrument> parts = ModelStrips.parts(state, instrument.spec);
        long feePerLot = parts.isEmpty() ? instrument.product.parameters.settlementFeeMicrosPerLot() : 0;
        for (ModelPosition position : instrument.positions.values()) {
            if (position.lots != 0 || position.openValueMicros != 0) {
                payVariation(instrument, position, priceMicros, JournalKind.FINAL_SETTLEMENT);
                state.say(state.money.move(
                        JournalKind.SETTLEMENT_FEE,
                        position.accountId,
                        ModelMoney.FEES,
                        instrument.product.spec.currency(),
                        Math.abs(position.lots) * feePerLot));
                long lots = position.lots;
                position.lots = 0;
                position.openValueMicros = 0;
                sayPosition(instrument, position);
                ModelStrips.hold(state, parts, position.accountId, lots, priceMicros);
            }
        }
        instrument.positions.clear();
        instrument.product.live.remove(instrument);
    }

    static void record(ModelInstrument instrument, int businessDay, long priceMicros) {
        instrument.settlementMicros = priceMicros;
        instrument.settledDay = businessDay;
        instrument.closingLots = 0;
        instrument.closingTicksLots = 0;
    }

    void payVariation(ModelInstrument instrument, ModelPosition position, long priceMicros, JournalKind kind) {
        long worth = instrument.valueMicros(position.lots, priceMicros);
        long paid = worth - position.openValueMicros;
        if (instrument.hasPremium()) {
            paid = kind == JournalKind.FINAL_SETTLEMENT ? worth : 0;
        }
        state.say(state.money.move(
                kind, ModelMoney.CLEARING, position.accountId, instrument.product.spec.currency(), paid));
        state.terms.note(instrument.product, position.accountId, paid);
        position.openValueMicros = worth;
    }

    void sayPosition(ModelInstrument instrument, ModelPosition position) {
        state.say(new ExchangeEvent.PositionChanged(
                position.accountId, instrument.spec.instrumentId(), position.lots, position.openValueMicros));
    }

    void endOrders(ModelInstrument instrument, boolean dayOrdersOnly, CancelReason reason) {
        List<ModelOrder> all = new ArrayList<>(instrument.bids);
        all.addAll(instrument.asks);
        all.addAll(ModelStops.inOrder(instrument));
        all.addAll(ModelCallOrders.inOrder(instrument));
        for (ModelOrder order : all) {
            if (!dayOrdersOnly || order.timeInForce == TimeInForce.DAY) {
                matching.end(order, reason);
            }
        }
    }
}
