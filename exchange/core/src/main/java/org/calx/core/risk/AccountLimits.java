package org.calx.core.risk;

import org.calx.core.clearing.AccountStanding;
import org.calx.core.clearing.Clearing;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.model.AccountRisk;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.RiskRules;
import org.calx.model.Side;

/**
 * What an account may not do although its margin would cover it. Each limit is a pair, what the account would come to and what
 * it may, in lots or micros. Every one gets harder with more lots.
 */
final class AccountLimits {
    private final Markets markets;
    private final Instruments instruments;
    private final Accounts accounts;
    private final Clearing clearing;
    private final AccountStanding standing;

    AccountLimits(Markets markets, Instruments instruments, Accounts accounts, Clearing clearing) {
        this.markets = markets;
        this.instruments = instruments;
        this.accounts = accounts;
        this.clearing = clearing;
        standing = clearing.transfers().standing();
    }

    /** The largest long or short position in the instrument that the account's orders may reach. */
    long positionLots(int accountId, int instrumentId) {
        return positionLots(accounts.risk(accountId), instruments.row(instrumentId));
    }

    long positionLots(AccountRisk risk, Instrument instrument) {
        long lots = instrument
                .product()
                .indexState()
                .positionLimitLots(instrument.product().parameters());
        RiskRules rules = instrument.product().rules();
        if (risk.small()) {
            lots = Math.min(lots, rules.smallAccountLimitLots());
        }
        if (rules.spotMonthDays() > 0 && isSpotMonth(instrument, rules.spotMonthDays())) {
            lots = Math.min(lots, rules.spotMonthLimitLots());
        }
        return lots;
    }

    private boolean isSpotMonth(Instrument instrument, int days) {
        return instrument.lastTradingDay() - markets.businessDay(instrument.marketId()) < days;
    }

    /** Whether the account may open nothing now: then it counts whether an order does. */
    boolean isOpeningFrozen(AccountRisk risk, Instrument instrument, long floatingMicros, long equityMicros) {
        // The limit is never below zero, and whether an account has lost at all is a branch that cannot be foreseen.
        return -floatingMicros > frozenLossMicros(instrument, equityMicros)
                || isDrawnDown(risk, instrument.id())
                || standing.isInDefaultBeside(risk.accountId(), instrument.currency());
    }

    private boolean hasLostTooMuch(int accountId, Instrument instrument) {
        return -clearing.floatingMicros(accountId, instrument.currency()) > frozenLossMicros(accountId, instrument);
    }

    private boolean isDrawnDown(AccountRisk risk, int instrumentId) {
        return risk.drawdownBps() != 0
                && equity(risk.accountId(), instrumentId) < floorMicros(risk.accountId(), instrumentId);
    }

    /**
     * The first limit that is passed, in the order of {@link RejectReason}.
     *
     * @param opens whether the order raises the requirement and could leave a larger position on its side
     */
    RejectReason check(int accountId, int instrumentId, Side side, long lots, boolean opens) {
        return check(accounts.risk(accountId), instrumentId, side, lots, lots, opens);
    }

    /** The same of an order that is reserved already. */
    RejectReason checkReserved(int accountId, int instrumentId, Side side, long lots, boolean opens) {
        return check(accounts.risk(accountId), instrumentId, side, lots, 0, opens);
    }

    /** The same where the account's limits are at hand. */
    RejectReason check(AccountRisk risk, int instrumentId, Side side, long lots, long unreservedLots, boolean opens) {
        int accountId = risk.accountId();
        if (opens && standing.isInDefaultBeside(accountId, currency(instrumentId))) {
            return RejectReason.IN_DEFAULT;
        }
        if (risk.maxOrderLots() != 0 && lots > risk.maxOrderLots()) {
            return RejectReason.ACCOUNT_ORDER_LIMIT;
        }
        if (opens && hasLostTooMuch(accountId, instruments.row(instrumentId))) {
            return RejectReason.FLOATING_LOSS;
        }
        if (opens && isDrawnDown(risk, instrumentId)) {
            return RejectReason.DRAWDOWN;
        }
        boolean tooMuch = risk.leverage() != 0
                && heldMicros(accountId, instrumentId, side, unreservedLots) > leveragedMicros(accountId, instrumentId);
        if (tooMuch) {
            return RejectReason.LEVERAGE_LIMIT;
        }
        boolean isBeyondBound = !clearing.margins().holdings().hasRoomFor(instrumentId, unreservedLots)
                && clearing.reachLots(accountId, instrumentId, side, unreservedLots) > 0;
        return isBeyondBound ? RejectReason.EXPOSURE_LIMIT : RejectReason.NONE;
    }

    /** What the account would come to, in the unit of the limit. */
    long required(RejectReason limit, int accountId, int instrumentId, Side side, long lots) {
        return switch (limit) {
            case ACCOUNT_ORDER_LIMIT -> lots;
            case FLOATING_LOSS -> floatingLossMicros(accountId, instrumentId);
            case DRAWDOWN -> floorMicros(accountId, instrumentId);
            case LEVERAGE_LIMIT -> heldMicros(accountId, instrumentId, side, lots);
            default -> throw new IllegalArgumentException("no limit of an account: " + limit);
        };
    }

    /** What it may come to; for the drawdown what it has. */
    long available(RejectReason limit, int accountId, int instrumentId) {
        return switch (limit) {
            case ACCOUNT_ORDER_LIMIT -> accounts.risk(accountId).maxOrderLots();
            case FLOATING_LOSS -> frozenLossMicros(accountId, instruments.row(instrumentId));
            case DRAWDOWN -> equity(accountId, instrumentId);
            case LEVERAGE_LIMIT -> leveragedMicros(accountId, instrumentId);
            default -> throw new IllegalArgumentException("no limit of an account: " + limit);
        };
    }

    private long floatingLossMicros(int accountId, int instrumentId) {
        return Math.max(0, -clearing.floatingMicros(accountId, currency(instrumentId)));
    }

    /** The floating loss at which opening is frozen; without a limit the largest number. */
    private long frozenLossMicros(int accountId, Instrument instrument) {
        return frozenLossMicros(instrument, clearing.equityMicros(accountId, instrument.currency()));
    }

    private static long frozenLossMicros(Instrument instrument, long equityMicros) {
        int bps = instrument.product().rules().frozenLossBps();
        return bps == 0 ? Long.MAX_VALUE : share(Math.max(0, equityMicros), bps);
    }

    /** The equity below which opening is frozen. */
    private long floorMicros(int accountId, int instrumentId) {
        long highest = clearing.highestEquityMicros(accountId, currency(instrumentId));
        return highest - share(highest, accounts.risk(accountId).drawdownBps());
    }

    private long heldMicros(int accountId, int instrumentId, Side side, long lots) {
        return clearing.reachValueWithMicros(accountId, instrumentId, side, lots);
    }

    private long leveragedMicros(int accountId, int instrumentId) {
        long equity = Math.max(0, equity(accountId, instrumentId));
        long leverage = accounts.risk(accountId).leverage();
        return equity > Long.MAX_VALUE / Math.max(1, leverage) ? Long.MAX_VALUE : equity * leverage;
    }

    private long equity(int accountId, int instrumentId) {
        return clearing.equityMicros(accountId, currency(instrumentId));
    }

    private Currency currency(int instrumentId) {
        return instruments.currency(instrumentId);
    }

    /** A share of an amount that is not negative, rounded down by less than a ten-thousandth of a unit of the currency. */
    private static long share(long micros, int bps) {
        return micros / RiskRules.UNIT_BPS * bps;
    }
}
