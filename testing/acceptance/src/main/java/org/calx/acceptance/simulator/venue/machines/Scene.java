package org.calx.acceptance.simulator.venue.machines;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.rent.GridAmounts;
import org.calx.acceptance.simulator.venue.rent.GridStore;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.state.Lease;
import org.calx.service.method.ApiJson;

/** What this area's actions and checks share in one story. */
final class Scene {
    /** The prefix of the compute market's private methods. */
    static final String GRID = "private/grid.";

    private static final BigDecimal SPARE_ALLOWANCE = BigDecimal.valueOf(20_000);
    private static final Duration HOLD_TIME = Duration.ofMillis(100);

    /** Longer than a contract's deadlines. */
    private static final Duration DEFAULT_TIME = Duration.ofDays(12);

    final World world;
    final GridStore store;
    final Clusters clusters;
    final Deals deals;
    final History history;
    final WalkingAway walkingAway;
    final JobWatch jobs;
    final SecretWatch secrets = new SecretWatch(this);
    final DeadlineWatch deadlines;
    final FileWatch files;
    final InstanceLimits limits;

    /** Providers who may be turning buyers away, once for each pause. */
    final List<Customer> pausedProviders = new ArrayList<>();

    /** Those who let the market hold nothing more. */
    final Set<Customer> defaulters = new HashSet<>();

    private final Set<String> reported = new HashSet<>();

    /** The jobs that have succeeded without one of their outputs, by the lease that has their working folder. */
    final Map<Long, Workload> incompleteJobs = new TreeMap<>();

    Scene(World world) {
        this.world = world;
        clusters = new Clusters(world);
        history = new History(world);
        store = new GridStore(world);
        deals = new Deals(world, store);
        walkingAway = new WalkingAway(this);
        jobs = new JobWatch(this);
        deadlines = new DeadlineWatch(this);
        files = new FileWatch(this);
        limits = new InstanceLimits(this);
    }

    /** Those that others read come first. */
    List<Check> checks() {
        return List.of(
                store,
                new GridAmounts(world, store),
                clusters,
                history,
                deals,
                new ResaleEnds(this),
                new DeliveredHours(this),
                new IdleHours(this),
                new QueueWatch(this),
                secrets,
                new AskedPrices(this),
                new RecoveredLeases(this),
                new Bills(this),
                new ContractWatch(this),
                jobs,
                deadlines,
                files,
                limits,
                new InstanceWatch(this),
                new AccidentWatch(this),
                new LostDiskWatch(this),
                new FolderWatch(this),
                new ServiceWatch(this));
    }

    long nowS() {
        return world.now().getEpochSecond();
    }

    /** Returns whether nothing is under way for a lease, and counts the check's case as judged or postponed. */
    boolean judges(String check, Lease lease) {
        return world.quiet().judges(check, JournalFeed.GRID, GridDeals.of(lease));
    }

    /** Returns whether nothing is under way for a job, and counts the check's case as judged or postponed. */
    boolean judges(String check, Workload job) {
        return world.quiet().judges(check, JournalFeed.GRID, GridStore.jobDeal(job.jobId()));
    }

    /** Counts a case as excused or as judged, and returns whether it is to be judged. */
    boolean judgesUnless(String check, boolean isExcused) {
        return world.tally().judgesUnless(check, isExcused);
    }

    /** Returns whether the market had no fault in an interval, and counts the check's case as judged or excused. */
    boolean judgesIfCalm(String check, long fromS, long toS) {
        return judgesUnless(check, !history.wasCalm(fromS, toS));
    }

    /** Returns whether neither the market nor a provider had a fault in an interval, and counts the case as judged or excused. */
    boolean judgesIfCalm(String check, String cluster, long fromS, long toS) {
        return judgesUnless(check, !history.wasCalm(fromS, toS) || wasDown(cluster, fromS, toS));
    }

    /** Whether today is one of every so many days, among which is the story's last. */
    boolean isEvery(int days) {
        LocalDate last = world.setup().firstDate().plusDays(world.setup().days() + Setup.SETTLING_DAYS - 1L);
        return (last.toEpochDay() - world.today().toEpochDay()) % days == 0;
    }

    /** Reports a broken promise once for each check, subject and circumstances. The text continues the subject's name. */
    void violate(Promise promise, String check, Object subject, String text, String... circumstances) {
        if (reported.add(check + " " + subject + List.of(circumstances))) {
            world.violate(promise, check, subject + " " + text, circumstances);
            if (subject instanceof Deal deal) {
                world.note(deal + " is stored as " + ApiJson.MAPPER.writeValueAsString(deal.stored()));
            }
        }
    }

    /** The runs of a program, oldest first. */
    List<Execution> runsOf(Program program) {
        return executions()
                .filter(run -> run.program.equals(program))
                .sorted(Comparator.comparingLong(run -> run.startS))
                .toList();
    }

    Stream<Execution> executions() {
        return clusters.truths().flatMap(truth -> truth.executions.stream());
    }

    /** Whether a node of the cluster was down at some moment of an interval. */
    boolean wasDown(String cluster, long fromS, long toS) {
        return clusters.named(cluster)
                .filter(found -> !found.engine.truth().wasDown(fromS, toS))
                .isEmpty();
    }

    /** Any of the customer's reserved and running leases of GPUs that passes a filter. */
    Optional<LeaseView> anyLease(Turn turn, Predicate<LeaseView> filter) {
        return turn.any(liveLeases(turn).filter(filter).toList());
    }

    Stream<LeaseView> liveLeases(Turn turn) {
        return turn.read(GRID + "get_live_leases", "")
                .valueStream()
                .map(deals::see)
                .filter(lease -> lease.model().equals(Draws.model(world)) && lease.gpus() > 0);
    }

    /** Whether a lease is paid only while its job or instance runs. */
    boolean isOfJob(LeaseView lease) {
        return store.leases.get(lease.leaseId()).origin == Lease.Origin.JOB;
    }

    /** The same step for each present customer, from its own on, for actions that few customers can take. */
    Stream<Turn> everybody(Turn turn) {
        List<Customer> all = world.allCustomers();
        int first = all.indexOf(turn.customer());
        return IntStream.range(0, all.size())
                .mapToObj(index -> all.get((first + index) % all.size()))
                .filter(Customer::isPresent)
                .map(turn::as);
    }

    /** Lets the first customer act who has a lease that passes a filter. */
    void withLease(Turn turn, Predicate<LeaseView> filter, BiConsumer<Turn, LeaseView> action) {
        withFirst(turn, each -> anyLease(each, filter), action);
    }

    /** Lets the first customer act for whom a search finds something. */
    <T> void withFirst(Turn turn, Function<Turn, Optional<T>> search, BiConsumer<Turn, T> action) {
        for (Turn each : everybody(turn).toList()) {
            Optional<T> found = search.apply(each);
            if (found.isPresent()) {
                action.accept(each, found.get());
                return;
            }
        }
    }

    /** Lets the owner of any cluster act. */
    void withCluster(Turn turn, BiConsumer<Turn, Cluster> action) {
        turn.any(clusters.listed().stream()
                        .filter(cluster -> cluster.owner.isPresent())
                        .toList())
                .ifPresent(cluster -> action.accept(turn.as(cluster.owner), cluster));
    }

    /** A field of what the exchange holds of a customer for the compute market: {@code held} or {@code allowance}. */
    BigDecimal hold(Customer customer, String field) {
        return Rows.sum(
                customer.api()
                        .read("private/calx.get_holds", "")
                        .valueStream()
                        .filter(hold -> hold.get("agent_id").asInt() == clusters.gridId()),
                field);
    }

    /** Gives the exchange time to answer the holds of a call. */
    void awaitHolds() {
        world.venue().runFor(HOLD_TIME);
    }

    /** Continues an action after a delay, or after as many more as the venue needs to work again. */
    void whenHealthy(Duration delay, String name, Runnable body) {
        world.later(delay, name, () -> {
            if (world.incidents().isHealthy()) {
                body.run();
            } else {
                whenHealthy(delay, name, body);
            }
        });
    }

    /** Revokes a customer's allowance for some days. */
    void stopPaying(Customer customer) {
        customer.allow("grid", BigDecimal.ZERO);
        defaulters.add(customer);
        world.later(DEFAULT_TIME, "paying again", () -> defaulters.remove(customer));
    }

    /** Raises the market's allowance to an amount beyond what renewals need. Those with cash allow more. */
    void allow(Turn turn, BigDecimal amount) {
        BigDecimal needed = amount.add(
                turn.read(GRID + "get_renewal_allowance", "").get("amount").decimalValue());
        if (!defaulters.contains(turn.customer())
                && hold(turn.customer(), "allowance").compareTo(needed) < 0) {
            turn.customer()
                    .allow("grid", turn.customer().is(Trait.SHORT_OF_CASH) ? needed : needed.add(SPARE_ALLOWANCE));
        }
    }
}
