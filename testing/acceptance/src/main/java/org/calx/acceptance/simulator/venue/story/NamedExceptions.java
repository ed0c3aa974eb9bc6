package org.calx.acceptance.simulator.venue.story;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The differences that open items have named. Each excuses some checks of one service, and only for the item's accounts. */
public final class NamedExceptions {
    /** Held cash must be right again once the item is booked or reversed. */
    private static final Map<String, String> WHILE_UNSETTLED =
            Map.of("rent-hold-differs", "grid", "finance-hold-differs", "finance");

    /** A service's own papers never show the payments of a deal that it has lost. */
    private static final Map<String, String> LASTING = Map.of(
            "bill-differs",
            "grid",
            "payment-differs-from-bill",
            "grid",
            "wrong-payout",
            "grid",
            "finance-payment-differs",
            "finance");

    private final Set<String> named = new HashSet<>();
    private final Set<String> unsettled = new HashSet<>();

    /** Takes the items of {@code calx recover} that are open or were dismissed. */
    public void update(Stream<JsonNode> items) {
        unsettled.clear();
        items.filter(Rows.where("kind", "payments")).forEach(item -> item.get("accounts")
                .forEach(account -> unsettled.add(item.get("item").asString().split("-")[0] + " " + account.asInt())));
        named.addAll(unsettled);
    }

    boolean excuses(String check, String text, Collection<Customer> customers) {
        return customers.stream()
                .filter(each -> unsettled.contains(WHILE_UNSETTLED.get(check) + " " + each.accountId())
                        || named.contains(LASTING.get(check) + " " + each.accountId()))
                .anyMatch(each -> Pattern.compile("\\b" + Pattern.quote(each.name()) + "\\b")
                        .matcher(text)
                        .find());
    }
}
