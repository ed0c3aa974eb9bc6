package org.calx.acceptance.simulator.venue.rent;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Account;
import org.calx.grid.state.Auction;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.Document;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Order;
import org.calx.grid.state.Tender;
import org.calx.service.internal.tax.TaxTerms;
import org.calx.service.method.ApiJson;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Pocket;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;

/** The compute market's stored deals and held cash, as of its latest commit. After a loss of data it starts from what is left. */
public final class GridStore implements Check {
    /** The card account that pays in a buyer's place. */
    record Card(int buyerId, int cardAccountId) {}

    /** What one account has paid another under a contract at one pair of tax rates. */
    record Taxed(long contractId, int payerId, int payeeId, long fromS, long micros, Taxes.Rates rates) {}

    /** Certificates or carbon credits. {@code buyingLeaseId} is 0 unless their price is being held. */
    record GreenLot(int ownerId, long quantity, long askMicros, long buyingLeaseId, long retiredLeaseId) {}

    private final List<Mirror<?>> mirrors = new ArrayList<>();

    public final Mirror<Lease> leases = documents("lease", Lease.class);
    public final Mirror<FirmContract> contracts = documents("firm_contract", FirmContract.class);
    public final Mirror<Account> accounts = documents("account", Account.class);
    public final Mirror<Cluster> clusters = documents("cluster", Cluster.class);
    public final Mirror<Node> nodes = documents("node", Node.class);
    public final Mirror<Instance> instances = documents("instance", Instance.class);
    public final Mirror<Job> jobs = documents("job", Job.class);
    final Mirror<Order> orders = documents("lease_order", Order.class);
    final Mirror<Conversion> conversions = documents("conversion", Conversion.class);
    final Mirror<Auction> auctions = documents("auction", Auction.class);
    final Mirror<Tender> tenders = documents("tender", Tender.class);
    final Mirror<Card> cards =
            table("card_lease", "contract", row -> new Card(row.getInt("account"), row.getInt("payer")));
    final Mirror<Long> dueTaxMicros = table("provider_tax", "account", row -> row.getLong("micros"));
    final Mirror<Long> billedTaxMicros = table("charge_tax", "charge", row -> row.getLong("micros"));
    final Mirror<Taxed> taxed = table("taxed_sale", "rowid", GridStore::readTaxed);
    final List<Mirror<GreenLot>> greenLots =
            List.of(greenLots("certificate", "wh"), greenLots("carbon_credit", "grams"));

    private final World world;
    private final Map<DealId, List<Entry>> journals = new HashMap<>();
    private final Map<DealId, List<Entry>> lostJournals = new HashMap<>();
    private final Map<DealId, Map<Pocket, Long>> pocketsMicros = new HashMap<>();

    /** Follows the store of a story. It must be watched before the checks that read it. */
    public GridStore(World world) {
        this.world = world;
    }

    private <T> Mirror<T> table(String name, String keyColumn, Mirror.Reader<T> reader) {
        Mirror<T> mirror = new Mirror<>(name, keyColumn, reader);
        mirrors.add(mirror);
        return mirror;
    }

    private <T> Mirror<T> documents(String name, Class<T> type) {
        return table(name, "id", row -> ApiJson.MAPPER.readValue(row.getString("body"), type));
    }

    private Mirror<GreenLot> greenLots(String name, String quantity) {
        return table(
                name,
                "rowid",
                row -> new GreenLot(
                        row.getInt("account"),
                        row.getLong(quantity),
                        row.getLong("ask_micros"),
                        row.getLong("purchase"),
                        row.getLong("lease")));
    }

    private static Taxed readTaxed(ResultSet row) throws SQLException {
        Taxes.Rates rates = new Taxes.Rates(
                TaxTerms.decode(row.getString("terms")).bps(),
                TaxTerms.decode(row.getString("purchase_terms")).bps());
        return new Taxed(
                row.getLong("contract"),
                row.getInt("payer"),
                row.getInt("payee"),
                row.getLong("from_s"),
                row.getLong("micros"),
                rates);
    }

    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> entries) {
        if (JournalFeed.GRID.equals(service)) {
            mirrors.forEach(mirror -> mirror.follow(sql, world.entries()));
            entries.forEach(this::add);
            noteChanges(leases, GridDeals::of, lease -> List.of(lease.state, lease.endS));
            noteChanges(contracts, GridDeals::of, contract -> contract);
            noteChanges(jobs, job -> jobDeal(job.id), job -> job.state);
        }
    }

    /** Returns the name under which a job's changes are noted. */
    public static DealId jobDeal(long jobId) {
        return new DealId("job", jobId);
    }

    /** Agents' reports change a running lease or job all the time, so only some of its fields count. */
    private <T> void noteChanges(Mirror<T> table, Function<T, DealId> deal, Function<T, Object> fields) {
        table.changes().stream()
                .filter(change -> change.before() == null
                        || !fields.apply(change.before()).equals(fields.apply(change.after())))
                .forEach(change -> world.quiet().onChanged(JournalFeed.GRID, deal.apply(change.after())));
    }

    @Override
    public void onStoreBack(String service, List<PostedEntry> lost) {
        if (JournalFeed.GRID.equals(service)) {
            world.venue().readStore(service, sql -> {
                mirrors.forEach(mirror -> mirror.reload(sql));
                return null;
            });
            lostJournals.putAll(lost.stream().map(PostedEntry::entry).collect(Collectors.groupingBy(Entry::deal)));
            journals.clear();
            pocketsMicros.clear();
            world.entries().of(service).forEach(this::add);
        }
    }

    private void add(PostedEntry posted) {
        journals.computeIfAbsent(posted.entry().deal(), _ -> new ArrayList<>()).add(posted.entry());
        for (Leg leg : posted.entry().legs()) {
            add(leg.from(), -leg.micros());
            add(leg.to(), leg.micros());
        }
    }

    private void add(Pocket pocket, long micros) {
        if (pocket.isHeld()) {
            pocketsMicros.computeIfAbsent(pocket.deal(), _ -> new HashMap<>()).merge(pocket, micros, Long::sum);
        }
    }

    /** Returns a deal's entries of one type, oldest first. */
    public Stream<Entry> entries(GridEntryType type, Document deal) {
        return select(journals, type, deal);
    }

    /** A deal's entries of one type that the store has lost. */
    Stream<Entry> lostEntries(GridEntryType type, Document deal) {
        return select(lostJournals, type, deal);
    }

    private static Stream<Entry> select(Map<DealId, List<Entry>> all, GridEntryType type, Document deal) {
        String word = type.word();
        return all.getOrDefault(GridDeals.of(deal), List.of()).stream()
                .filter(entry -> entry.type().equals(word));
    }

    /** Returns the sum of the entries' legs that pass a filter. */
    public static long sumMicros(Stream<Entry> entries, Predicate<Leg> filter) {
        return entries.flatMap(entry -> entry.legs().stream())
                .filter(filter)
                .mapToLong(Leg::micros)
                .sum();
    }

    /** Returns what the journal leaves in a deal's pockets of one name. */
    public long heldMicros(Document deal, String name) {
        return heldMicros(GridDeals.of(deal), pocket -> pocket.name().equals(name));
    }

    long heldMicros(DealId deal, Predicate<Pocket> filter) {
        return pocketsMicros.getOrDefault(deal, Map.of()).entrySet().stream()
                .filter(each -> filter.test(each.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Returns the account whose money a pocket has in a deal, which is the buyer in place of the card account. */
    public int ownerId(DealId deal, Pocket pocket) {
        return card(deal)
                .filter(card -> card.cardAccountId == pocket.accountId())
                .map(Card::buyerId)
                .orElse(pocket.accountId());
    }

    Optional<Card> card(DealId deal) {
        return Optional.of(deal)
                .filter(_ -> GridDeals.LEASE.equals(deal.kind()))
                .map(_ -> leases.get(deal.number()))
                .map(lease -> cards.get(lease.contract()));
    }

    /** The leases of one agreement with a provider: its months, and the parts that were resold or split off. */
    Stream<Lease> parts(long contractId) {
        return leases.all().filter(lease -> lease.contract() == contractId);
    }

    /** Returns an account's record, which is empty if the market does not know the account. */
    public Account account(int accountId) {
        return Objects.requireNonNullElseGet(accounts.get(accountId), Account::new);
    }
}
