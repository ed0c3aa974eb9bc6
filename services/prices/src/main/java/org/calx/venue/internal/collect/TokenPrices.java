package org.calx.venue.internal.collect;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.calx.index.DecimalMicros;
import org.calx.model.Decimals;
import org.calx.table.internal.Underlying;
import tools.jackson.databind.JsonNode;

/** One language model's prices in the catalogue of models.dev: each seller's cheapest offer, for a million tokens. */
final class TokenPrices {
    static final String UNIT = "million-tokens";

    /** For each output token. */
    private static final int INPUT_TOKENS = 3;

    /** The catalogue states dollars, but holds these sellers' own prices unconverted. */
    private static final Map<String, String> KNOWN_CURRENCIES = Map.of("scaleway", "EUR", "cortecs", "EUR");

    private TokenPrices() {}

    static void check(CollectorSettings settings) {
        currencies(settings);
        if (!settings.text("model", "").matches("[A-Z][A-Z0-9]{0,15}MTOK")) {
            throw settings.wrong(
                    "model", "must be up to 20 capitals and digits that end in MTOK, such as GPTOSS120BMTOK");
        }
        List<String> ids = settings.list("ids");
        if (ids.isEmpty() || ids.stream().anyMatch(id -> id.contains("/"))) {
            throw settings.wrong(
                    "ids", "must list the sellers' ids of the model after their last slash, such as [gpt-oss-120b]");
        }
    }

    private static Map<String, String> currencies(CollectorSettings settings) {
        Map<String, String> bySeller = new HashMap<>(KNOWN_CURRENCIES);
        for (String entry : settings.list("currencies")) {
            String[] words = entry.strip().split("\\s+");
            if (words.length != 2 || !Underlying.isCurrency(words[1])) {
                throw settings.wrong(
                        "currencies", "must list sellers with their currencies, such as [\"scaleway EUR\"]");
            }
            bySeller.put(words[0].toLowerCase(Locale.ROOT), words[1]);
        }
        return bySeller;
    }

    static void read(Answers answers, CollectorSettings settings, Batch batch) {
        Map<String, String> currencies = batch.checksCurrencies() ? currencies(settings) : Map.of();
        List<String> ids = settings.list("ids");
        answers.json(settings.url).forEachEntry((seller, catalogue) -> Answers.list(catalogue, "models")
                .propertyStream()
                .filter(offer -> ids.stream().anyMatch(offer.getKey().replaceFirst(".*/", "")::equalsIgnoreCase))
                .flatMapToLong(offer -> priceMicros(seller, offer.getValue(), batch.dropped()).stream())
                .min()
                .ifPresent(micros -> batch.offer(Map.of(
                        "provider",
                        seller,
                        "model",
                        settings.text("model", ""),
                        "unit",
                        UNIT,
                        "currency",
                        currencies.getOrDefault(seller, Underlying.PLAIN_CURRENCY),
                        "price",
                        DecimalMicros.text(micros)))));
    }

    private static OptionalLong priceMicros(String seller, JsonNode offer, DroppedRows dropped) {
        long inputMicros = micros(offer.at("/cost/input"));
        long outputMicros = micros(offer.at("/cost/output"));
        if ("deprecated".equals(offer.path("status").asString(""))) {
            dropped.skip("deprecated", seller);
        } else if (!offer.has("cost") || inputMicros == 0 || outputMicros == 0) {
            dropped.skip("free or by subscription", seller);
        } else if (inputMicros < 0 || outputMicros < 0) {
            dropped.skipUnreadable(seller, "price", "cost.input and cost.output must be numbers above 0");
        } else {
            return OptionalLong.of(Decimals.divideHalfUp(
                    Math.addExact(Math.multiplyExact(inputMicros, INPUT_TOKENS), outputMicros), INPUT_TOKENS + 1));
        }
        return OptionalLong.empty();
    }

    /** Negative if it is no price. */
    private static long micros(JsonNode price) {
        return price.isNumber() ? DecimalMicros.parse(Answers.cell(price, "")).orElse(-1) : -1;
    }
}
