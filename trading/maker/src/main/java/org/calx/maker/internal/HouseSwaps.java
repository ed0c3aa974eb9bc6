package org.calx.maker.internal;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.internal.CappedTerms;
import org.calx.service.internal.house.CappedMonths;
import org.calx.service.internal.house.CappedQuotes;
import org.calx.service.internal.house.HouseBook;
import org.calx.service.internal.house.HouseLimits;
import org.calx.view.AccountView;
import org.calx.view.BlockView;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/** Confirms the capped hedges that customers offer at the house's premium. Each offer gets one look, so the house holds no option on it. */
final class HouseSwaps {
    /** An offer that overpays by more than one part in this many of the cap is a mistake. */
    private static final int MISTAKE_DIVISOR = 20;

    private final ExchangeClient client;
    private final VenueMirror venue;
    private final HouseLimits limits;
    private long seenBlockId;

    HouseSwaps(ExchangeClient client, VenueMirror venue, HouseLimits limits) {
        this.client = client;
        this.venue = venue;
        this.limits = limits;
    }

    /** Confirms at most one offer, since each changes the next one's price. */
    Optional<CompletableFuture<CommandOutcome>> confirmNext() {
        for (BlockView offer : venue.blocks().waiting()) {
            if (offer.blockId() > seenBlockId) {
                seenBlockId = offer.blockId();
                Side side = offer.buyerAccountId() == 0 ? Side.SELL : Side.BUY;
                if (offer.kind() == BlockKind.SWAP && offer.timeNs() > venue.logNowNs() && isGood(offer, side)) {
                    BlockTerms terms = new BlockTerms(
                            offer.instrument().spec.instrumentId(),
                            BlockKind.SWAP,
                            side.opposite(),
                            offer.priceTicks(),
                            offer.quantityLots(),
                            offer.months());
                    return Optional.of(client.confirmBlock(
                            limits.accountId(),
                            offer.blockId(),
                            terms,
                            ShortText.high(CappedTerms.HOUSE),
                            ShortText.low(CappedTerms.HOUSE)));
                }
            }
        }
        return Optional.empty();
    }

    private boolean isGood(BlockView offer, Side side) {
        InstrumentView first = offer.instrument();
        CappedMonths months = new CappedMonths(
                CappedMonths.futures(venue.listings(), first.product, first.spec.firstFixingDay(), offer.months()),
                first.spec.payoff());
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
                offer.quantityLots());
        long edgeMicros =
                side.sign() * (offer.priceTicks() * first.product.spec.tickMicros() - quotes.premiumMicros(months));
        return edgeMicros >= 0
                && edgeMicros <= first.spec.capMicros() / MISTAKE_DIVISOR
                && quotes.refusal(months).isEmpty();
    }
}
