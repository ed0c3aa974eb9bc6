package org.calx.supervision.service;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.calx.api.internal.hash.Hashes;
import org.calx.identity.CustomerNames;
import org.calx.model.AccountStatus;
import org.calx.service.Problem;
import org.calx.service.method.ApiJson;
import org.calx.service.store.Transaction;
import org.calx.supervision.screening.Screener;

/** Screens each open account against the current lists: its name, its application, and every identity that was ever approved for it. */
final class Screening {
    private static final int AT_ONCE = 20;
    /** Precedes the lists' version for an account whose name is yet to be screened. */
    private static final String UNNAMED = "unnamed ";

    record CustomerScreened(int accountId, String listsSha256, int hits) {}

    private final Desk desk;
    private final ListWatcher lists;
    private final IdentityLookup identity;
    private final Set<Integer> unnamed = new TreeSet<>();
    private ListWatcher.Loaded current;
    /** The accounts up to this one have been looked at. */
    private int done;

    private boolean awaitsIdentity;

    Screening(Desk desk, ListWatcher lists, IdentityLookup identity) {
        this.identity = identity;
        this.desk = desk;
        this.lists = lists;
    }

    /** Looks at all accounts again; those that have met the current lists cost nothing. */
    void restart() {
        done = 0;
    }

    /** Tries again where a name could not be looked up. */
    void retry() {
        done = unnamed.isEmpty() ? done : 0;
    }

    /** Starts another pass if the last one is over and identity did not answer during it. */
    void retryUnanswered() {
        if (awaitsIdentity && done == Integer.MAX_VALUE) {
            awaitsIdentity = false;
            restart();
        }
    }

    /** Screens some accounts that have not met the current lists. @return how many */
    int doWork() {
        ListWatcher.Loaded loaded = lists.loaded().orElse(null);
        done = loaded == current ? done : 0;
        current = loaded;
        if (loaded == null || done == Integer.MAX_VALUE) {
            return 0;
        }
        List<Integer> due = desk.runtime().transact(transaction -> {
            List<Integer> accounts = transaction.query(
                    "SELECT account FROM account WHERE account > ? AND screened <> ? AND NOT is_closed ORDER BY account LIMIT "
                            + AT_ONCE,
                    row -> row.getInt(1),
                    done,
                    loaded.sha256());
            unnamed.removeIf(accountId -> Accounts.isClosed(transaction, accountId));
            screen(transaction, accounts, loaded);
            return accounts;
        });
        done = due.isEmpty() ? Integer.MAX_VALUE : due.getLast();
        return due.size();
    }

    /** After a change of its application. */
    void screenAgain(Transaction transaction, int accountId) {
        Accounts.add(transaction, accountId, "");
        transaction.update("UPDATE account SET screened = '' WHERE account = ?", accountId);
        lists.loaded().ifPresent(loaded -> screen(transaction, List.of(accountId), loaded));
    }

    /** Why screening does not let an application be approved now. */
    Optional<String> obstacle(Transaction transaction, int accountId) {
        if (!lists.problems().isEmpty()) {
            return Optional.of(
                    "approvals wait while " + lists.problems().getFirst().text());
        }
        if (lists.isConfigured()
                && !version(transaction, accountId)
                        .equals(lists.loaded().map(ListWatcher.Loaded::sha256).orElse("none"))) {
            return Optional.of("the customer has not yet been screened against the current lists");
        }
        return transaction.first(
                "SELECT i.id FROM investigation i JOIN alert a ON a.investigation = i.id WHERE a.account = ? AND a.rule = 'sanctions'"
                        + " AND (i.action IS NULL OR i.action <> 'DISMISS')",
                row -> "case " + row.getLong(1) + " must be dismissed first",
                accountId);
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>(lists.problems());
        identity.namesProblem().ifPresent(problems::add);
        if (!unnamed.isEmpty()) {
            problems.add(new Problem(
                    Problem.Kind.UNREADABLE_INPUT,
                    "the names of " + unnamed.size() + " account(s), such as "
                            + unnamed.iterator().next()
                            + ", cannot be screened: the identity store does not give them; check identity-config"));
        }
        return problems;
    }

    private static String version(Transaction transaction, int accountId) {
        return transaction
                .first("SELECT screened FROM account WHERE account = ?", row -> row.getString(1), accountId)
                .orElse("");
    }

    private void screen(Transaction transaction, List<Integer> accounts, ListWatcher.Loaded loaded) {
        List<String> logged = accounts.stream()
                .map(accountId -> Accounts.loggedName(transaction, accountId))
                .toList();
        Optional<Map<String, String>> answer =
                identity.names(logged.stream().filter(CustomerNames::isId).toList());
        awaitsIdentity |= answer.isEmpty();
        Map<String, String> names = answer.orElse(Map.of());
        for (int i = 0; i < accounts.size(); i++) {
            int accountId = accounts.get(i);
            Optional<String> name =
                    Optional.ofNullable(CustomerNames.isId(logged.get(i)) ? names.get(logged.get(i)) : logged.get(i));
            String version = (name.isEmpty() ? UNNAMED : "") + loaded.sha256();
            unnamed.remove(accountId);
            if (name.isEmpty() && answer.isPresent()) {
                unnamed.add(accountId);
            }
            if (!version.equals(version(transaction, accountId))) {
                Set<String> findings = new HashSet<>();
                int hits = parties(transaction, accountId, name.orElse("")).stream()
                        .mapToInt(party -> screen(
                                transaction, accountId, party, loaded.screener().screen(party), findings))
                        .sum();
                for (String address : CustomerAddresses.of(transaction, accountId)) {
                    hits += screen(
                            transaction,
                            accountId,
                            Screener.Party.named(address),
                            loaded.screener().screenAddress(address),
                            findings);
                }
                transaction.update("UPDATE account SET screened = ? WHERE account = ?", version, accountId);
                desk.journal().record(transaction, new CustomerScreened(accountId, loaded.sha256(), hits));
            }
        }
    }

    /** An approved application with the account's name says more than the bare name, and takes its place. */
    private static List<Screener.Party> parties(Transaction transaction, int accountId, String name) {
        List<Screener.Party> approved = Identities.history(transaction, accountId).stream()
                .filter(version -> version.state() == Customers.State.APPROVED)
                .flatMap(version -> version.application().parties().stream())
                .toList();
        return Stream.of(
                        Customers.find(transaction, accountId).stream()
                                .flatMap(customer -> customer.application().parties().stream()),
                        approved.stream(),
                        Stream.of(name)
                                .filter(_ -> !name.isBlank()
                                        && approved.stream()
                                                .noneMatch(party -> party.name().equalsIgnoreCase(name)))
                                .map(Screener.Party::named))
                .flatMap(parties -> parties)
                .distinct()
                .toList();
    }

    /**
     * A hit that has been seen stays as it was decided until the party or the listed entry changes.
     *
     * @param findings those of the account's earlier parties; a bare name that only repeats one raises no alert
     * @return the number of hits
     */
    private int screen(
            Transaction transaction,
            int accountId,
            Screener.Party party,
            List<Screener.Hit> hits,
            Set<String> findings) {
        for (Screener.Hit hit : hits) {
            String fingerprint = PersonalColumns.FINGERPRINT.digest(
                    transaction, Hashes.sha256Hex(ApiJson.MAPPER.writeValueAsBytes(List.of(party, hit.entry()))));
            String detail = party.name() + (hit.restricts() ? " matches " : " may match ") + hit.matchedName() + " ("
                    + hit.entry().id() + ", " + String.join(" ", hit.entry().programs()) + ") with " + hit.score()
                    + ": " + String.join("; ", hit.reasons());
            if (!findings.add(detail) && party.equals(Screener.Party.named(party.name()))) {
                continue;
            }
            if (transaction.update(
                            "INSERT INTO screening_hit VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                            accountId,
                            fingerprint,
                            PersonalColumns.HIT.seal(transaction, detail, accountId, fingerprint))
                    > 0) {
                desk.cases()
                        .raise(
                                transaction,
                                accountId,
                                "sanctions",
                                detail,
                                hit.restricts() ? AccountStatus.RESTRICTED : AccountStatus.ACTIVE);
            }
        }
        return hits.size();
    }
}
