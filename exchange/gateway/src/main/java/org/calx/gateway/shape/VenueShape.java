package org.calx.gateway.shape;

import org.calx.api.event.ExchangeEvent.HaltSet;
import org.calx.gateway.json.Json;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.MarketPhase;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.PublishedFixing;
import org.calx.view.VenueMirror;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The venue and its indices. */
public final class VenueShape {
    private VenueShape() {}

    /** Clock, business dates, phases and notes. */
    public static ObjectNode venue(VenueMirror mirror, long logNowNs, OperatorNotes operators) {
        VenueNotes notes = operators.get();
        ObjectNode json =
                Json.object().put("venue_time", Prices.ms(mirror.venue().venueTimeNs(logNowNs)));
        json.put("venue_time_rate", mirror.venue().clockRate());
        ObjectNode dates = json.putObject("business_dates");
        ObjectNode phases = json.putObject("phases");
        ObjectNode ids = json.putObject("market_ids");
        ObjectNode halts = json.putObject("halts");
        for (MarketView market : mirror.listings().markets()) {
            dates.put(market.spec.code(), Prices.date(market.businessDay()));
            ids.put(market.spec.code(), market.spec.marketId());
            phases.put(market.spec.code(), Codes.of(market.phase()));
            if (market.phase() == MarketPhase.HALTED) {
                Long sinceMs = market.haltedSinceNs() == 0 ? null : Prices.ms(market.haltedSinceNs());
                halts.putObject(market.spec.code())
                        .put("since", sinceMs)
                        .put("reason", operators.reason(market).orElse(null));
            }
        }
        addHalts(json, mirror.listings());
        addSettlements(json.putObject("settlements"), mirror.listings());
        json.put("notice", notes.notice());
        ObjectNode translations = json.putObject("notice_translations");
        notes.translations().forEach(translations::put);
        ArrayNode attribution = json.putArray("attribution");
        notes.attribution().forEach(attribution::add);
        if (operators.isDemo() || notes.pace().isPresent() || notes.demoMaker().isPresent()) {
            json.put("demo", true);
        }
        notes.pace().ifPresent(pace -> json.set("demo_clock", pace.shape()));
        notes.pace().flatMap(DayPace::tour).ifPresent(_ -> json.put("demo_tour", true));
        notes.demoMaker().ifPresent(_ -> json.put("demo_maker", true));
        if (!notes.makerPages().isEmpty()) {
            notes.makerPages().forEach(json.putArray("maker_pages")::add);
        }
        return json;
    }

    /** How many of its contracts each market has settled for its business date. Spreads are settled with their legs. */
    private static void addSettlements(ObjectNode settlements, Listings listings) {
        for (MarketView market : listings.markets()) {
            int all = 0;
            int done = 0;
            for (InstrumentView instrument : listings.live()) {
                if (instrument.product.market == market && instrument.spec.spread() == null) {
                    all++;
                    done += instrument.isSettled() && instrument.settledDay() >= market.businessDay() ? 1 : 0;
                }
            }
            settlements.putObject(market.spec.code()).put("done", done).put("all", all);
        }
    }

    /** The products and instruments that operators have halted while their markets trade. */
    private static void addHalts(ObjectNode json, Listings listings) {
        ObjectNode ids = json.putObject("product_ids");
        ObjectNode products = json.putObject("product_halts");
        ObjectNode instruments = json.putObject("instrument_halts");
        for (ProductView product : listings.products()) {
            ids.put(product.spec.code(), product.spec.productId());
            add(products, product.spec.code(), product.halt());
        }
        for (InstrumentView instrument : listings.instruments()) {
            if (!instrument.isExpired()) {
                add(instruments, instrument.spec.symbol(), instrument.halt());
            }
        }
    }

    private static void add(ObjectNode halts, String name, HaltSet halt) {
        if (halt != null) {
            String reason = halt.reason().isEmpty() ? null : halt.reason();
            halts.putObject(name).put("since", Prices.ms(halt.sinceNs())).put("reason", reason);
        }
    }

    /** One fixing of an index. */
    public static ObjectNode fixing(PublishedFixing published) {
        Fixing fixing = published.fixing();
        return Json.object()
                .put("date", Prices.date(fixing.day()))
                .put("timestamp", Prices.ms(published.timestampNs()))
                .put("price", Json.micros(fixing.priceMicros()))
                .put("contributors", fixing.contributors())
                .put("status", fixing.status() == FixingStatus.FINAL ? "final" : "preliminary");
    }
}
