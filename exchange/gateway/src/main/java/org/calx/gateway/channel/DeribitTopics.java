package org.calx.gateway.channel;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.Prices;
import org.calx.model.MarketPhase;
import org.calx.view.Changes;
import org.calx.view.Listings;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;
import tools.jackson.databind.node.ObjectNode;

/** Deribit's public channels on indices, instruments' states and the platform, and its incremental ticker. */
final class DeribitTopics {
    private final VenueMirror mirror;

    DeribitTopics(VenueMirror mirror) {
        this.mirror = mirror;
    }

    /** The topic of a channel; empty if there is no such channel. */
    Optional<Topic> make(String channel) {
        Listings listings = mirror.listings();
        if ("platform_state".equals(channel)) {
            return Optional.of(new StateTopic(channel, Interval.RAW, Changes::venue, this::locks));
        }
        return after("deribit_price_index.", channel, listings::productByCode)
                .map(product -> index(channel, product))
                .or(() -> after("markprice.options.", channel, listings::productByCode)
                        .map(product -> new OptionMarksTopic(channel, product, mirror)))
                .or(() -> after("incremental_ticker.", channel, listings::bySymbol)
                        .map(instrument -> new IncrementalTickerTopic(channel, instrument, mirror)))
                .or(() -> after("instrument.state.", channel, selection -> states(channel, selection)));
    }

    private static <T> Optional<T> after(String prefix, String channel, Function<String, Optional<T>> find) {
        return channel.startsWith(prefix) ? find.apply(channel.substring(prefix.length())) : Optional.empty();
    }

    private Optional<Topic> states(String channel, String selection) {
        String[] kindAndCurrency = selection.split("\\.", 2);
        return InstrumentFilter.byKind(kindAndCurrency[0])
                .filter(kind -> kindAndCurrency.length == 2)
                .map(kind -> kind.and(InstrumentFilter.byCurrency(kindAndCurrency[1])))
                .map(wanted ->
                        new RowsTopic(channel, Interval.RAW, true, new InstrumentStates(mirror.listings(), wanted)));
    }

    private static Topic index(String channel, ProductView product) {
        return new StateTopic(
                channel, Interval.RAW, changes -> !changes.fixings().isEmpty(), () -> product.fixings.last().stream()
                        .map(last -> Json.object()
                                .put("index_name", product.spec.code())
                                .put("price", Json.micros(last.fixing().priceMicros()))
                                .put("timestamp", Prices.ms(last.timestampNs())))
                        .toList());
    }

    private List<ObjectNode> locks() {
        return mirror.listings().products().stream()
                .map(product -> Json.object()
                        .put("price_index", product.spec.code())
                        .put("locked", product.halt() != null || product.market.phase() == MarketPhase.HALTED))
                .toList();
    }
}
