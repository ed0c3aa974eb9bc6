package org.calx.core.margin;

import org.calx.core.position.Positions;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Product;
import org.calx.core.reference.Products;
import org.calx.margin.CreditSpreads;
import org.calx.margin.ProductCharges;
import org.calx.margin.SpreadBox;
import org.calx.model.Currency;
import org.calx.model.Rating;
import org.calx.model.Side;

/** What an account whose margin is not stale must hold, and would have to with one more order. */
final class Requirements {
    private final Products products;
    private final Instruments instruments;
    private final Positions positions;
    private final MarginTable table;
    private final ContractRates rates;
    private final Credits credits;
    private final AccountTotals totals;
    private final StaleAccounts stale;
    private final OrderReach reach;
    private final NetMargins net;

    Requirements(
            Products products,
            Instruments instruments,
            Positions positions,
            NetMargins net,
            ContractRates rates,
            Credits credits,
            AccountTotals totals,
            StaleAccounts stale) {
        this.products = products;
        this.instruments = instruments;
        this.positions = positions;
        this.net = net;
        table = net.table();
        this.rates = rates;
        this.credits = credits;
        this.totals = totals;
        this.stale = stale;
        reach = new OrderReach(instruments, positions);
    }

    /** Something has changed that the account's requirement in a currency depends on. */
    void touch(int accountId, Currency currency) {
        if (!stale.has(accountId)) {
            totals.touch(accountId, currency);
            credits.invalidate(accountId);
        }
    }

    /** What the account must hold for its positions and working orders. */
    long micros(int accountId, Currency currency) {
        return totals.isTouched(accountId, currency)
                ? countMicros(accountId, currency)
                : totals.toldMicros(accountId, currency);
    }

    /** The same of one that was touched. */
    long countMicros(int accountId, Currency currency) {
        return net.micros(accountId, currency, scannedMicros(accountId, currency));
    }

    /** The sum of its products' margins by their policies. */
    long scannedMicros(int accountId, Currency currency) {
        credits.update(accountId);
        return table.sumMicros(accountId, currency);
    }

    long creditMicros(int accountId, int productId) {
        credits.update(accountId);
        return table.creditMicros(table.rows().find(accountId, productId));
    }

    long chargesMicros(int accountId, int productId) {
        int row = table.rows().find(accountId, productId);
        return table.rows().get(row).isBoxed
                ? table.boxes().chargesMicros(row, products.spreads().charges(productId))
                : 0;
    }

    /** By how much it would rise with one more order; never below zero. */
    long addedMicros(int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        int productId = instruments.productId(instrumentId);
        int row = table.rows().find(accountId, productId);
        credits.update(accountId);
        long with = productWithMicros(accountId, instrumentId, side, priceTicks, lots);
        long added = with - table.requirementMicros(row);
        CreditSpreads spreads = products.spreads().credits();
        int place = spreads.place(productId);
        added = place < 0 ? added : Math.addExact(added, creditsLostMicros(accountId, spreads, place));
        Instrument instrument = instruments.row(instrumentId);
        if (!net.concerns(accountId, instrument)) {
            return added;
        }
        long scanned = Math.addExact(table.sumMicros(accountId, instrument.currency()), added);
        return net.withMicros(accountId, instrument, side, priceTicks, lots, scanned, with)
                - micros(accountId, instrument.currency());
    }

    /**
     * Whether one more order surely raises the requirement by no more than this, which needs no look at what the account has: every lot may
     * add its own worst loss and one calendar spread. Where more than that is charged, or less, the answer is no.
     */
    boolean isAddedAtMost(long micros, Rating rating, Instrument instrument, Side side, long priceTicks, long lots) {
        Product product = instrument.product();
        if (product.isBoxed() || product.chargesReach()) {
            return false;
        }
        long atOnce = ContractRates.lossAtOnceMicros(instrument, side.sign(), priceTicks);
        long worst = Math.max(0, atOnce + rates.worstLotMicros(rating, instrument, side.sign()));
        return lots * (worst + product.charges().calendarMicros()) <= micros;
    }

    /** What the order's product would require with it. */
    long productWithMicros(int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        int productId = instruments.productId(instrumentId);
        int row = table.rows().find(accountId, productId);
        int position = positions.find(accountId, instrumentId);
        ProductCharges charges = products.charges(productId);
        Product product = products.row(productId);
        if (product.isPercent() && !product.isBoxed()) {
            long atOnce = rates.lossAtOnceMicros(instrumentId, side.sign(), priceTicks);
            return Math.addExact(
                    table.policies()
                            .percents()
                            .requirementWithMicros(row, accountId, instrumentId, side.sign(), atOnce, lots),
                    table.concentrationWithMicros(row, position, charges, side.sign(), lots));
        }
        long scanning = scanningWithMicros(row, accountId, instrumentId, side, priceTicks, lots);
        if (!product.isBoxed()) {
            long with = Math.addExact(scanning, table.chargesWithMicros(row, position, charges, side.sign(), lots));
            table.noteRequirementWith(with);
            return with;
        }
        return boxedWithMicros(row, position, accountId, instrumentId, side, priceTicks, lots, scanning);
    }

    /** The same of a product with {@link SpreadBoxes}. @param scanning of the row with the order */
    private long boxedWithMicros(
            int row,
            int position,
            int accountId,
            int instrumentId,
            Side side,
            long priceTicks,
            long lots,
            long scanning) {
        int productId = instruments.productId(instrumentId);
        ProductCharges charges = products.charges(productId);
        long calendar = table.calendarWithMicros(row, position, charges, side.sign(), lots);
        long deltaLots = instruments.row(instrumentId).capMicros() == 0 ? lots : 0;
        long concentration = table.concentrationWithMicros(row, position, charges, side.sign(), deltaLots);
        SpreadBox box =
                reach.set(accountId, instrumentId, side.sign(), lots).box(table.boxes(), row, charges.spreads());
        long boxed = box.calendarMicros() + box.deliveryMicros();
        long credit = creditWithMicros(accountId, instrumentId, side, lots, box);
        if (table.policies().isIn(productId)) {
            long less = boxed - credit + reach.calendarMicros(table, row, charges);
            return table.policies()
                    .requirementWithMicros(
                            row,
                            accountId,
                            instrumentId,
                            side.sign(),
                            rates.lossAtOnceMicros(instrumentId, side.sign(), priceTicks),
                            lots,
                            charges,
                            less,
                            concentration);
        }
        long charged = Math.addExact(scanning, calendar + boxed);
        return Math.addExact(Math.max(charged - credit, table.atOnceWithMicros()), concentration);
    }

    private long creditWithMicros(int accountId, int instrumentId, Side side, long lots, SpreadBox box) {
        int place = products.spreads().credits().place(instruments.productId(instrumentId));
        if (place < 0) {
            return 0;
        }
        credits.computeWith(accountId, instrumentId, side.sign(), lots, box);
        return credits.microsWith(place);
    }

    /** By how much the account's other products would require more. */
    private long creditsLostMicros(int accountId, CreditSpreads spreads, int own) {
        long sum = 0;
        for (int place = 0; place < spreads.places(); place++) {
            int row = table.rows().find(accountId, spreads.productId(place));
            if (place != own && row != MarginTable.NONE) {
                long with = table.requirementMicros(row, credits.microsWith(place));
                sum = Math.addExact(sum, with - table.requirementMicros(row));
            }
        }
        return sum;
    }

    private long scanningWithMicros(int row, int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        return table.scanningWithMicros(
                row,
                rates.losses(),
                rates.arrayOffset(accountId, instrumentId),
                side.sign(),
                rates.lossAtOnceMicros(instrumentId, side.sign(), priceTicks),
                lots);
    }
}
