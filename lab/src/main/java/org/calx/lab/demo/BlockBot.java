package org.calx.lab.demo;

import java.util.SplittableRandom;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/** Two hedgers who agree outside the book on a block, an exchange for physical or a swap, in turn, where the buyer still lacks its lots. */
final class BlockBot implements Bot {
    private static final int SWAP_MONTHS = 3;

    private final OrderDesk seller;
    private final OrderDesk buyer;
    private final Sentiment sentiment;
    private final MonthPicker picker;
    private final SplittableRandom random;
    private int trades;

    BlockBot(OrderDesk seller, OrderDesk buyer, VenueMirror venue, Sentiment sentiment, SplittableRandom random) {
        this.seller = seller;
        this.buyer = buyer;
        this.sentiment = sentiment;
        this.random = random;
        picker = new MonthPicker(venue, random, 0);
    }

    @Override
    public void act() {
        picker.pick().filter(this::isWanted).ifPresent(this::agree);
    }

    private boolean isWanted(InstrumentView month) {
        int ahead = picker.monthsAhead(month);
        return month.isOpen()
                && month.isWholeMonth()
                && month.product.blockRules().areOffered()
                && ahead <= DemoProduct.COMPUTE_MONTHS - SWAP_MONTHS
                && buyer.account().positionLots(month) < HedgingBot.COMPUTE_LOTS
                && !seller.isBusy(month, Side.SELL)
                && !seller.isShortOfMargin(month.product.spec.currency())
                && !buyer.isShortOfMargin(month.product.spec.currency());
    }

    private void agree(InstrumentView month) {
        BlockKind kind = BlockKind.values()[trades++ % BlockKind.values().length];
        boolean isSwap = kind == BlockKind.SWAP;
        // Marks fall evenly, so the middle month's is the mean of the three.
        long priceTicks = isSwap
                ? picker.first(other -> other.product == month.product
                                && other.isWholeMonth()
                                && picker.monthsAhead(other) == picker.monthsAhead(month) + 1)
                        .map(sentiment::fairTicks)
                        .orElse(0L)
                : sentiment.fairTicks(month);
        BlockTerms terms = new BlockTerms(
                month.spec.instrumentId(),
                kind,
                Side.SELL,
                priceTicks,
                month.product.blockRules().minimumLots(),
                isSwap ? SWAP_MONTHS : 1);
        seller.agree(month, terms, random.nextLong(), buyer);
    }
}
