package org.calx.acceptance.golden;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each account has, as a reader of the printed events can tell. It knows no rule of the exchange. Amounts are micros; futures are in
 * dollars and have ten units, and collateral is in dollars.
 */
final class Worth {
    private static final int FUTURE_UNITS = 10;
    private static final int MICROS_SCALE = 6;

    /** By account and what it is, such as {@code USD}, {@code fund EUR}, {@code lots MAR} or {@code withdrawal 3}. */
    private final Map<String, Map<String, Long>> holdings = new HashMap<>();

    private final Map<String, Long> marks = new HashMap<>();
    private final Map<String, String> members = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, String> statuses = new HashMap<>();

    /** One printed event: its name, and its fields. A bare word is the currency. */
    record Event(String name, Map<String, String> fields) {
        static Event parse(String line) {
            String[] words = line.split(" ");
            Map<String, String> fields = new HashMap<>();
            for (int i = 1; i < words.length; i++) {
                int equals = words[i].indexOf('=');
                fields.put(equals < 0 ? "currency" : words[i].substring(0, equals), words[i].substring(equals + 1));
            }
            return new Event(words[0], fields);
        }

        String get(String field) {
            return fields.get(field);
        }

        long micros(String field) {
            return new BigDecimal(get(field)).movePointRight(MICROS_SCALE).longValueExact();
        }
    }

    void apply(Event event) {
        String account = event.get("account");
        switch (event.name()) {
            case "posted" -> {
                post(event.get("debit"), event.get("currency"), event.micros("debitBalance"));
                post(event.get("credit"), event.get("currency"), event.micros("creditBalance"));
            }
            case "positionChanged" -> {
                of(account).put("lots " + event.get("instrument"), Long.valueOf(event.get("position")));
                of(account).put("cost " + event.get("instrument"), event.micros("openValue"));
            }
            case "markSet" -> marks.put(event.get("instrument"), event.micros("mark"));
            case "collateralChanged" -> of(account).put("collateral " + event.get("kind"), event.micros("face"));
            case "holdChanged" -> of(account).put("held " + event.get("currency"), event.micros("held"));
            case "withdrawalChanged" ->
                of(account)
                        .put(
                                "withdrawal " + event.get("withdrawal"),
                                "REQUESTED".equals(event.get("status")) ? event.micros("amount") : 0);
            case "accountStatusSet" -> statuses.put(account, event.get("status"));
            case "accountAssigned" -> {
                members.put(account, event.get("memberAccount"));
                owners.put(account, "HOUSE".equals(event.get("segregation")) ? event.get("memberAccount") : account);
            }
            default -> {}
        }
    }

    private void post(String ledgerAccount, String currency, long balanceMicros) {
        of(ledgerAccount.replace("FUND:", ""))
                .put(ledgerAccount.startsWith("FUND:") ? "fund " + currency : currency, balanceMicros);
    }

    private Map<String, Long> of(String account) {
        return holdings.computeIfAbsent(account, _ -> new HashMap<>());
    }

    /** Cash with the unsettled result of the futures. */
    long equityMicros(String account, String currency) {
        long micros = of(account).getOrDefault(currency, 0L);
        for (String future : "USD".equals(currency) ? List.of("MAR", "APR") : List.<String>of()) {
            micros += lots(account, future) * FUTURE_UNITS * marks.getOrDefault(future, 0L)
                    - of(account).getOrDefault("cost " + future, 0L);
        }
        return micros;
    }

    /** Whether it has a contribution in dollars, and less cash than that. */
    boolean lacksCashForAssessment(String account) {
        return Math.max(0, of(account).getOrDefault("USD", 0L)) < of(account).getOrDefault("fund USD", 0L);
    }

    long lots(String account, String instrument) {
        return of(account).getOrDefault("lots " + instrument, 0L);
    }

    /** Whether it owes dollars even if all its collateral is worth twice its face. */
    boolean isInsolvent(String account) {
        return equityMicros(account, "USD")
                        + 2
                                * (of(account).getOrDefault("collateral 1", 0L)
                                        + of(account).getOrDefault("collateral 2", 0L))
                < 0;
    }

    /** Everything of value that the account has, by name. */
    Set<String> assets(String account) {
        return Stream.concat(
                        of(account).entrySet().stream()
                                .filter(entry -> entry.getKey().contains(" ")
                                        && !entry.getKey().startsWith("cost")
                                        && entry.getValue() != 0)
                                .map(Map.Entry::getKey),
                        Stream.of("USD", "EUR").filter(currency -> equityMicros(account, currency) > 0))
                .collect(Collectors.toSet());
    }

    /** Whose money it is: the member's for a house subaccount, else the account's own. */
    String owner(String account) {
        return owners.getOrDefault(account, account);
    }

    /** The account, and the subaccounts that hold its money. */
    List<String> house(String account) {
        return Stream.concat(
                        Stream.of(account),
                        owners.keySet().stream()
                                .filter(other ->
                                        !other.equals(account) && owner(other).equals(account)))
                .toList();
    }

    /** The accounts that a member guarantees. */
    List<String> guaranteed(String member) {
        return members.keySet().stream()
                .filter(account -> members.get(account).equals(member))
                .toList();
    }

    String status(String account) {
        return statuses.getOrDefault(account, "ACTIVE");
    }
}
