package org.calx.bridge;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.calx.bridge.api.ChainShapes.TransferView;
import org.calx.bridge.api.Shapes.Health;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Nodes;
import org.calx.bridge.chain.Relayer;
import org.calx.grid.client.Rpc;

/** The bridge's work with one chain. It starts a {@link Round} at each poll on a thread of its own, so a slow chain delays no other. */
final class Link {
    private static final System.Logger LOG = System.getLogger("org.calx.bridge");

    final Settings settings;
    final Orders orders;

    private final Bridge bridge;
    private final Bridge.Wiring wiring;
    private final List<Node> nodes;
    private final Rpc venue;
    private final Relayer relayer;
    private CompletableFuture<Void> round;
    private long nextRoundNs;
    private volatile long advancedS;
    private volatile Round.Sight sight;
    private volatile List<String> failures = List.of();
    private volatile List<String> customerFailures = List.of();

    Link(Bridge bridge, Settings settings, Bridge.Wiring wiring) {
        this.bridge = bridge;
        this.settings = settings;
        this.wiring = wiring;
        nodes = wiring.nodes().apply(settings);
        venue = wiring.venue().apply(settings);
        orders = new Orders(settings, bridge.cash);
        relayer = new Relayer(settings.portal(), settings.relayer(), settings.maxGasPriceWei());
    }

    long chainId() {
        return settings.portal().chainId();
    }

    /** What the last complete round saw; empty before it. */
    Optional<Round.Sight> sight() {
        return Optional.ofNullable(sight);
    }

    /** What has failed in the last round. */
    List<String> failures() {
        return failures;
    }

    Waits waits(Book book) {
        return new Waits(this, book.on(chainId()), failures, relayer.reverts());
    }

    /** A transfer as its customer sees it, who must not learn the nodes' addresses. */
    TransferView view(Book book, Transfer t) {
        new Waits(this, book.on(chainId()), customerFailures, relayer.reverts())
                .reason(t)
                .ifPresent(reason -> t.note = withoutAddresses(reason, nodes));
        return t.view();
    }

    /** Replaces the longest name first, since one may begin with another. */
    static String withoutAddresses(String text, List<Node> nodes) {
        return nodes.stream()
                .map(Node::toString)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .reduce(text, (rest, name) -> rest.replace(name, "a node"));
    }

    Health health(Book book) {
        if (book.on(chainId()).halted().isPresent()) {
            return Health.HALTED;
        }
        if (isStalled()) {
            return Health.STALLED;
        }
        return sight().filter(_ -> AfterLoss.unchecked(book, bridge.chainIds()).isEmpty())
                .map(seen -> seen.paused() ? Health.PAUSED : Health.RUNNING)
                .orElse(Health.STARTING);
    }

    boolean isStalled() {
        return advancedS > 0 && bridge.nowS() - advancedS > settings.stallAfterS();
    }

    void onActive() {
        advancedS = bridge.nowS();
    }

    /** Starts a round if one is due. @return how many it has started */
    int doWork(long nowNs) {
        if (round != null) {
            if (!round.isDone() || nowNs - nextRoundNs < 0) {
                return 0;
            }
            round.join(); // A round fails only by a fault of the store or of this code, which must end the process.
        }
        nextRoundNs = nowNs + settings.poll().toNanos();
        Books books = bridge.books(chainId());
        round = CompletableFuture.runAsync(() -> work(books), wiring.worker());
        return 1;
    }

    private void work(Books books) {
        Round current = new Round(settings, new Nodes(nodes, settings.nodeQuorum()), books, orders);
        Optional<ChainException> failure = Optional.empty();
        try {
            current.read(sight).ifPresent(seen -> {
                if (sight == null
                        || seen.finalised().number() > sight.finalised().number()) {
                    advancedS = bridge.nowS();
                }
                sight = seen;
                if (books.get(book -> AfterLoss.check(book, seen, bridge.chainIds()))) {
                    current.order(venue, bridge.stocks);
                    current.relay(relayer, seen, bridge.nowS());
                }
            });
        } catch (ChainException e) {
            failure = Optional.of(e);
        } catch (RejectedExecutionException e) {
            return;
        }
        customerFailures = Stream.concat(
                        current.problems().stream(), failure.map(ChainException::customerMessage).stream())
                .toList();
        failure.map(ChainException::getMessage).ifPresent(current.problems()::add);
        // Messages hold block numbers, so they differ in each round of one outage.
        if (current.problems().size() > failures.size()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the bridge waits on chain " + chainId() + ": " + String.join("; ", current.problems()));
        }
        failures = List.copyOf(current.problems());
    }
}
