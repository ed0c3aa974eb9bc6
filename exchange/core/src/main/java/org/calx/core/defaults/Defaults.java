package org.calx.core.defaults;

import java.util.function.BooleanSupplier;
import org.calx.core.clearing.Clearing;
import org.calx.core.clearing.DefaultFund;
import org.calx.core.clearing.internal.SettledGains;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.member.Members;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instruments;
import org.calx.model.ClearingBounds;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.JournalKind;
import org.calx.model.OperatorCommand.CloseDefault;
import org.calx.model.RejectReason;

/**
 * Has others bear what an account owes that has no positions left, in the order of the {@link Waterfall}. Its own margin, collateral included,
 * is gone by then: what it owes is what is lost beyond that, also what its next settlement still takes.
 */
public final class Defaults {
    private final Accounts accounts;
    private final Instruments instruments;
    private final Clearing clearing;
    private final DefaultFund fund;
    private final PortfolioAuctions auctions;
    private final Members members;
    private final ExchangeEvents events;
    private final BooleanSupplier poolsUnpaidGains;

    /** Defaults of the accounts of a clearing house. */
    public Defaults(
            Accounts accounts,
            Instruments instruments,
            Clearing clearing,
            PortfolioAuctions auctions,
            Members members,
            ExchangeEvents events) {
        this(accounts, instruments, clearing, auctions, members, events, () -> false);
    }

    /**
     * Defaults by the rules of a protocol version.
     *
     * @param poolsUnpaidGains whether any account's unpaid loss keeps settled gains within reach, and not only the defaulter's
     */
    public Defaults(
            Accounts accounts,
            Instruments instruments,
            Clearing clearing,
            PortfolioAuctions auctions,
            Members members,
            ExchangeEvents events,
            BooleanSupplier poolsUnpaidGains) {
        this.poolsUnpaidGains = poolsUnpaidGains;
        this.accounts = accounts;
        this.instruments = instruments;
        this.clearing = clearing;
        fund = clearing.defaultFund();
        this.auctions = auctions;
        this.members = members;
        this.events = events;
    }

    /**
     * Tells who bears what, and books it; or says why not, and changes nothing.
     *
     * @param hasOrders whether the account still has orders, or deliveries
     */
    public RejectReason close(CloseDefault command, boolean hasOrders) {
        RejectReason reason = check(command, hasOrders);
        if (reason == RejectReason.NONE) {
            share(command);
        }
        return reason;
    }

    /** Whether an account owes more than it has in a currency: others may have to bear that. */
    public boolean isAnyOpen(Currency currency) {
        for (int id = 1; id <= accounts.highestId(); id++) {
            if (accounts.exists(id) && clearing.equityMicros(id, currency) < 0 && !isSecured(id, currency)) {
                return true;
            }
        }
        return false;
    }

    /** Whether contracts or options repay an overdraft, which can then last for months. */
    private boolean isSecured(int accountId, Currency currency) {
        return clearing.coverMicros(accountId, currency)
                >= clearing.collateral().countedMicros(accountId, currency);
    }

    /** Has others bear what the account lacks at the valuation prices, and neither its collateral nor its member pays. It must lack something. */
    public DefaultShares share(CloseDefault command) {
        int accountId = command.accountId();
        Currency currency = command.currency();
        clearing.collateral().take(accountId, currency);
        members.guarantee(accountId, currency);
        return allocate(command);
    }

    /** Runs the waterfall on what the account still lacks, which may be nothing. */
    public DefaultShares allocate(CloseDefault command) {
        int accountId = command.accountId();
        Currency currency = command.currency();
        long owed = Math.max(0, Math.negateExact(clearing.equityMicros(accountId, currency)));
        long own = fund.contributionMicros(accountId, currency);
        long capital = fund.freeCapitalMicros(currency);
        SettledGains settled = clearing.variation().gains(currency);
        boolean reachesSettledGains =
                poolsUnpaidGains.getAsBoolean() ? settled.hasOverdrawn() : settled.isOverdrawn(accountId);
        Survivors survivors = new Survivors(accounts, clearing, command, reachesSettledGains);
        long[] gains = survivors.gainsMicros(owed - own - capital);
        Waterfall waterfall = Waterfall.of(
                owed,
                0,
                own,
                capital,
                survivors.contributionsMicros(),
                bidders(accountId),
                survivors.mostAssessedMicros(),
                Waterfall.sum(gains));
        events.defaultClosed(
                accountId,
                currency,
                owed,
                waterfall.fund(),
                waterfall.house(),
                Waterfall.sum(waterfall.survivorsFund()),
                Waterfall.sum(waterfall.assessments()),
                waterfall.haircut(),
                waterfall.tearUp());
        fund.payLoss(FundPart.ledgerAccountId(accountId), accountId, currency, waterfall.fund());
        fund.payLoss(HouseAccount.CAPITAL, accountId, currency, waterfall.house());
        for (int id = 1; id <= accounts.highestId(); id++) {
            fund.payLoss(
                    FundPart.ledgerAccountId(id), accountId, currency, waterfall.survivorsFund()[id - 1]);
        }
        payInCash(command, JournalKind.ASSESSMENT, waterfall.assessments());
        long[] haircuts = Waterfall.share(waterfall.haircut(), survivors.haircutWeights(gains), gains);
        payInCash(command, JournalKind.GAINS_HAIRCUT, haircuts);
        for (int id = 1; reachesSettledGains && id <= haircuts.length; id++) {
            settled.add(id, -haircuts[id - 1]);
        }
        return new DefaultShares(owed, waterfall, haircuts);
    }

    private boolean[] bidders(int defaulterId) {
        boolean[] bidders = new boolean[accounts.highestId()];
        for (int id = 1; id <= bidders.length; id++) {
            bidders[id - 1] = auctions.hasBid(defaulterId, id);
        }
        return bidders;
    }

    private void payInCash(CloseDefault command, JournalKind kind, long[] micros) {
        for (int id = 1; id <= micros.length; id++) {
            if (micros[id - 1] != 0) {
                fund.payLoss(kind, id, command.accountId(), command.currency(), micros[id - 1]);
            }
        }
    }

    /** Why the default cannot be closed, or {@link RejectReason#NONE}. @param hasOrders as in {@link #close} */
    public RejectReason check(CloseDefault command, boolean hasOrders) {
        int percent = command.assessmentPercent();
        if (command.currency() == null || percent < 0 || percent > ClearingBounds.MAX_ASSESSMENT_PERCENT) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!accounts.exists(command.accountId())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (hasOrders || hasPositions(command.accountId())) {
            return RejectReason.POSITIONS_LEFT;
        }
        return clearing.equityMicros(command.accountId(), command.currency()) < 0
                ? RejectReason.NONE
                : RejectReason.NOTHING_OWED;
    }

    private boolean hasPositions(int accountId) {
        for (int id = 1; id <= instruments.highestId(); id++) {
            if (clearing.positionLots(accountId, id) != 0) {
                return true;
            }
        }
        return false;
    }
}
