package org.calx.acceptance.simulator.venue.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Area;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.event.ExchangeEvent;

/** Plays one story on a new venue. */
final class StoryRun {
    private static final List<String> NAMES = List.of("ada", "ben", "cleo", "dev", "eva", "finn", "gus");
    private static final BigDecimal FIRST_DEPOSIT = BigDecimal.valueOf(500_000);
    private static final BigDecimal SMALL_DEPOSIT = BigDecimal.valueOf(5_000);
    /** The report's rows for the rounds and evenings, which no check sees while a fault is open. */
    private static final String ROUNDS = "all-checks-of-a-round";

    private static final String EVENINGS = "all-checks-of-an-evening";

    /** Files in memory cost far less than those on a disk. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private static final long MIN_MEMORY_BYTES = 4L << 30;
    private static final Duration SMALL_STRIDE = Duration.ofDays(1);

    /** Most stops are for a lease. These parts serve it, or keep a connection alive. */
    private static final String WAKEFUL_PARTS = "node-.*|gateway.*|service-grid|.*maker.*";

    private final World world;
    private final Map<String, Action> actions;
    private final TreeMap<Instant, List<Step>> rounds;

    private StoryRun(Story story, World world) {
        this.world = world;
        actions = Areas.actions(world.areas()).stream().collect(Collectors.toMap(Action::name, action -> action));
        rounds = story.steps().stream().collect(Collectors.groupingBy(Step::time, TreeMap::new, Collectors.toList()));
    }

    /** Plays until the end, or until the time after a step or an evening passes a test. Returns the venue's digest. */
    static String play(Story story, Journal journal, Predicate<Instant> stops) {
        Path scratch;
        try {
            scratch = MEMORY.toFile().getUsableSpace() > MIN_MEMORY_BYTES && Files.isWritable(MEMORY)
                    ? Files.createTempDirectory(MEMORY, "calx-story")
                    : Files.createTempDirectory("calx-story");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Setup setup = new Setup(story.seed(), story.days(), story.choices(), scratch);
        List<Area> areas = Areas.create(setup.isSmall());
        areas.forEach(area -> area.configure(setup));
        try (SimulatedVenue venue = setup.create()) {
            venue.setSleepers(venue.parts().ofVenue().stream()
                    .filter(part -> !part.matches(WAKEFUL_PARTS))
                    .collect(Collectors.toSet()));
            if (setup.isSmall()) {
                venue.setStride(SMALL_STRIDE);
            }
            new StoryRun(story, new World(setup, venue, journal, areas)).play(stops);
            for (LoggedEvent logged : venue.events()) {
                if (logged.event() instanceof ExchangeEvent.Posted posted) {
                    journal.onPosted(posted.amountMicros());
                }
            }
            venue.escapes().forEach(journal::onError);
            return venue.digest();
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            journal.onError("the story has stopped", e);
            return "none";
        } finally {
            IoUtil.delete(scratch.toFile(), true);
        }
    }

    private void play(Predicate<Instant> stops) {
        world.note(world.setup().toString());
        for (Set<Trait> traits : world.setup().cast()) {
            Customer customer = world.openAccount(NAMES.get(world.customers().size()), traits);
            world.bank().deposit(customer, customer.is(Trait.SHORT_OF_CASH) ? SMALL_DEPOSIT : FIRST_DEPOSIT);
        }
        world.areas().forEach(area -> world.watch(area.open(world)));
        world.entries().start();
        int days = world.setup().days();
        for (int day = 0; day < days + Setup.SETTLING_DAYS; day++) {
            if (day == days) {
                world.note("-- the last step is over, and everything must settle");
                world.areas().forEach(area -> world.guard("winding down", () -> area.windDown(world)));
            }
            playDay(day, stops);
            if (stops.test(world.now())) {
                return;
            }
        }
        world.quiet().await();
        world.check(Check::atEnd);
        world.quiet().finish();
    }

    private void playDay(int day, Predicate<Instant> stops) {
        Instant end = world.setup().endOfDay(day);
        while (!rounds.isEmpty() && rounds.firstKey().isBefore(end)) {
            world.advanceTo(rounds.firstKey());
            rounds.pollFirstEntry().getValue().stream()
                    .takeWhile(_ -> !stops.test(world.now()))
                    .forEach(this::take);
            if (world.tally().judgesUnless(ROUNDS, !world.incidents().isHealthy())) {
                world.check(Check::afterRound);
            }
            if (stops.test(world.now())) {
                return;
            }
        }
        world.advanceTo(end);
        if (world.tally().judgesUnless(EVENINGS, !world.incidents().isHealthy())) {
            world.quiet().await();
            world.check(Check::daily);
        }
    }

    private void take(Step step) {
        Action action = actions.get(step.action());
        Customer customer = world.allCustomers().get(step.customer());
        // The latest newcomer takes the steps of those who have gone.
        Customer actor = customer.isPresent() || !action.traits().isEmpty()
                ? customer
                : world.allCustomers().stream()
                        .skip(world.setup().cast().size())
                        .filter(Customer::isPresent)
                        .reduce(customer, (_, later) -> later);
        if (actor.isPresent() || action.kind() == Action.Kind.FAULT) {
            world.note("-- " + action.name() + " by " + actor);
            world.guard(action.name(), () -> action.body()
                    .accept(new Turn(world, actor, new SplittableRandom(step.seed()))));
        }
    }
}
