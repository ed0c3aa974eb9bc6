package org.calx.acceptance.simulator.venue.market.finance;

import static org.calx.finance.money.FinanceEntryType.DEPOSIT;
import static org.calx.finance.money.FinanceEntryType.HOLD;
import static org.calx.finance.money.FinanceEntryType.RETURN;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;
import tools.jackson.databind.JsonNode;

/** Has the rules repeat each commit of the finance service, and compares their legs with its journal. */
public final class FinanceAudit implements Check {
    private static final String DUE_WORK = "finance.due-work";

    private final World world;
    private final Commit commit;
    private final AgreedTerms terms;
    private final ReceivableRules receivables;
    private final FundRules funds;
    private final SwapRules swaps;
    private final Map<String, DealRules> rules = new LinkedHashMap<>();
    private Set<String> dueYesterday = Set.of();
    private Instant lastEvening = Instant.EPOCH;

    /** Registers the check of each type of entry. */
    public FinanceAudit(World world) {
        this.world = world;
        commit = new Commit(world);
        terms = new AgreedTerms(commit);
        receivables = new ReceivableRules(commit);
        swaps = new SwapRules(commit);
        funds = new FundRules(commit);
        UnitLoanRules unitLoans = new UnitLoanRules(commit, funds);
        // In the order in which one deal's cash or price reaches the next.
        Stream.of(
                        receivables,
                        new LoanRules(commit),
                        new EstateRules(commit, receivables, unitLoans),
                        new PoolRules(commit),
                        new PolicyRules(commit),
                        swaps,
                        new CurrencyRules.Deals(commit),
                        new CurrencyRules.Quotes(commit),
                        new UnitRules.Offers(commit),
                        new UnitRules.Bids(commit),
                        funds,
                        unitLoans,
                        new UnitRules.Register(commit))
                .forEach(each -> rules.put(each.kind, each));
        // Every leg of a commit has been compared by the time its entries are offered.
        Stream.concat(Stream.of(HOLD, DEPOSIT, RETURN), rules.values().stream().flatMap(each -> each.types.stream()))
                .forEach(world.entries()::declareChecked);
    }

    @Override
    public void beforeCall(String method, JsonNode params) {
        if (method.startsWith("private/finance.")) {
            commit.onSent(params);
        } else if ("private/supervision.set_control_group".equals(method)) {
            swaps.onGrouped(params.get("account_id").asLong());
        }
    }

    @Override
    public void onCall(Call call) {
        terms.onAnswer(call);
    }

    @Override
    public void onStoreBack(String service, List<PostedEntry> lost) {
        if (JournalFeed.FINANCE.equals(service)) {
            world.venue().readStore(service, sql -> {
                commit.reload(sql, lost);
                return null;
            });
        }
    }

    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> entries) {
        if (JournalFeed.GRID.equals(service)) {
            receivables.onGridCommit(sql);
            return;
        }
        commit.read(sql, entries);
        try {
            funds.readHaircuts();
            entries.forEach(this::follow);
            commit.holds.unbooked().forEach(hold -> onHold(hold, commit.nowS()));
            rules.values().forEach(each -> commit.documents.touched(each.kind).forEach(each::settle));
            rules.values().forEach(this::finish);
            checkRequestedHolds();
        } finally {
            commit.legs.compare(entries, commit.findings);
        }
    }

    private void follow(PostedEntry posted) {
        Doc deal = commit.documents.copy(posted.entry().deal());
        if (commit.isBackdated(posted)) {
            funds.beforeLostTransfer(deal, posted.timeS());
        }
        if (Commit.isOf(posted, HOLD)) {
            commit.holds.book(posted).ifPresent(hold -> onHold(hold, posted.timeS()));
        } else {
            rules.get(deal.id().kind()).onEntry(deal, posted);
        }
    }

    private void onHold(Hold hold, long timeS) {
        Doc deal = commit.documents.copy(hold.deal());
        commit.legs.hold(deal, hold);
        rules.get(hold.deal().kind()).onHold(deal, hold, timeS);
        commit.legs.refund(deal, "incoming", hold.accountId());
    }

    private void finish(DealRules ofKind) {
        for (Doc deal : commit.documents.touched(ofKind.kind)) {
            ofKind.finish(deal);
            terms.check(commit.documents.after(deal));
            world.tally().judged("finance.balances");
        }
    }

    /** A customer's command takes all of its amount from that customer, and a collection as much as the debtor can pay. */
    private void checkRequestedHolds() {
        Map<Integer, Long> collectedMicros = new HashMap<>();
        for (Hold hold : commit.holds.requested()) {
            Doc deal = commit.documents.copy(hold.deal());
            long micros = rules.get(hold.deal().kind()).wantedMicros(deal, hold);
            boolean isCollection = commit.request().method().isEmpty();
            if (isCollection) {
                micros = Math.min(
                        micros,
                        commit.log.collectableMicros(deal.owner())
                                - collectedMicros.getOrDefault(hold.accountId(), 0L));
                collectedMicros.merge(hold.accountId(), hold.micros(), Long::sum);
            }
            commit.findings.expectMicros(
                    HOLD.word(), hold.deal(), "the requested " + hold.purpose(), hold.micros(), micros);
            commit.findings.expect(
                    deal,
                    "the payer",
                    hold.accountId(),
                    isCollection ? deal.owner() : commit.request().accountId());
        }
    }

    /** Work that is due must be done by the next evening, unless a fault or an open item holds it up. */
    @Override
    public void daily() {
        world.venue().readStore(JournalFeed.FINANCE, sql -> {
            commit.log.read(sql);
            return null;
        });
        boolean wasHeldUp = world.incidents().since(lastEvening).stream()
                .anyMatch(each -> each.losesData() || each.kind() == Incident.Kind.OUTAGE);
        Set<String> due = new TreeSet<>();
        rules.values().forEach(ofKind -> commit.documents.open(ofKind.kind).forEach(deal -> {
            if (world.quiet().judges(DUE_WORK, JournalFeed.FINANCE, deal.id())) {
                ofKind.dueWork(deal).ifPresent(work -> due.add(deal.id() + " has waited a day for " + work));
            }
        }));
        due.stream()
                .filter(work -> dueYesterday.contains(work) && world.tally().judgesUnless(DUE_WORK, wasHeldUp))
                .forEach(work -> world.violate(Promise.QUOTE_IS_KEPT, DUE_WORK, work));
        dueYesterday = due;
        lastEvening = world.now();
    }
}
