package org.calx.acceptance.simulator.venue.run;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.KnownFailure;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Violation;
import org.calx.app.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx simulate venue}. */
@Command(
        name = "venue",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true,
        description = "Run the whole venue from a seed, with simulated customers and faults, and check its promises.")
public final class SimulateVenue implements Callable<Integer> {
    private static final int WHOLE_DAYS = 30;
    private static final int SMALL_DAYS = 4;
    private static final double DENSE_PACE = 3;
    private static final int MAX_DAYS = 300;
    private static final int MAX_COUNT = 1_000_000;
    private static final double MIN_PACE = 0.01;
    private static final int MAX_PACE = 100;
    private static final int MAX_STORY_LINES = 200;
    private static final int MAX_JOBS = 256;
    /** A JVM takes up to 3 GiB. */
    private static final int MAX_DEFAULT_JOBS = 4;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Option(names = "--seed", paramLabel = "S", description = "The first seed (default: 1).")
    private long firstSeed = 1;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds (default: 1).")
    private Integer seeds;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "Start new seeds for this many minutes, instead of running --seeds.")
    private Integer minutes;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Stories at a time, each in its own JVM (default: 1; with --minutes, one for each core, up to 4).")
    private Integer jobs;

    @Option(names = Worker.OPTION, hidden = true)
    private boolean isWorker;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Days with steps in each story (default: 30; 4 with --small).")
    private Integer days;

    @Option(
            names = "--only",
            paramLabel = "PREFIX",
            split = ",",
            description =
                    "Take exactly the actions whose names start like this. NAME@ROUND is one step; a day has four rounds.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--without", paramLabel = "PREFIX", split = ",", description = "Omit these actions.")
    private List<String> without = new ArrayList<>();

    @Option(
            names = "--small",
            description = "Run only the core, grid, finance and what they need, which is much faster.")
    private boolean isSmall;

    @Option(names = "--no-faults", description = "Omit all faults.")
    private boolean omitsFaults;

    @Option(
            names = "--pace",
            paramLabel = "FACTOR",
            description = "Multiply the steps of a day (default: 1; 3 with --small alone).")
    private Double pace;

    @Option(
            names = "--china",
            arity = "1",
            paramLabel = "true|false",
            description = "Use the China preset (default: by the seed).")
    private Boolean isChina;

    @Option(
            names = "--maker",
            arity = "1",
            paramLabel = "true|false",
            description = "Run the house maker (default: by the seed).")
    private Boolean hasMaker;

    @Option(names = "--start", paramLabel = "DATE", description = "The first date (default: by the seed).")
    private LocalDate firstDate;

    @Option(names = "--contracts", paramLabel = "short|long", description = "As for calx init (default: by the seed).")
    private String contracts;

    @Option(names = "--trace", description = "Print each step, call and answer.")
    private boolean traces;

    @Option(
            names = "--steps",
            paramLabel = "N",
            split = ",",
            description = "Take only these steps of the seed's story, counted from 1; 0 for none.")
    private List<Integer> stepNumbers;

    @Option(
            names = "--shorten",
            paramLabel = "RUNS",
            description = "Max runs for shortening the first failing story (default: 20).")
    private int maxShorteningRuns = 20;

    @Option(
            names = "--strict",
            paramLabel = "CHECK",
            description = "Treat the known failures of this check as new ones.")
    private String strictCheck;

    private final AtomicLong nextSeed = new AtomicLong();
    private long startNs;

    /** Runs and ends the process with one of {@link ExitCode}. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SimulateVenue()).execute(arguments));
    }

    @Override
    public Integer call() {
        validate();
        // Faults make the parts log errors, which the checks read.
        List<Handler> consoles = List.of(Logger.getLogger("").getHandlers());
        consoles.forEach(Logger.getLogger("")::removeHandler);
        try {
            return run();
        } finally {
            consoles.forEach(Logger.getLogger("")::addHandler);
        }
    }

    private int run() {
        Report report = new Report(Areas.knownFailures().stream()
                .filter(known -> !known.check().equals(strictCheck))
                .toList());
        if (isWorker) {
            Worker.serve(seed -> play(seed, report));
            return ExitCode.OK;
        }
        nextSeed.set(firstSeed);
        startNs = System.nanoTime();
        int jvms = Objects.requireNonNullElse(
                jobs,
                minutes == null || traces ? 1 : Math.min(Runtime.getRuntime().availableProcessors(), MAX_DEFAULT_JOBS));
        if (jvms == 1) {
            playSeeds(seed -> play(seed, report), report);
        } else {
            Runnable job = () -> {
                try (Worker worker = new Worker(storyOptions())) {
                    playSeeds(worker::play, report);
                }
            };
            Stream.generate(() -> CompletableFuture.runAsync(job, Thread.ofPlatform()::start))
                    .limit(jvms)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        report.print(System.out);
        report.firstBrokenSeed()
                .filter(_ -> maxShorteningRuns > 0)
                .ifPresent(seed -> shorten(select(draw(seed)), report));
        return report.hasFailed() ? ExitCode.FAILED : ExitCode.OK;
    }

    private void playSeeds(LongFunction<Outcome> player, Report report) {
        for (long seed = nextSeed.getAndIncrement();
                minutes == null
                        ? seed - firstSeed < Objects.requireNonNullElse(seeds, 1)
                        : System.nanoTime() - startNs < TimeUnit.MINUTES.toNanos(minutes);
                seed = nextSeed.getAndIncrement()) {
            System.out.println("seed " + seed + " begins");
            report.add(player.apply(seed), System.out);
        }
    }

    /** Returns the first story that these options of the command describe. */
    static Story storyOf(String... options) {
        SimulateVenue command = CommandLine.populateCommand(new SimulateVenue(), options);
        return command.draw(command.firstSeed);
    }

    private Story draw(long seed) {
        return Story.draw(
                seed,
                Objects.requireNonNullElse(days, isSmall ? SMALL_DAYS : WHOLE_DAYS),
                new Setup.Choices(isChina, hasMaker, firstDate, contracts, isSmall),
                new Mix(
                        only,
                        without,
                        !omitsFaults,
                        Objects.requireNonNullElse(pace, isSmall && days == null ? DENSE_PACE : 1)));
    }

    private Story select(Story whole) {
        if (stepNumbers == null) {
            return whole;
        }
        stepNumbers.forEach(
                number -> requireRange("--steps", number, 0, whole.steps().size()));
        return whole.with(stepNumbers.stream()
                .filter(number -> number > 0)
                .distinct()
                .sorted()
                .map(number -> whole.steps().get(number - 1))
                .toList());
    }

    private Outcome play(long seed, Report report) {
        Story story = select(draw(seed));
        // A simulated part has a standard output of its own, so its lines wait for this thread.
        List<String> waiting = new ArrayList<>();
        Journal journal = new Journal(line -> {
            if (traces && waiting.add(line) && !Thread.currentThread().isVirtual()) {
                waiting.forEach(System.out::println);
                waiting.clear();
            }
        });
        String digest = StoryRun.play(story, journal, _ -> false);
        if (traces) {
            journal.rejections()
                    .forEach((text, count) -> System.out.println("  rejected " + count + " times: " + text));
        }
        return report.judge(story, journal, digest);
    }

    private void shorten(Story story, Report report) {
        System.out.println("Shortening seed " + story.seed() + " in at most " + maxShorteningRuns + " runs");
        Journal whole = new Journal(_ -> {});
        StoryRun.play(story, whole, _ -> !report.unknown(whole).isEmpty());
        Violation target = report.unknown(whole).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the seed does not repeat"));
        Function<Journal, Optional<Violation>> same = journal -> report.unknown(journal).stream()
                .filter(each -> each.check().equals(target.check()))
                .findFirst();
        List<Journal> failing = new ArrayList<>(List.of(whole));
        List<Step> steps = Shrinker.shrink(
                story.steps().stream()
                        .filter(step -> !step.time().isAfter(target.time()))
                        .toList(),
                maxShorteningRuns,
                fewer -> {
                    Journal journal = new Journal(_ -> {});
                    StoryRun.play(
                            story.with(fewer),
                            journal,
                            now -> same.apply(journal).isPresent()
                                    || now.isAfter(target.time().plus(Duration.ofHours(1))));
                    return same.apply(journal).isPresent() && failing.add(journal);
                });
        Violation found = same.apply(failing.getLast()).orElseThrow();
        List<String> lines = failing.getLast().linesBefore(found);
        if (lines.size() > MAX_STORY_LINES) {
            System.out.println("(" + (lines.size() - MAX_STORY_LINES) + " earlier lines are shown by --trace)");
        }
        lines.stream().skip(Math.max(0, lines.size() - MAX_STORY_LINES)).forEach(System.out::println);
        System.out.println(
                "broken after " + steps.size() + " of " + story.steps().size() + " steps: " + found);
        System.out.println("repeat: " + commandFor(story.with(steps)));
    }

    /** The given options that shape or judge a story. */
    private List<String> storyOptions() {
        return spec.commandLine().getParseResult().matchedOptionsSet().stream()
                .filter(option -> !option.longestName().matches("--(seeds?|minutes|jobs|steps|shorten|trace)"))
                .map(option -> option.longestName()
                        + (option.arity().max() == 0 ? "" : "=" + String.join(",", option.originalStringValues())))
                .toList();
    }

    private String commandFor(Story story) {
        List<Step> all = draw(story.seed()).steps();
        return "./calx simulate venue --trace --shorten 0 --seed " + story.seed()
                + storyOptions().stream().map(option -> " " + option).collect(Collectors.joining()) + " --steps "
                + (story.steps().isEmpty()
                        ? "0"
                        : story.steps().stream()
                                .map(step -> String.valueOf(all.indexOf(step) + 1))
                                .collect(Collectors.joining(",")));
    }

    private void validate() {
        requireRange("--days", days, 1, MAX_DAYS);
        requireRange("--seeds", seeds, 1, MAX_COUNT);
        requireRange("--minutes", minutes, 1, MAX_COUNT);
        requireRange("--jobs", jobs, 1, MAX_JOBS);
        require(jobs == null || !traces && stepNumbers == null, "--trace and --steps do not work with --jobs");
        requireRange("--shorten", maxShorteningRuns, 0, MAX_COUNT);
        requireRange("--pace", pace, MIN_PACE, MAX_PACE);
        require(
                Stream.of(seeds, minutes, stepNumbers).filter(Objects::nonNull).count() <= 1,
                "give only one of --seeds, --minutes and --steps");
        require(!isSmall || !Boolean.TRUE.equals(hasMaker), "a small venue has no house maker");
        require(contracts == null || contracts.matches("short|long"), "--contracts must be short or long");
        require(
                firstDate == null || firstDate.getYear() == Setup.EARLIEST_START.getYear(),
                "--start must be in " + Setup.EARLIEST_START.getYear() + ", so that the holidays are known");
        require(
                spec.parent() == null
                        || spec.parent()
                                .commandLine()
                                .getParseResult()
                                .matchedOptions()
                                .isEmpty(),
                "options must follow the word venue");
        Set<String> checks = new TreeSet<>(
                Areas.knownFailures().stream().map(KnownFailure::check).toList());
        require(
                strictCheck == null || checks.contains(strictCheck),
                checks.isEmpty()
                        ? "--strict needs a known failure, and there is none"
                        : "--strict must be one of " + checks);
        List<String> names =
                Areas.actions(Areas.create()).stream().map(Action::name).toList();
        Stream.concat(only.stream(), without.stream())
                .forEach(prefix -> require(
                        names.stream().anyMatch(name -> name.startsWith(prefix) || Mix.scripts(prefix, name)),
                        "no action starts with " + prefix + "; there are " + names));
    }

    private void requireRange(String option, Number value, Number min, Number max) {
        require(
                value == null || value.doubleValue() >= min.doubleValue() && value.doubleValue() <= max.doubleValue(),
                option + " must be from " + min + " to " + max + ", not " + value);
    }

    private void require(boolean holds, String message) {
        if (!holds) {
            throw new CommandLine.ParameterException(spec.commandLine(), message);
        }
    }
}
