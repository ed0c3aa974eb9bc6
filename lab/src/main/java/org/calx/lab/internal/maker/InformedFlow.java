package org.calx.lab.internal.maker;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.calx.lab.internal.tour.Progress;
import org.calx.lab.internal.tour.Scene;
import org.calx.model.Side;
import org.calx.sdk.CalxClient;
import org.calx.sdk.RejectedException;
import org.calx.sdk.api.Instrument;
import org.calx.sdk.api.Order;
import org.calx.sdk.api.OrderResult;
import tools.jackson.databind.JsonNode;

/** A trader takes the maker's quotes in one call again and again. The maker moves its volatility, and hedges. */
final class InformedFlow implements Scene {
    private static final int MIN_FILLS = 3;

    /** A visitor may have turned the maker's learning or hedging off, so the scene does not insist on them. */
    private static final int MAX_ORDERS = 12;

    private static final BigDecimal VISIBLE_MOVE = new BigDecimal("0.01");
    private static final long REACTION_MS = 1_000;

    private final CalxClient client;

    InformedFlow(CalxClient client) {
        this.client = client;
    }

    @Override
    public void play(Progress progress) throws InterruptedException {
        // The maker learns from every order, so those of others would hide the effect.
        progress.pauseTakers();
        progress.holdMarketOpen();
        MakerView first = awaitView(progress, view -> view.bestCall().isPresent());
        MakerView.Option before = first.bestCall().orElseThrow();
        Instrument option = progress.awaitValue("quotes", () -> Optional.of(instrument(before)));
        progress.holdMarketOpen(option.instrumentName(), futureName(option));
        // The shift has a limit, so the news points to where there is more room.
        Side side = before.shift().signum() > 0 ? Side.SELL : Side.BUY;
        progress.step(side == Side.BUY ? "expects_more" : "expects_less", quotes(option, before));

        MakerView.Option now = before;
        List<JsonNode> hedges = List.of();
        int fills = 0;
        for (int sent = 0; sent < MAX_ORDERS; sent++) {
            fills += take(progress, option, side, now.quoteFor(side)) ? 1 : 0;
            MakerView view = awaitView(progress, next -> next.find(before)
                    .filter(MakerView.Option::isTwoSided)
                    .isPresent());
            now = view.find(before).orElseThrow();
            hedges = view.hedges(before.month(), side, first.lastTradeNumber());
            BigDecimal move = now.shift().subtract(before.shift()).multiply(BigDecimal.valueOf(side.sign()));
            if (fills >= MIN_FILLS && !hedges.isEmpty() && move.compareTo(VISIBLE_MOVE) >= 0) {
                break;
            }
        }
        if (fills == 0) {
            throw new IllegalStateException("no order in " + option.instrumentName() + " has filled; try again");
        }
        progress.step("requoted", quotes(option, now));
        reportHedges(progress, option, side, hedges);
    }

    /** Waits for a desk that the maker has computed after it had time to react to all that happened so far. */
    private MakerView awaitView(Progress progress, Predicate<MakerView> isReady) throws InterruptedException {
        long startNs = System.nanoTime();
        return progress.awaitValue("quotes", () -> {
            long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            return MakerView.read(client)
                    .filter(view -> waitedMs - view.ageMs() >= REACTION_MS)
                    .filter(isReady);
        });
    }

    private Instrument instrument(MakerView.Option call) {
        return client.callList("public/get_instruments", Map.of("kind", "option"), Instrument.class).stream()
                .filter(option -> "call".equals(option.optionType()) && option.exercisedInto() == null)
                .filter(option -> option.strike().compareTo(call.strike()) == 0
                        && month(option).equals(call.month()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the maker's option is no longer listed"));
    }

    /** An option on a month is named like its future, followed by its strike and type. */
    private static String futureName(Instrument option) {
        return option.instrumentName().replaceFirst("-[^-]+-[CP]$", "");
    }

    private static String month(Instrument option) {
        Instant expiry = Instant.ofEpochMilli(option.expirationTimestamp());
        return option.baseCurrency() + "-" + LocalDate.ofInstant(expiry, ZoneOffset.UTC);
    }

    /** Returns whether anything filled. The quote may have moved, or the option may be in a volatility auction. */
    private boolean take(Progress progress, Instrument option, Side side, JsonNode quote) {
        Map<String, Object> params = new HashMap<>();
        params.put("instrument_name", option.instrumentName());
        params.put("amount", quote.path("lots").asLong());
        params.put("price", price(option, quote));
        params.put("time_in_force", "immediate_or_cancel");
        Order order;
        try {
            order = client.call(side == Side.BUY ? "private/buy" : "private/sell", params, OrderResult.class)
                    .order();
        } catch (RejectedException _) {
            return false;
        }
        if (order.filledAmount() > 0) {
            progress.step(order.direction(), Map.of("lots", order.filledAmount(), "price", order.averagePrice()));
        }
        return order.filledAmount() > 0;
    }

    private static Map<String, ?> quotes(Instrument option, MakerView.Option shown) {
        return Map.of(
                "option", option.instrumentName(),
                "volatility", shown.volatility(),
                "shift", shown.shift(),
                "bid", price(option, shown.quoteFor(Side.SELL)),
                "ask", price(option, shown.quoteFor(Side.BUY)));
    }

    /** The desk shows prices in floating point. */
    private static BigDecimal price(Instrument option, JsonNode quote) {
        return quote.path("price").decimalValue().setScale(option.tickSize().scale(), RoundingMode.HALF_EVEN);
    }

    private static void reportHedges(Progress progress, Instrument option, Side side, List<JsonNode> hedges) {
        if (hedges.isEmpty()) {
            progress.step("unhedged", Map.of());
            return;
        }
        long lots = hedges.stream()
                .mapToLong(hedge -> Math.abs(hedge.path("lots").asLong()))
                .sum();
        progress.step(
                side == Side.BUY ? "hedge_bought" : "hedge_sold",
                Map.of("lots", lots, "price", price(option, hedges.getFirst())));
    }
}
