package org.calx.acceptance.simulator.model;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/** Who bears what an account owes, as {@code docs/rulebook/clearing.md} says it: layer after layer. */
final class ModelDefaults {
    private static final int CAPITAL = -5;
    private static final int PERCENT = 100;

    private final ModelState state;
    private final ModelMargin margin;
    private final ModelPortfolioAuctions portfolios;
    private final ModelHouse clearing;
    private final ModelPayments payments;

    ModelDefaults(
            ModelState state,
            ModelMargin margin,
            ModelPortfolioAuctions portfolios,
            ModelHouse clearing,
            ModelPayments payments) {
        this.payments = payments;
        this.clearing = clearing;
        this.portfolios = portfolios;
        this.state = state;
        this.margin = margin;
    }

    RejectReason set(Request.SetHouseCapital request) {
        long held = state.money.balanceMicros(CAPITAL, request.currency());
        if (state.defaulterPaysFirst && request.capitalMicros() < held && isAnyOwed(request.currency())) {
            return RejectReason.DEFAULT_OPEN;
        }
        pay(JournalKind.HOUSE_CAPITAL, ModelMoney.BANK, CAPITAL, request.currency(), request.capitalMicros() - held);
        return RejectReason.NONE;
    }

    RejectReason set(Request.SetFundContribution request) {
        int accountId = request.accountId();
        Currency currency = request.currency();
        if (request.contributionMicros() < 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        long missing = request.contributionMicros() - part(accountId, currency);
        long free = margin.freeMicros(accountId, currency);
        if (missing < 0 && isAnyOwed(currency)) {
            return RejectReason.DEFAULT_OPEN;
        }
        if (missing > 0 && missing > free) {
            return RejectReason.INSUFFICIENT_CASH;
        }
        pay(JournalKind.FUND_CONTRIBUTION, accountId, FundPart.ledgerAccountId(accountId), currency, missing);
        return RejectReason.NONE;
    }

    RejectReason close(Request.CloseDefault request) {
        int accountId = request.accountId();
        Currency currency = request.currency();
        if (request.assessmentPercent() > 2 * PERCENT) {
            return RejectReason.INVALID_PARAMETER;
        }
        ModelEstate estate = new ModelEstate(state, margin, clearing, payments, accountId);
        if (estate.isTrading(accountId)) {
            return RejectReason.POSITIONS_LEFT;
        }
        long owed = -margin.equityMicros(accountId, currency);
        if (owed <= 0) {
            return RejectReason.NOTHING_OWED;
        }
        if (state.defaulterPaysFirst) {
            return isBetweenSteps() ? RejectReason.NOT_SETTLED : close(request, estate);
        }
        margin.collateral().take(accountId, owed);
        clearing.members.guarantee(accountId);
        return share(request, estate.owedMicros());
    }

    private RejectReason close(Request.CloseDefault request, ModelEstate estate) {
        int accountId = request.accountId();
        int saidBefore = state.said.size();
        estate.collect();
        if (estate.shortfallMicros() > 0 && estate.hasAssets()) {
            if (state.said.size() == saidBefore) {
                return RejectReason.ASSETS_LEFT;
            }
            long owed = estate.owedMicros();
            state.say(new ExchangeEvent.DefaultClosed(accountId, request.currency(), owed, 0, 0, 0, 0, 0, owed));
            return RejectReason.NONE;
        }
        if (clearing.members.memberOf(accountId) != accountId) {
            clearing.members.settle(clearing.members.memberOf(accountId), accountId, estate.shortfallMicros());
        }
        return share(request, estate.owedMicros());
    }

    private RejectReason share(Request.CloseDefault request, long owed) {
        Layers layers = new Layers(request, owed);
        state.say(layers.event());
        layers.book();
        return RejectReason.NONE;
    }

    /** The simulated venue has one market, and too few accounts for a payment of interest to take two steps. */
    private boolean isBetweenSteps() {
        List<ModelInstrument> futures = state.instruments.values().stream()
                .filter(each -> !each.hasPremium() && !each.positions.isEmpty() && !each.expired)
                .toList();
        return futures.stream().anyMatch(each -> each.run != null || each.settledDay == each.product.market.businessDay)
                && futures.stream().anyMatch(each -> ModelDay.mustSettle(each, each.product.market.businessDay));
    }

    private boolean isAnyOwed(Currency currency) {
        return state.accounts.keySet().stream().anyMatch(id -> margin.securedEquityMicros(id, currency) < 0);
    }

    private long part(int accountId, Currency currency) {
        return state.money.balanceMicros(FundPart.ledgerAccountId(accountId), currency);
    }

    private void pay(JournalKind kind, int from, int to, Currency currency, long micros) {
        if (micros != 0) {
            state.say(state.money.move(kind, from, to, currency, micros));
        }
    }

    /** One default: what each layer and each account bears. */
    private final class Layers {
        private final int defaulter;
        private final Currency currency;
        private final long owed;
        private final long own;
        private final long house;
        private final Map<Integer, Long> parts = new TreeMap<>();
        private final Map<Integer, Long> assessments = new TreeMap<>();
        private final Map<Integer, Long> gains = new TreeMap<>();
        private long left;

        Layers(Request.CloseDefault request, long owed) {
            defaulter = request.accountId();
            currency = request.currency();
            this.owed = owed;
            left = owed;
            own = take(part(defaulter, currency));
            house = take(state.money.balanceMicros(CAPITAL, currency));
            Map<Integer, Long> mostParts = new TreeMap<>();
            Map<Integer, Long> mostAssessed = new TreeMap<>();
            Map<Integer, Long> mostGains = new TreeMap<>();
            Map<Integer, Long> wholeGains = new TreeMap<>();
            for (int id : state.accounts.keySet()) {
                long equity = margin.equityMicros(id, currency);
                long cash = state.money.balanceMicros(id, currency);
                if (id != defaulter) {
                    long part = part(id, currency);
                    long assessed = Math.min(part * request.assessmentPercent() / PERCENT, Math.min(cash, equity));
                    mostParts.put(id, Math.max(0, part + Math.min(0, equity)));
                    mostAssessed.put(id, part == 0 ? 0 : Math.max(0, assessed));
                    long gain = Math.max(0, equity - cash + state.gains.reachableMicros(defaulter, id));
                    wholeGains.put(id, gain);
                    mostGains.put(id, Math.max(0, Math.min(equity - mostAssessed.get(id), gain)));
                }
            }
            Map<Integer, Long> ofBidders = new TreeMap<>(mostParts);
            ofBidders.keySet().retainAll(portfolios.bidders(defaulter));
            Map<Integer, Long> ofOthers = new TreeMap<>(mostParts);
            ofOthers.keySet().removeAll(ofBidders.keySet());
            share(ofOthers, ofOthers, parts);
            Map<Integer, Long> last = new TreeMap<>();
            share(ofBidders, ofBidders, last);
            parts.putAll(last);
            share(mostParts, mostAssessed, assessments);
            share(state.gains.areTracked ? wholeGains : mostGains, mostGains, gains);
        }

        private long take(long most) {
            long taken = Math.min(left, most);
            left -= taken;
            return taken;
        }

        /** By weight, rounded down; what some cannot pay is shared again, and the last units go one by one. */
        private void share(Map<Integer, Long> weights, Map<Integer, Long> most, Map<Integer, Long> shares) {
            most.keySet().forEach(id -> shares.put(id, 0L));
            long amount = take(sum(most));
            for (boolean again = amount > 0; again; ) {
                long toShare = amount - sum(shares);
                BigInteger whole = BigInteger.valueOf(most.keySet().stream()
                        .filter(id -> shares.get(id) < most.get(id))
                        .mapToLong(weights::get)
                        .sum());
                again = false;
                for (int id : most.keySet()) {
                    long room = most.get(id) - shares.get(id);
                    if (room > 0) {
                        long share = BigInteger.valueOf(toShare)
                                .multiply(BigInteger.valueOf(weights.get(id)))
                                .divide(whole)
                                .longValueExact();
                        again |= share > room;
                        shares.merge(id, Math.min(share, room), Long::sum);
                    }
                }
            }
            while (sum(shares) < amount) {
                for (int id : most.keySet()) {
                    if (sum(shares) < amount && shares.get(id) < most.get(id)) {
                        shares.merge(id, 1L, Long::sum);
                    }
                }
            }
        }

        private static long sum(Map<Integer, Long> amounts) {
            return amounts.values().stream().mapToLong(Long::longValue).sum();
        }

        ExchangeEvent event() {
            return new ExchangeEvent.DefaultClosed(
                    defaulter, currency, owed, own, house, sum(parts), sum(assessments), sum(gains), left);
        }

        void book() {
            state.gains.cut(defaulter, gains);
            pay(JournalKind.DEFAULT_LOSS, FundPart.ledgerAccountId(defaulter), defaulter, currency, own);
            pay(JournalKind.DEFAULT_LOSS, CAPITAL, defaulter, currency, house);
            parts.forEach((id, micros) ->
                    pay(JournalKind.DEFAULT_LOSS, FundPart.ledgerAccountId(id), defaulter, currency, micros));
            assessments.forEach((id, micros) -> pay(JournalKind.ASSESSMENT, id, defaulter, currency, micros));
            gains.forEach((id, micros) -> pay(JournalKind.GAINS_HAIRCUT, id, defaulter, currency, micros));
        }
    }
}
