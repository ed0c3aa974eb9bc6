package org.calx.acceptance.simulator.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.calx.api.client.OrderRequest;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.OrderType;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;

/** Accounts that do not have what they must hold. All is settled in dollars. */
final class ModelLiquidations {
    private final ModelState state;
    private final ModelMargin margin;
    private final ModelChecks checks;
    private final ModelTrading trading;
    private final ModelMatching matching;

    ModelLiquidations(
            ModelState state, ModelMargin margin, ModelChecks checks, ModelTrading trading, ModelMatching matching) {
        this.state = state;
        this.margin = margin;
        this.checks = checks;
        this.trading = trading;
        this.matching = matching;
    }

    RejectReason step(int accountId) {
        ModelAccount account = state.accounts.get(accountId);
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (missingMicros(account) <= 0) {
            return RejectReason.MARGIN_COVERED;
        }
        long requirement = margin.requirementMicros(account, Currency.USD);
        long equity = margin.equityMicros(accountId, Currency.USD);
        var begins = new ExchangeEvent.AccountLiquidated(accountId, Currency.USD, equity, requirement);
        if (equity < 0 && margin.collateral().countedMicros(accountId) > 0) {
            state.say(begins);
            margin.collateral().take(accountId, -equity);
            return RejectReason.NONE;
        }
        List<ModelInstrument> held = state.instruments.values().stream()
                .filter(instrument -> instrument.positionLots(accountId) != 0)
                .toList();
        if (account.orders.isEmpty() && held.isEmpty()) {
            return RejectReason.NOTHING_TO_REDUCE;
        }
        if (account.orders.isEmpty() && held.stream().noneMatch(instrument -> isPriced(instrument, accountId))) {
            return RejectReason.NO_OPPOSITE_ORDERS;
        }
        RejectReason room = checks.checkRoom(order(accountId, held.isEmpty() ? null : held.getFirst(), 1));
        if (account.orders.isEmpty() && room != RejectReason.NONE) {
            return room;
        }
        state.say(begins);
        new ArrayList<>(account.orders).forEach(order -> matching.end(order, CancelReason.LIQUIDATED));
        if (missingMicros(account) > 0) {
            held.stream()
                    .filter(instrument -> isPriced(instrument, accountId))
                    .max(Comparator.comparingLong((ModelInstrument instrument) -> valueMicros(instrument, accountId))
                            .thenComparing(instrument -> -instrument.spec.instrumentId()))
                    .ifPresent(instrument -> close(account, instrument));
        }
        return RejectReason.NONE;
    }

    private long missingMicros(ModelAccount account) {
        return margin.missingMicros(account.accountId);
    }

    private static long valueMicros(ModelInstrument instrument, int accountId) {
        return Math.abs(instrument.valueMicros(instrument.positionLots(accountId), instrument.valuationMicros));
    }

    private boolean isPriced(ModelInstrument instrument, int accountId) {
        Side opposite = instrument.positionLots(accountId) > 0 ? Side.BUY : Side.SELL;
        return checks.checkTrading(instrument) == RejectReason.NONE
                && !ModelAuctions.isCall(instrument)
                && instrument.bestTicks(opposite) != null;
    }

    /** Closes as large a part as is missing of what must be held. */
    private void close(ModelAccount account, ModelInstrument instrument) {
        long lots = instrument.positionLots(account.accountId);
        BigDecimal missing = BigDecimal.valueOf(missingMicros(account));
        BigDecimal required = BigDecimal.valueOf(margin.requirementMicros(account, Currency.USD));
        BigDecimal all = BigDecimal.valueOf(Math.abs(lots));
        BigDecimal part = missing.compareTo(required) >= 0
                ? all
                : missing.multiply(all).divide(required, 0, RoundingMode.CEILING);
        long most = Math.min(Math.abs(lots), instrument.product.parameters.maxOrderLots());
        OrderRequest order = order(
                account.accountId,
                instrument,
                part.min(BigDecimal.valueOf(most)).longValueExact());
        if (checks.checkRoom(order) == RejectReason.NONE) {
            trading.enterUnchecked(order);
        }
    }

    private static OrderRequest order(int accountId, ModelInstrument instrument, long lots) {
        boolean isShort = instrument != null && instrument.positionLots(accountId) < 0;
        return new OrderRequest(
                accountId,
                instrument == null ? 0 : instrument.spec.instrumentId(),
                isShort ? Side.BUY : Side.SELL,
                OrderType.MARKET,
                TimeInForce.IMMEDIATE_OR_CANCEL,
                false,
                0,
                lots,
                "",
                "liquidation");
    }
}
