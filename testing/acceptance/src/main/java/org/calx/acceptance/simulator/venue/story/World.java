package org.calx.acceptance.simulator.venue.story;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.Client;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.grid.client.RpcException;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** A running story: the venue, its customers, and what has happened to them. */
public final class World {
    /** The report's row for the checks that a fault has kept from reading. */
    public static final String READS_IN_FAULTS = "reads-in-faults";

    private record Task(Instant time, long number, String name, Runnable body) {}

    private final Setup setup;
    private final SimulatedVenue venue;
    private final Journal journal;
    private final List<Area> areas;
    private final Incidents incidents = new Incidents(this);
    private final JournalFeed entries = new JournalFeed(this);
    private final Quiet quiet = new Quiet(this);
    private final Bank bank = new Bank(this);
    private final List<Customer> customers = new ArrayList<>();
    private final List<Check> checks = new ArrayList<>();
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparing(Task::time).thenComparing(Task::number));
    private final Caller staff;
    private long taskCount;

    /** Creates a world without customers. */
    public World(Setup setup, SimulatedVenue venue, Journal journal, List<Area> areas) {
        this.setup = setup;
        this.venue = venue;
        this.journal = journal;
        this.areas = areas;
        staff = caller(null, venue.newKey(0, "operator,compliance"));
    }

    public Setup setup() {
        return setup;
    }

    public SimulatedVenue venue() {
        return venue;
    }

    public Journal journal() {
        return journal;
    }

    public List<Area> areas() {
        return areas;
    }

    public Incidents incidents() {
        return incidents;
    }

    /** The journal entries of grid and finance. */
    public JournalFeed entries() {
        return entries;
    }

    /** Whether anything is under way for a deal. */
    public Quiet quiet() {
        return quiet;
    }

    /** How often each check has judged and skipped. */
    public Tally tally() {
        return journal.tally();
    }

    /** The only way by which actors bring money in. */
    public Bank bank() {
        return bank;
    }

    /** The API with the roles of operator and compliance. It also serves for public methods. */
    public Caller staff() {
        return staff;
    }

    /** The virtual time. */
    public Instant now() {
        return venue.now();
    }

    /** Whether the last of the settling days is over. */
    public boolean isLastEvening() {
        return !now().isBefore(setup.endOfDay(setup.days() + Setup.SETTLING_DAYS - 1));
    }

    /** The date in UTC. */
    public LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }

    /** The customers whose accounts are open, present or not. More may join during the story. */
    public List<Customer> customers() {
        return customers.stream().filter(customer -> !customer.hasLeft()).toList();
    }

    /** Everybody who has ever had an account. */
    public List<Customer> allCustomers() {
        return List.copyOf(customers);
    }

    /** The owner of an open account, unless that is the house. */
    public Optional<Customer> customer(int accountId) {
        return customers().stream()
                .filter(each -> each.accountId() == accountId)
                .findFirst();
    }

    /** Opens an account without money. */
    public Customer openAccount(String name, Set<Trait> traits) {
        int accountId = ApiJson.MAPPER
                .readTree(venue.operate("account", "open", "--name", name, "--json")
                        .orThrow())
                .get("account")
                .asInt();
        return admit(name, accountId, traits);
    }

    /** Makes the owner of a new account a customer, with a key and a bank account. */
    public Customer admit(String name, int accountId, Set<Trait> traits) {
        customers.add(new Customer(this, name, accountId, traits));
        note(name + " " + new TreeSet<>(traits) + " opens account " + accountId);
        customers.getLast().registerBankAccount();
        return customers.getLast();
    }

    /** The API under another key of a customer, or of nobody's if that is null. */
    public Caller caller(Customer customer, Client client) {
        return new Caller(this, customer, client);
    }

    /** The same for the key or session in an answer. */
    public Caller caller(Customer customer, JsonNode key) {
        return caller(
                customer,
                venue.client(
                        key.get("client_id").asString(),
                        key.get("client_secret").asString()));
    }

    /** The API without a key. */
    public Caller stranger() {
        return caller(null, venue.client(null, null));
    }

    /** Runs {@code calx operate} as a part of the story. */
    public SimulatedVenue.Result operate(Object... arguments) {
        SimulatedVenue.Result result = venue.operate(arguments);
        note("calx operate " + Stream.of(arguments).map(String::valueOf).collect(Collectors.joining(" ")) + " -> "
                + (result.out() + result.err()).strip().replace('\n', ' '));
        return result;
    }

    /** Adds a line to the story. */
    public void note(String text) {
        journal.note(now(), text);
    }

    /** Reports a {@link Violation}, with {@link Incidents#losses} among its circumstances. The story goes on, and the same text counts once. */
    public void violate(Promise promise, String check, String text, String... circumstances) {

        journal.add(new Violation(
                now(),
                promise,
                check,
                text,
                Stream.concat(Stream.of(circumstances), incidents.losses().stream())
                        .distinct()
                        .toList()));
    }

    /** Continues an action after a delay. Actions never skip time themselves, and each new time costs a stop. */
    public void later(Duration delay, String name, Runnable body) {
        tasks.add(new Task(now().plus(delay), taskCount++, name, body));
    }

    /** Does routine work each day at this hour of UTC from tomorrow on, unless a fault is open then. */
    public void everyDay(int hour, String name, Runnable body) {
        later(Duration.between(now(), today().plusDays(1).atTime(hour, 0).toInstant(ZoneOffset.UTC)), name, () -> {
            everyDay(hour, name, body);
            if (incidents.isHealthy()) {
                body.run();
            }
        });
    }

    /** Moves to a time, and does what was left for later on the way. Only the runner calls it. */
    public void advanceTo(Instant time) {
        while (!tasks.isEmpty() && !tasks.peek().time.isAfter(time)) {
            Task task = tasks.remove();
            skipTo(task.time);
            guard(task.name, task.body);
        }
        skipTo(time);
    }

    private void skipTo(Instant time) {
        if (time.isAfter(now())) {
            venue.advanceTo(time);
        }
    }

    /** Runs an actor's code. A rejected call ends it quietly, and any other failure is recorded. */
    public void guard(String name, Runnable body) {
        try {
            body.run();
        } catch (RpcException _) {
            // The journal has counted it.
        } catch (RuntimeException e) {
            journal.onError(name, e);
        }
    }

    /** Adds checks. */
    public void watch(List<Check> more) {
        checks.addAll(more);
    }

    /** Calls every check. One that cannot read a healthy venue has checked nothing, which is an error. */
    public void check(Consumer<Check> callback) {
        for (Check check : checks) {
            try {
                callback.accept(check);
            } catch (RuntimeException e) {
                if (e instanceof RpcException && !incidents.isHealthy()) {
                    tally().excused(READS_IN_FAULTS);
                } else {
                    journal.onError(check.getClass().getSimpleName(), e);
                }
            }
        }
    }

    void onCall(Call call) {
        note(call.toString());
        if (call.isOk()) {
            journal.onSuccess(call.method());
        } else {
            journal.onRejection(call.method(), call.error());
        }
        check(check -> check.onCall(call));
    }
}
