package org.calx.acceptance.simulator.venue.story;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The cash that open items have named. A service's figures for an account may differ from the ledger by that much, and no more. */
public final class NamedExceptions {
    private static final Pattern MOVEMENT = Pattern.compile(
            "(?<amount>[\\d.]+) [A-Z]+ (?<verb>paid by|held of|returned to) account (?<owner>\\d+)(?: to account (?<payee>\\d+))?");

    /** By number and text, since a second loss gives an item that is still open another text. */
    private final Map<List<JsonNode>, JsonNode> named = new HashMap<>();

    private final List<String> dismissedDeals = new ArrayList<>();
    private List<JsonNode> unsettled = List.of();

    /** Takes the items of {@code calx recover} that are open or were dismissed. */
    public void update(Stream<JsonNode> items) {
        unsettled = items.filter(Rows.where("kind", "payments")).toList();
        unsettled.forEach(item -> named.put(List.of(item.get("item"), item.get("description")), item));
    }

    /**
     * An account's named payments and receipts, with the commission on them, which is rounded anew. A service's own papers never show
     * those of a deal that it has lost.
     */
    public BigDecimal paid(String service, int accountId) {
        List<JsonNode> own = named.values().stream()
                .filter(item ->
                        moves(item).anyMatch(move -> is(move, "owner", accountId) || is(move, "payee", accountId)))
                .toList();
        return sum(
                own,
                service,
                move -> "paid by".equals(move.group("verb"))
                        && (is(move, "owner", accountId)
                                || is(move, "payee", accountId)
                                || move.group("payee") == null));
    }

    /** The named changes of an account's held cash, which must be right again once their item is booked or reversed. */
    public BigDecimal held(String service, int accountId) {
        return sum(unsettled, service, move -> is(move, "owner", accountId));
    }

    /** Records that the operator has dismissed an item, whose payees then keep what the service has not repeated. */
    public void onDismissed(JsonNode item) {
        dismissedDeals.add(item.get("deal").asString());
    }

    /** How often that has happened to a deal, such as {@code fund 1}. */
    public int dismissals(String deal) {
        return Collections.frequency(dismissedDeals, deal);
    }

    private static Stream<MatchResult> moves(JsonNode item) {
        return MOVEMENT.matcher(item.get("description").asString()).results();
    }

    private static boolean is(MatchResult move, String role, int accountId) {
        return Integer.toString(accountId).equals(move.group(role));
    }

    private static BigDecimal sum(Collection<JsonNode> items, String service, Predicate<MatchResult> counts) {
        return items.stream()
                .filter(item -> item.get("item").asString().startsWith(service + "-"))
                .flatMap(NamedExceptions::moves)
                .filter(counts)
                .map(move -> new BigDecimal(move.group("amount")))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
