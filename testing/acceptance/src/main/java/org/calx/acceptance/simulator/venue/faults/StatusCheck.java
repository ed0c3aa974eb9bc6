package org.calx.acceptance.simulator.venue.faults;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.Parts;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Violation;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.Problem;
import org.calx.service.method.ApiJson;
import org.calx.service.supervisor.AdminClient;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;
import tools.jackson.databind.JsonNode;

/** {@code calx status} fails when something is wrong, and passes once all is repaired. No part fails without a fault. */
final class StatusCheck implements Check {
    /** Prices go on moving, so these parts may always await a decision on a margin change or a liquidation. */
    private static final Set<String> FOLLOWING_PRICES = Set.of("service-risk", "days-0");

    /** Covers a debtor's margin and other creditors too, who may come first. */
    private static final BigDecimal AMPLE = BigDecimal.valueOf(1_000_000);

    private final World world;
    private final Parts parts;
    private int seenExits;
    private int seenErrors;
    private int seenViolations;
    private boolean isDisturbed;

    StatusCheck(World world) {
        this.world = world;
        parts = world.venue().parts();
    }

    void checkStoppedParts() {
        List<String> stopped =
                parts.ofVenue().stream().filter(part -> !parts.isRunning(part)).toList();
        if (!stopped.isEmpty() && world.venue().status().exitCode() == 0) {
            world.violate(
                    Promise.STATUS_IS_TRUE, "status-hides-stop", "calx status passes while " + stopped + " is down");
        }
    }

    @Override
    public void onIncident(Incident incident) {
        checkParts();
    }

    @Override
    public void afterRepair(Incident incident) {
        checkParts();
    }

    @Override
    public void afterRound() {
        checkParts();
    }

    /** Blames a part only for what it did while no fault was open. */
    private void checkParts() {
        if (world.tally().judgesUnless("part-fails", isDisturbed)) {
            Stream.concat(
                            parts.exits().stream().skip(seenExits),
                            parts.errors().stream().skip(seenErrors))
                    .filter(line -> parts.ofVenue().stream().anyMatch(line::startsWith))
                    .forEach(line -> world.violate(Promise.STATUS_IS_TRUE, "part-fails", line, line.split("[ :]")[0]));
        }
        seenExits = parts.exits().size();
        seenErrors = parts.errors().size();
        isDisturbed = !world.incidents().isHealthy();
        if (!isDisturbed) {
            parts.ofVenue().forEach(parts::start);
        }
    }

    @Override
    public void daily() {
        checkParts();
        List<Violation> violations = world.journal().violations();
        violations.stream()
                .skip(seenViolations)
                .filter(each -> each.promise() == Promise.MONEY_IS_EXPLAINED
                        && each.check().endsWith("-differs"))
                .findFirst()
                .filter(_ -> world.venue().status().exitCode() == 0)
                .ifPresent(each -> world.violate(
                        Promise.STATUS_IS_TRUE,
                        "status-hides-difference",
                        "calx status passes although " + each.text()));
        seenViolations = violations.size();
    }

    @Override
    public void atEnd() {
        if (problemKinds().values().stream().anyMatch(kinds -> kinds.contains(Problem.Kind.STUCK_PAYMENT))) {
            world.note("a payment is stuck, so all customers pay in");
            for (Customer customer : world.customers()) {
                world.bank().deposit(customer, AMPLE);
                JournalFeed.SERVICES.forEach(service -> customer.allow(service, AMPLE));
            }
            Repairs.awaitRetries(world);
        }
        problems()
                .forEach(line -> world.violate(
                        Promise.WAY_OUT,
                        "does-not-settle",
                        "days after the last fault, calx status says: " + line,
                        line.split(":")[0]));
    }

    private List<String> problems() {
        SimulatedVenue.Result status = world.venue().status("--json");
        if (status.exitCode() == 0) {
            return List.of();
        }
        JsonNode problems = ApiJson.MAPPER.readTree(status.out()).get("problems");
        Stream<String> lines = problems.isEmpty()
                ? Stream.of(status.out())
                : problems.valueStream().map(JsonNode::asString);
        Map<String, Set<Problem.Kind>> kinds = problemKinds();
        List<String> deciding = FOLLOWING_PRICES.stream()
                .filter(part -> Set.of(Problem.Kind.DECISION_NEEDED).equals(kinds.get(part)))
                .toList();
        return lines.filter(line -> !deciding.contains(line.split(":")[0])).toList();
    }

    /** Returns the kinds of each part's open problems. */
    private Map<String, Set<Problem.Kind>> problemKinds() {
        Map<String, Set<Problem.Kind>> kinds = new TreeMap<>();
        for (VenueProcess process :
                VenueProcess.all(new VenueFolder(world.venue().folder()))) {
            world.venue()
                    .run(() -> AdminClient.status(process.admin()))
                    .ifPresent(status -> kinds.put(
                            process.name(),
                            status.path("openProblems")
                                    .valueStream()
                                    .map(problem -> Problem.Kind.valueOf(
                                            problem.get("kind").asString().toUpperCase(Locale.ROOT)))
                                    .collect(Collectors.toSet())));
        }
        return kinds;
    }
}
