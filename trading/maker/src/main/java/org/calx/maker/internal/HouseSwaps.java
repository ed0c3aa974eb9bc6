package org.calx.maker.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.internal.CappedTerms;
import org.calx.risk.internal.house.CappedMonths;
import org.calx.risk.internal.house.CappedQuotes;
import org.calx.risk.internal.house.HouseBook;
import org.calx.risk.internal.house.HouseLimits;
import org.calx.view.AccountView;
import org.calx.view.BlockView;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** Confirms the capped hedges that customers offer at the house's premium. An offer gets one look, and a waiting one another with each day's prices. */
final class HouseSwaps {
    /** An offer that overpays by more than one part in this many of the cap is a mistake. */
    private static final int MISTAKE_DIVISOR = 20;

    private final ExchangeClient client;
    private final VenueMirror venue;
    private final HouseLimits limits;

    /** The offers that were there when new prices arrived, and have not been looked at since. */
    private final Set<Long> releasedIds = new HashSet<>();

    private long seenBlockId;

    HouseSwaps(ExchangeClient client, VenueMirror venue, HouseLimits limits) {
        this.client = client;
        this.venue = venue;
        this.limits = limits;
    }

    /** Notes that a product's offers have waited for new prices. */
    void release(ProductView product) {
        releasedIds.retainAll(
                venue.blocks().waiting().stream().map(BlockView::blockId).toList());
        venue.blocks().waiting().stream()
                .filter(offer -> offer.instrument().product == product)
                .forEach(offer -> releasedIds.add(offer.blockId()));
    }

    /** Confirms at most one offer, since each changes the next one's price. */
    Optional<CompletableFuture<CommandOutcome>> confirmNext(boolean mayOpen) {
        for (BlockView offer : venue.blocks().waiting()) {
            boolean isNew = offer.blockId() > seenBlockId;
            seenBlockId = Math.max(seenBlockId, offer.blockId());
            boolean hasWaited =
                    releasedIds.contains(offer.blockId()) && hasPrices(offer) && releasedIds.remove(offer.blockId());
            Side side = offer.buyerAccountId() == 0 ? Side.SELL : Side.BUY;
            if ((isNew || hasWaited)
                    && offer.kind() == BlockKind.SWAP
                    && offer.timeNs() > venue.logNowNs()
                    && isGood(
                            offer,
                            side,
                            mayOpen && (hasWaited || !limits.largeOrders().mustWait(offer.instrument().product)))) {
                return Optional.of(confirm(offer, side.opposite()));
            }
        }
        return Optional.empty();
    }

    private boolean hasPrices(BlockView offer) {
        return futures(offer).stream().allMatch(future -> HousePrices.isQuotable(future, venue.logNowNs()));
    }

    private List<InstrumentView> futures(BlockView offer) {
        InstrumentView first = offer.instrument();
        return CappedMonths.futures(venue.listings(), first.product, first.spec.firstFixingDay(), offer.months());
    }

    /** Events do not show an offer's nonce, but only a waiting offer lasts long. */
    private CompletableFuture<CommandOutcome> confirm(BlockView offer, Side side) {
        String nonce = offer.timeNs() - venue.logNowNs() > TimeUnit.MINUTES.toNanos(1)
                ? CappedTerms.HOUSE_WAITING
                : CappedTerms.HOUSE;
        BlockTerms terms = new BlockTerms(
                offer.instrument().spec.instrumentId(),
                BlockKind.SWAP,
                side,
                offer.priceTicks(),
                offer.quantityLots(),
                offer.months());
        return client.confirmBlock(
                limits.accountId(), offer.blockId(), terms, ShortText.high(nonce), ShortText.low(nonce));
    }

    private boolean isGood(BlockView offer, Side side, boolean mayOpen) {
        InstrumentView first = offer.instrument();
        CappedMonths months = new CappedMonths(futures(offer), first.spec.payoff());
        if (CappedMonths.future(venue.listings(), first).isEmpty()
                || months.futures().size() != offer.months()) {
            return false;
        }
        AccountView customer =
                venue.accounts().get(side == Side.BUY ? offer.buyerAccountId() : offer.sellerAccountId());
        CappedQuotes quotes = new CappedQuotes(
                venue,
                new HouseBook(venue, limits, first.product.spec.currency()),
                customer,
                side,
                offer.quantityLots(),
                false);
        long edgeMicros =
                side.sign() * (offer.priceTicks() * first.product.spec.tickMicros() - quotes.premiumMicros(months));
        return edgeMicros >= 0
                && (mayOpen || quotes.closesHouse(months))
                && edgeMicros <= first.spec.capMicros() / MISTAKE_DIVISOR
                && quotes.refusal(months).isEmpty();
    }
}
