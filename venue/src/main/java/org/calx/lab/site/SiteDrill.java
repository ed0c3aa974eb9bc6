package org.calx.lab.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.ExitCode;
import org.calx.cluster.StoppedNode;
import org.calx.service.store.Store;
import org.calx.service.supervisor.AdminClient;
import org.calx.service.supervisor.FreePorts;
import org.calx.venue.Deployment;
import org.calx.venue.Sites;
import org.calx.venue.VenueProcess;
import org.calx.venue.backup.Restore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Trades at a simulated venue with a standby, takes the primary away, promotes the standby, and checks every acknowledged order. */
public final class SiteDrill implements AutoCloseable {
    private static final long SAMPLE_NS = Duration.ofMillis(100).toNanos();

    /**
     * What the drill does.
     *
     * @param nodes at each site
     * @param planned promote while the primary trades, instead of killing it
     * @param faults also take a snapshot and kill the leader, and kill the standby's process twice
     * @param standbyPrefix words before each of the standby's commands
     */
    public record Plan(
            int ordersPerSecond,
            Duration duration,
            int nodes,
            boolean planned,
            boolean faults,
            String primaryHost,
            String standbyHost,
            List<String> standbyPrefix) {}

    /**
     * What it has found.
     *
     * @param recoveryMs from the start of {@code calx site promote} until all processes were ready
     * @param lost acknowledged orders that the promoted site lacks
     * @param failures the checks that did not hold
     */
    public record Report(
            long ordersPerSecond,
            long medianLagMs,
            long maxLagMs,
            long recoveryMs,
            long event,
            String digest,
            int acknowledged,
            int lost,
            List<String> failures) {
        /** As text. */
        public List<String> lines() {
            List<String> lines = new ArrayList<>(List.of(
                    String.format(
                            Locale.ROOT,
                            "lag at %d orders a second: median %.2f s, max %.2f s",
                            ordersPerSecond,
                            medianLagMs / 1e3,
                            maxLagMs / 1e3),
                    String.format(Locale.ROOT, "recovery: %.1f s", recoveryMs / 1e3),
                    "fork: event " + event + ", digest " + digest,
                    "acknowledged orders: " + acknowledged + ", of which lost: " + lost));
            failures.forEach(failure -> lines.add("FAILED: " + failure));
            lines.add(failures.isEmpty() ? "All checks hold." : failures.size() + " checks have failed.");
            return lines;
        }
    }

    private final Plan plan;
    private final Consumer<String> notices;
    private final DrillSite east;
    private final DrillSite west;
    private final DrillTrader trader = new DrillTrader();
    private final List<String> failures = new ArrayList<>();
    private final List<Long> lagsMs = new ArrayList<>();

    /** @param folder an empty one, which gets the sites {@code east} and {@code west} */
    public SiteDrill(Path folder, String mainClass, Plan plan, Consumer<String> notices) {
        this.plan = plan;
        this.notices = notices;
        east = new DrillSite(folder.resolve("east"), mainClass, List.of());
        west = new DrillSite(folder.resolve("west"), mainClass, plan.standbyPrefix());
    }

    /** Runs it, and leaves both sites stopped. @throws IllegalStateException if a command fails */
    public Report run() throws IOException {
        openPrimary();
        notices.accept("creating the standby");
        String link = Sites.require(east.folder()).self().link().toString();
        west.succeed(
                "site",
                "init",
                "DIR",
                "--from",
                link,
                "--key",
                east.folder().key("site").toString());
        west.up();
        west.awaitFollowing(1);
        long rate = trade();
        Collections.sort(lagsMs);
        notices.accept(rate + " orders a second; the lag was at most " + lagsMs.getLast() + " ms");
        JsonNode promotion = promote();
        long event = promotion.get("event").longValue();
        String digest = promotion.get("digest").asString();
        CommandOutcome order = trader.orderAt(west.folder());
        check(order.accepted(), "the promoted site answers an order with " + order.reason());
        notices.accept("open after " + promotion.get("tookMs") + " ms; checking the old site and both logs");
        Set<Long> listed = listLost();
        awaitRecords(order.eventSequence());
        west.stop();
        int lost = compare(event, digest, listed);
        check(
                !plan.planned()
                        || lost == 0
                                && promotion.get("lossKnown").booleanValue()
                                && promotion.get("verified").booleanValue(),
                "a planned promotion must prove that nothing is lost: " + promotion);
        check(promotion.get("lacks").toString().contains("identity"), "the promoted site runs the pinned service");
        List<String> pinned = pinnedFiles();
        check(pinned.isEmpty(), "pinned files have left their site: " + pinned);
        return new Report(
                rate,
                lagsMs.get(lagsMs.size() / 2),
                lagsMs.getLast(),
                promotion.get("tookMs").longValue(),
                event,
                digest,
                trader.acknowledged().size(),
                lost,
                failures);
    }

    private void openPrimary() throws IOException {
        notices.accept("opening a simulated venue");
        east.succeed(
                "init",
                "DIR",
                "--with",
                "records,identity",
                "--processes",
                "separate",
                "--hours",
                "always",
                "--http",
                "0",
                "--start",
                "2026-08-05T09:00:00Z");
        int perSite = plan.nodes() * Deployment.PORTS_PER_NODE + 2;
        int port = FreePorts.find(2 * perSite);
        String sites = """
                nodes = %s
                services.index.enabled = false
                services.identity.sender = 71
                sites.east { link = "%s:%d", jurisdiction = EU }
                sites.west { link = "%s:%d", jurisdiction = US, nodes = %s }
                pinned { jurisdiction = EU, services = [identity] }
                """.formatted(
                        nodes(plan.primaryHost(), port + 2),
                        plan.primaryHost(),
                        port,
                        plan.standbyHost(),
                        port + perSite,
                        nodes(plan.standbyHost(), port + perSite + 2));
        Files.writeString(east.folder().config(), Files.readString(east.folder().config()) + sites);
        east.up();
        east.awaitOutput("listening");
        east.succeed("operate", "fixing", "--dir", "DIR", "--product", "H100", "--price", DrillTrader.PRICE);
        trader.prepare(east.folder());
    }

    private List<String> nodes(String host, int port) {
        return IntStream.range(0, plan.nodes())
                .mapToObj(node -> "\"" + host + ":" + (port + node * Deployment.PORTS_PER_NODE) + "\"")
                .toList();
    }

    /** @return the orders a second that were acknowledged */
    private long trade() {
        notices.accept("trading for " + plan.duration().toSeconds() + " s");
        trader.start(east.folder(), plan.ordersPerSecond());
        long startNs = System.nanoTime();
        if (plan.faults()) {
            west.kill("site");
            AdminClient.post(leader().admin(), "/snapshot");
            west.awaitFollowing(1);
            east.kill(leader().name());
            int before = trader.acknowledged().size();
            DrillSite.await("a new leader", () -> trader.acknowledged().size() > before + plan.ordersPerSecond());
            long event = AdminClient.status(leader().admin())
                    .orElseThrow()
                    .get("lastEventSequence")
                    .longValue();
            Sites sites = Sites.require(west.folder());
            DrillSite.await("the standby to follow the new leader", () -> west.linkStatus(sites)
                    .filter(status -> status.path("event").asLong(0) >= event)
                    .isPresent());
        }
        sampleLag();
        return trader.acknowledged().size() * 1_000L / TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    private void sampleLag() {
        Sites sites = Sites.require(west.folder());
        long endNs = System.nanoTime() + plan.duration().toNanos();
        while (System.nanoTime() - endNs < 0 || lagsMs.isEmpty()) {
            // A busy standby may miss one question's timeout, which is no reason to give up the drill.
            DrillSite.await("the standby to report its lag", () -> {
                Optional<JsonNode> lagMs = west.linkStatus(sites).map(status -> status.get("lagMs"));
                lagMs.map(JsonNode::longValue).ifPresent(lagsMs::add);
                return lagMs.isPresent();
            });
            LockSupport.parkNanos(SAMPLE_NS);
        }
    }

    private VenueProcess leader() {
        List<VenueProcess> found = new ArrayList<>();
        DrillSite.await(
                "a leader",
                () -> found.addAll(VenueProcess.all(east.folder()).stream()
                        .filter(process -> process.kind() == Deployment.Admin.NODE)
                        .filter(process -> AdminClient.status(process.admin())
                                .filter(status -> status.path("leads").asBoolean(false)
                                        && status.path("ready").asBoolean(false))
                                .isPresent())
                        .toList()));
        return found.getFirst();
    }

    private JsonNode promote() {
        if (!plan.planned()) {
            if (plan.faults()) {
                // Orders that are acknowledged while the standby restarts are certain to be lost.
                west.kill("site");
                int before = trader.acknowledged().size();
                DrillSite.await("more orders", () -> trader.acknowledged().size() > before);
            }
            notices.accept("killing the primary");
            east.kill();
            trader.stop();
        }
        notices.accept("promoting the standby");
        JsonNode promotion = JsonMapper.shared()
                .readTree(
                        plan.planned()
                                ? west.succeed("site", "promote", "DIR", "--json")
                                : west.succeed("site", "promote", "DIR", "--json", "--force"));
        trader.stop();
        check(promotion.get("open").booleanValue(), "the promoted venue has not opened");
        return promotion;
    }

    private Set<Long> listLost() {
        if (!plan.planned()) {
            east.up();
        }
        check(east.awaitEnd() == ExitCode.CONFLICT, "the old site is not fenced");
        Set<Long> listed = new HashSet<>();
        east.succeed("site", "lost", "DIR", "--json")
                .lines()
                .map(JsonMapper.shared()::readTree)
                .filter(lost -> lost.get("senderId").intValue() == DrillTrader.SENDER)
                .forEach(lost -> listed.add(lost.get("sequence").longValue()));
        return listed;
    }

    private void awaitRecords(long event) {
        String admin = VenueProcess.all(west.folder()).stream()
                .filter(process -> "service-records".equals(process.name()))
                .findFirst()
                .orElseThrow()
                .admin();
        DrillSite.await("the records to catch up", () -> AdminClient.status(admin)
                .filter(status -> status.path("cursor").asLong(0) >= event)
                .isPresent());
    }

    /** Reads the promoted site's own log and store. @return how many acknowledged orders it lacks */
    private int compare(long event, String digest, Set<Long> listed) {
        Set<Long> kept = new HashSet<>();
        long[] trades = {0};
        try (StoppedNode node = StoppedNode.open(west.folder().nodeData(0))) {
            check(
                    Restore.digestsAt(node, event).contains(digest),
                    "the promoted site's log does not replay to the digest");
            node.commandsAfter(0, command -> {
                if (command.header().senderId() == DrillTrader.SENDER) {
                    kept.add(command.header().sequence());
                }
                trades[0] += command.events().stream()
                        .filter(ExchangeEvent.Trade.class::isInstance)
                        .count();
            });
        }
        Set<Long> lost = new HashSet<>(trader.acknowledged());
        lost.removeAll(kept);
        check(listed.containsAll(lost), "an acknowledged order is neither at the promoted site nor listed as lost");
        check(Collections.disjoint(listed, kept), "an order is listed as lost, but the promoted site has it");
        try (Store records = Store.sqlite(west.folder().path().resolve("services/records.db"))) {
            // With tiers, trades are in runs of source 2, and then in segments.
            long stored = records.transact(transaction -> transaction.number("SELECT COUNT(*) FROM trades")
                    + transaction.number("SELECT SUM(row_count) FROM runs WHERE source = 2")
                    + transaction.number("SELECT SUM(trade_count) FROM segments"));
            check(
                    stored == trades[0] && stored > 0,
                    "the records have " + stored + " trades, and the log has " + trades[0]);
        }
        return lost.size();
    }

    /** A token with which identity calls another service belongs to that service, and opens no personal data. */
    private List<String> pinnedFiles() throws IOException {
        try (Stream<Path> files = Files.walk(west.folder().path())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains("identity") && !name.matches("identity\\.\\w+\\.token"))
                    .toList();
        }
    }

    private void check(boolean condition, String otherwise) {
        if (!condition) {
            failures.add(otherwise);
        }
    }

    @Override
    public void close() {
        try (east;
                west) {
            trader.close();
        }
    }
}
