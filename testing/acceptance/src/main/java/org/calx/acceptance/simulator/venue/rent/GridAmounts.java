package org.calx.acceptance.simulator.venue.rent;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Account;
import org.calx.grid.state.FirmContract;
import org.calx.service.method.ApiJson;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;
import tools.jackson.databind.JsonNode;

/** Judges each commit of the compute market by the rules of this package. */
public final class GridAmounts implements Check {
    private final World world;
    private final GridStore store;
    private final ShownTerms shown;
    private final Fixings fixings;
    private final Debts debts;

    private final Set<String> reported = new HashSet<>();

    /** Registers the check of each type of entry. */
    public GridAmounts(World world, GridStore store) {
        this.world = world;
        this.store = store;
        shown = new ShownTerms(world);
        fixings = new Fixings(world);
        debts = new Debts(store);
        // An entry is judged with its commit, so a new type fails until a rule expects its legs.
        Stream.of(GridEntryType.values()).forEach(world.entries()::declareChecked);
    }

    @Override
    public void beforeCall(String method, JsonNode params) {
        shown.beforeCall(method, params);
    }

    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> posted) {
        if (JournalFeed.GRID.equals(service)) {
            List<Entry> entries = posted.stream().map(PostedEntry::entry).toList();
            judge(sql, entries, commit -> {
                new CommitRules(commit, new Sales(commit)).apply();
                debts.expectPayments(commit);
            });
            debts.follow(entries);
        }
    }

    @Override
    public void onStoreBack(String service, List<PostedEntry> lost) {
        fixings.reset();

        debts.reset(world.entries().of(JournalFeed.GRID));
    }

    /** Finds the calls, releases and collections that no commit has made. */
    @Override
    public void daily() {
        List<FirmContract> contracts = store.contracts
                .all()
                .filter(contract -> world.quiet().judges("contract-security", JournalFeed.GRID, GridDeals.of(contract)))
                .toList();
        List<Account> debtors = store.accounts
                .all()
                .filter(account -> world.quiet().judges("debt-not-collected", JournalFeed.GRID, account.accountId))
                .toList();
        world.venue().readStore(JournalFeed.GRID, sql -> {
            judge(sql, List.of(), commit -> {
                contracts.forEach(contract -> new SecurityRules(commit, contract, contract).checkAtRest());
                debtors.forEach(account -> debts.checkAtRest(commit, account));
            });
            return null;
        });
    }

    /** Reports what is wrong on today's curve, unless all is right on a curve that the market may still have. */
    private void judge(Transaction sql, List<Entry> entries, Consumer<Commit> rules) {
        List<List<Commit.Finding>> attempts = new ArrayList<>();
        for (Curve curve : fixings.curves().toList()) {
            Commit commit = new Commit(world, store, shown, sql, curve, entries);
            rules.accept(commit);
            attempts.add(commit.finish());
            if (attempts.getLast().isEmpty()) {
                return;
            }
        }
        for (Commit.Finding finding : attempts.getFirst()) {
            if (reported.add(finding.check() + " " + finding.subject())) {
                world.violate(Promise.MONEY_IS_EXPLAINED, finding.check(), finding.subject() + " " + finding.text());
                Stream.of(store.leases, store.contracts, store.orders)
                        .flatMap(table -> table.changes().stream())
                        .filter(change ->
                                GridDeals.of(change.after()).toString().equals(finding.subject()))
                        .forEach(change -> world.note(
                                finding.subject() + " has changed: " + ApiJson.MAPPER.writeValueAsString(change)));
            }
        }
    }
}
