package org.calx.gateway.rpc;

import java.util.List;
import org.calx.model.Currency;
import org.calx.model.LongLabel;
import org.calx.model.OrderSelection;
import org.calx.view.Listings;

/** The parameters by which the methods that cancel many orders say which: every one that is given counts, whichever method it is. */
final class CancelSelection {
    private CancelSelection() {}

    /**
     * What the parameters select, one after the other where it is orders in several products; empty if that is nothing, such as a kind of
     * instrument that is not listed here.
     */
    static List<OrderSelection> of(Params params, Listings listings) {
        int instrumentId =
                params.has("instrument_name") ? params.instrument(listings).spec.instrumentId() : 0;
        int kinds = kinds(params.optionalText("kind").orElse("any"));
        int states = states(params.optionalText("type").orElse("all"));
        int sides = sides(params, "any");
        long sessionId = params.optionalWhole("session_id").orElse(0L);
        String label = label(params);
        String currency = params.optionalText("currency").orElse("any");
        int currencies = 0;
        for (Currency settled : Currency.values()) {
            currencies |= settled.name().equalsIgnoreCase(currency) ? 1 << settled.ordinal() : 0;
        }
        if (kinds < 0 || !LongLabel.fits(label)) {
            return List.of();
        }
        int settledIn = currencies;
        return productIds(currencies == 0 ? currency : "any", listings).stream()
                .map(productId ->
                        new OrderSelection(instrumentId, productId, settledIn, kinds, sides, states, sessionId, label))
                .toList();
    }

    /** The products whose code or commodity the currency is; 0 for any. */
    private static List<Integer> productIds(String currency, Listings listings) {
        if ("any".equals(currency)) {
            return List.of(0);
        }
        return listings.products().stream()
                .filter(product -> product.spec.isCalled(currency))
                .map(product -> product.spec.productId())
                .toList();
    }

    private static int kinds(String kind) {
        return switch (kind) {
            case "any" -> 0;
            case "spot" -> -1;
            case "combo" -> bit("future_combo") | bit("option_combo");
            default -> {
                if (!OrderSelection.KINDS.contains(kind)) {
                    throw RpcException.invalid("kind", "there is no kind " + kind);
                }
                yield bit(kind);
            }
        };
    }

    private static int bit(String kind) {
        return 1 << OrderSelection.KINDS.indexOf(kind);
    }

    /** All orders, those in the book, or those that wait for a trigger; of which kind is looked at apart. */
    private static int states(String type) {
        return switch (type) {
            case "all" -> 0;
            case "limit" -> OrderSelection.IN_BOOK;
            case "trigger_all", "stop", "take", "trailing_stop" -> OrderSelection.WAITING;
            default ->
                throw RpcException.invalid("type", "must be all, limit, trigger_all, stop, take or trailing_stop");
        };
    }

    /** @param both the method's word for both sides, which is also the default */
    static int sides(Params params, String both) {
        return switch (params.optionalText("side").orElse(both)) {
            case String side when side.equals(both) -> 0;
            case "buy" -> OrderSelection.BUYS;
            case "sell" -> OrderSelection.SELLS;
            default -> throw RpcException.invalid("side", "must be buy or sell");
        };
    }

    private static String label(Params params) {
        String label = params.optionalText("label").orElse("");
        if (params.has("label") && label.isEmpty()) {
            throw RpcException.invalid("label", "must not be empty");
        }
        return label;
    }
}
