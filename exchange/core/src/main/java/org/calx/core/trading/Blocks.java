package org.calx.core.trading;

import java.util.function.LongSupplier;
import org.calx.core.clearing.Clearing;
import org.calx.core.contract.NumericBounds;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.core.risk.PreTradeRisk;
import org.calx.core.trading.BlockTable.Block;
import org.calx.model.BlockKind;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.ClearingOrder.ExchangeForPhysical;
import org.calx.model.Fixing;
import org.calx.model.InstrumentKind;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/**
 * Trades that two accounts have agreed outside the book. One enters its side, the other confirms it in time, and it is cleared in that
 * command, with the limits and the margin of both looked at. The book, its prices and what they trigger know nothing of it.
 */
public final class Blocks {
    private final TradingTables tables;
    private final Products products;
    private final Instruments instruments;
    private final Accounts accounts;
    private final Clearing clearing;
    private final PreTradeRisk risk;
    private final ExchangeEvents events;
    private final KillSwitches killSwitches;
    private final OrderChecks checks;
    private final OrderRemoval removal;
    private final PositionCuts cuts;
    private final TouchedOrders touched;
    private final Matching matching;
    private final LongSupplier logNowNs;
    private final BlockTable table = new BlockTable();
    private final BlockLegs legs;
    private final CappedSwaps capped;
    private long reference;

    Blocks(
            TradingTables tables,
            KillSwitches killSwitches,
            OrderChecks checks,
            OrderRemoval removal,
            PositionCuts cuts,
            TouchedOrders touched,
            Matching matching,
            LongSupplier logNowNs) {
        this.tables = tables;
        this.logNowNs = logNowNs;
        this.killSwitches = killSwitches;
        this.checks = checks;
        this.removal = removal;
        this.cuts = cuts;
        this.touched = touched;
        this.matching = matching;
        products = tables.products();
        instruments = tables.instruments();
        accounts = tables.accounts();
        clearing = tables.clearing();
        risk = tables.risk();
        events = tables.events();
        legs = new BlockLegs(tables);
        capped = new CappedSwaps(tables, legs);
    }

    /** What waits, and the rules. */
    public BlockTable table() {
        return table;
    }

    /** Tells an account's blocks that can still be confirmed. @return how many rows */
    public int tellOf(int accountId) {
        return table.tellOf(accountId, logNowNs.getAsLong(), events);
    }

    /** The block that was proposed last, or the trade that was confirmed last. */
    public long reference() {
        return reference;
    }

    /** Sets the rules of a product. */
    public RejectReason setRules(BlockRules rules) {
        if (!rules.arePossible()) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!products.exists(rules.productId())) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        table.setRules(rules);
        events.blockRulesSet(rules);
        return RejectReason.NONE;
    }

    /** Takes one side of a block. */
    public RejectReason propose(int accountId, BlockTerms terms, long nonceHigh, long nonceLow) {
        table.expire(logNowNs.getAsLong());
        RejectReason reason = check(accountId, terms);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (!table.hasRoom(accountId)) {
            return RejectReason.CAPACITY_REACHED;
        }
        long untilNs = logNowNs.getAsLong()
                + (legs.isCapped()
                        ? CappedSwaps.confirmNs(nonceHigh, nonceLow)
                        : rules(terms).confirmNs());
        Block block = table.add(accountId, terms, nonceHigh, nonceLow, untilNs);
        block.tell(events);
        reference = block.blockId();
        return RejectReason.NONE;
    }

    private BlockRules rules(BlockTerms terms) {
        return table.rules(instruments.productId(terms.instrumentId()));
    }

    private RejectReason check(int accountId, BlockTerms terms) {
        RejectReason reason = checkLegs(accountId, terms, false);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (legs.isCapped()) {
            return risk.canCost(legs.id(0), terms.priceTicks())
                    ? checkExposure(accountId, terms)
                    : RejectReason.PRICE_OUT_OF_BAND;
        }
        BlockRules rules = rules(terms);
        if (!rules.areOffered() || !legs.canBe(terms.kind())) {
            return RejectReason.BLOCKS_NOT_OFFERED;
        }
        if (terms.quantityLots() < rules.minimumLots()) {
            return RejectReason.BLOCK_TOO_SMALL;
        }
        long windowTicks = instruments.row(legs.id(0)).scaledTicks(rules.windowTicks());
        return isNear(terms.priceTicks(), windowTicks) ? RejectReason.NONE : RejectReason.PRICE_OUT_OF_BAND;
    }

    /** Whether a price is so near to the mean of the legs' reference prices, and one that each of them can have. */
    private boolean isNear(long priceTicks, long windowTicks) {
        long awayMicros = 0;
        for (int i = 0; i < legs.size(); i++) {
            int instrumentId = legs.id(i);

            if (!risk.canCost(instrumentId, priceTicks)) {
                return false;
            }
            awayMicros += priceTicks * instruments.tickMicros(instrumentId)
                    - checks.referenceMicros(instrumentId, logNowNs.getAsLong());
        }
        return Math.abs(awayMicros) <= windowTicks * instruments.tickMicros(legs.id(0)) * legs.size();
    }

    /** Whether the account may trade, and each contract of the block. */
    private RejectReason checkLegs(int accountId, BlockTerms terms, boolean isConfirming) {
        RejectReason reason = checkNames(accountId, terms, isConfirming);
        for (int i = 0; reason == RejectReason.NONE && i < legs.size(); i++) {
            reason = checks.checkTrading(legs.id(i));
        }
        return reason;
    }

    private RejectReason checkNames(int accountId, BlockTerms terms, boolean isConfirming) {
        boolean isInRange = terms.hasPossibleMonths()
                && OrderChecks.isPrice(terms.priceTicks())
                && NumericBounds.isWithin(terms.quantityLots(), 1, NumericBounds.MAX_LOTS);
        if (!isInRange) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!instruments.exists(terms.instrumentId()) || !legs.find(terms)) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        RejectReason reason = killSwitches.check(accountId, false);
        // Otherwise a maker that has stopped itself would lock its customers into their capped hedges.
        if (reason == RejectReason.KILL_SWITCH
                && isConfirming
                && legs.isCapped()
                && !killSwitches.isPulledBy(true, accountId)
                && capped.closes(accountId, terms)) {
            return clearing.transfers().standing().isInDefault(accountId) ? RejectReason.IN_DEFAULT : RejectReason.NONE;
        }
        return reason == RejectReason.NONE ? clearing.transfers().standing().check(accountId) : reason;
    }

    /** Takes the other side, and clears the trade. */
    public RejectReason confirm(int accountId, long blockId, BlockTerms terms, long nonceHigh, long nonceLow) {
        table.expire(logNowNs.getAsLong());
        RejectReason reason = checkLegs(accountId, terms, true);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        Block block = table.find(blockId);
        if (block == null || block.accountId() == accountId) {
            return RejectReason.UNKNOWN_BLOCK;
        }
        boolean same = block.terms().equals(terms.opposite())
                && block.nonceHigh() == nonceHigh
                && block.nonceLow() == nonceLow;
        if (!same) {
            return RejectReason.BLOCK_DIFFERS;
        }
        reason = checkExposure(accountId, terms);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (killSwitches.isPulled(block.accountId())
                || clearing.transfers().standing().isInDefault(block.accountId())
                || checkExposure(block.accountId(), block.terms()) != RejectReason.NONE) {
            return RejectReason.BLOCK_COUNTERPARTY;
        }
        table.remove(block);
        reserve(accountId, terms);
        reserve(block.accountId(), block.terms());
        clear(block, accountId);
        return RejectReason.NONE;
    }

    /** Clears an exchange for physical that needs no confirmation and no block rules: the latest fixing bounds its price instead. */
    public RejectReason exchange(ExchangeForPhysical order) {
        int buyerId = order.buyerAccountId();
        int sellerId = order.sellerAccountId();
        BlockTerms buys = new BlockTerms(
                order.instrumentId(),
                BlockKind.EXCHANGE_FOR_PHYSICAL,
                Side.BUY,
                order.priceTicks(),
                order.quantityLots());
        RejectReason reason = buyerId == sellerId ? RejectReason.INVALID_PARAMETER : checkLegs(buyerId, buys, false);
        reason = reason == RejectReason.NONE ? checkLegs(sellerId, buys.opposite(), false) : reason;
        reason = reason == RejectReason.NONE ? checkAtFixing(order.instrumentId(), order.priceTicks()) : reason;

        reason = reason == RejectReason.NONE ? checkExposure(buyerId, buys) : reason;
        reason = reason == RejectReason.NONE ? checkExposure(sellerId, buys.opposite()) : reason;
        if (reason == RejectReason.NONE) {
            Block block = table.add(buyerId, buys, 0, 0, 0);
            table.remove(block);
            reserve(buyerId, buys);
            reserve(sellerId, buys.opposite());
            events.basisAgreed(order.basisMicros());
            clear(block, sellerId);
        }
        return reason;
    }

    private RejectReason checkAtFixing(int instrumentId, long priceTicks) {
        if (instruments.spec(instrumentId).kind() != InstrumentKind.MONTH_FUTURE) {
            return RejectReason.BLOCKS_NOT_OFFERED;
        }
        Fixing fixing = tables.fixings()
                .latest(
                        instruments.productId(instrumentId),
                        tables.markets().businessDay(tables.marketOf(instrumentId)));
        if (fixing == null) {
            return RejectReason.FIXING_MISSING;
        }
        long tickMicros = instruments.tickMicros(instrumentId);
        return risk.canCost(instrumentId, priceTicks)
                        && Math.abs(priceTicks * tickMicros - fixing.priceMicros()) <= tickMicros
                ? RejectReason.NONE
                : RejectReason.PRICE_OUT_OF_BAND;
    }

    /** Whether a side may be cleared: as an order at its price in each leg, of which those before are working. */
    private RejectReason checkExposure(int accountId, BlockTerms terms) {
        RejectReason reason = RejectReason.NONE;
        int reserved = 0;
        for (int i = 0; reason == RejectReason.NONE && i < legs.size(); i++) {
            reason = legs.isCapped()
                    ? risk.checkLimits(accountId, legs.id(i), terms.side(), terms.priceTicks(), terms.quantityLots())
                    : risk.checkExposure(accountId, legs.id(i), terms.side(), terms.priceTicks(), terms.quantityLots());
            if (reason == RejectReason.NONE && i + 1 < legs.size()) {
                clearing.reserve(accountId, legs.id(i), terms.side(), terms.priceTicks(), terms.quantityLots());
                reserved++;
            }
        }
        for (int i = 0; i < reserved; i++) {
            clearing.release(accountId, legs.id(i), terms.side(), terms.priceTicks(), terms.quantityLots());
        }
        return reason == RejectReason.NONE && legs.isCapped() ? capped.checkCash(accountId, terms) : reason;
    }

    private void reserve(int accountId, BlockTerms terms) {
        for (int i = 0; i < legs.size(); i++) {
            touched.add(accountId, legs.id(i));
            clearing.reserve(accountId, legs.id(i), terms.side(), terms.priceTicks(), terms.quantityLots());
        }
    }

    private void clear(Block block, int confirmingId) {
        long firstTradeId = matching.lastTradeId() + 1;
        for (int i = 0; i < legs.size(); i++) {
            clear(block, confirmingId, legs.id(i));
        }
        reference = firstTradeId;
    }

    private void clear(Block block, int confirmingId, int instrumentId) {
        BlockTerms terms = block.terms();
        boolean buys = terms.side() == Side.BUY;
        int buyerId = buys ? block.accountId() : confirmingId;
        int sellerId = buys ? confirmingId : block.accountId();
        long buyerFee = clearing.fees().takerMicros(buyerId, instrumentId, terms.quantityLots());
        long sellerFee = clearing.fees().takerMicros(sellerId, instrumentId, terms.quantityLots());
        events.blockTraded(
                matching.nextTradeId(),
                block.blockId(),
                terms.kind(),
                instrumentId,
                terms.priceTicks(),
                terms.quantityLots(),
                buyerId,
                sellerId,
                buyerFee,
                sellerFee);
        clearing.fill(
                instrumentId,
                terms.priceTicks(),
                terms.quantityLots(),
                Side.BUY,
                buyerId,
                terms.priceTicks(),
                buyerFee,
                sellerId,
                terms.priceTicks(),
                sellerFee);
        cuts.cut(buyerId, instrumentId, removal);
        cuts.cut(sellerId, instrumentId, removal);
    }

    /** Withdraws an account's own side. */
    public RejectReason withdraw(int accountId, long blockId) {
        table.expire(logNowNs.getAsLong());
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        Block block = table.find(blockId);
        if (block == null || block.accountId() != accountId) {
            return RejectReason.UNKNOWN_BLOCK;
        }
        table.remove(block);
        events.blockWithdrawn(blockId, accountId);
        return RejectReason.NONE;
    }
}
