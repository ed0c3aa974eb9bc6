package org.calx.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.Member;
import org.calx.consortium.MemberKey;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.internal.chain.Card;
import org.calx.consortium.internal.chain.Genesis;
import org.calx.consortium.internal.node.Engine;
import org.calx.consortium.internal.node.Node;
import org.calx.consortium.internal.node.NodeFolder;
import org.calx.consortium.internal.node.Rpc;
import org.calx.service.supervisor.FreePorts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code bench consortium}. Each node verifies and stores every entry itself; the applications share this JVM. */
@Command(
        name = "consortium",
        mixinStandardHelpOptions = true,
        description = "Entries a second that validators on this machine record, beside CometBFT's kvstore example.")
final class ConsortiumBench implements Callable<Integer> {
    private static final int BATCH = 100;
    private static final int MAX_WAITING = 6_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Option(names = "--validators", description = "Validators (default: ${DEFAULT-VALUE}).")
    private int validators = 4;

    @Option(
            names = "--entries",
            description = "Measured entries, after a third as many to warm up (default: ${DEFAULT-VALUE}).")
    private int entries = 30_000;

    @Option(
            names = "--per-signature",
            description = "Entries that are signed together, as in a venue's backlog (default: ${DEFAULT-VALUE}).")
    private int perSignature = 128;

    @Option(names = "--engine", description = "A CometBFT 0.38 program (default: build one with Go, once).")
    private Path program;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Engine engine = program == null ? Engine.installed(System.err::println) : Engine.named(program);
        System.out.println(Conditions.now());
        Path home = Files.createTempDirectory("calx-consortium");
        try {
            List<NodeFolder> ledger = found(home.resolve("ledger"));
            List<byte[]> signed = registrations(ledger);
            double own = measure(ledger, signed, folder -> new Node(folder, engine, System.err::println));
            String padding = "x".repeat(signed.getFirst().length - "00000000=".length());
            List<byte[]> pairs = IntStream.range(0, signed.size())
                    .mapToObj(i -> "%08d=%s".formatted(i, padding).getBytes(US_ASCII))
                    .toList();
            double peer = measure(found(home.resolve("kvstore")), pairs, folder -> {
                Process process = engine.start(folder, "persistent_kvstore");
                Thread.ofVirtual().start(() -> process.inputReader().lines().forEach(System.err::println));
                return () -> process.destroyForcibly().waitFor();
            });
            System.out.println(new JsonLine()
                    .put("validators", validators)
                    .put("entries", entries)
                    .put("perSignature", perSignature)
                    .put("entryBytes", signed.getFirst().length)
                    .put("entriesPerSecond", own)
                    .put("kvstoreEntriesPerSecond", peer)
                    .put("ratio", own / peer));
        } finally {
            IoUtil.delete(home.toFile(), true);
        }
        return 0;
    }

    private interface Starter {
        AutoCloseable start(NodeFolder folder) throws IOException;
    }

    private List<NodeFolder> found(Path home) throws IOException {
        int port = FreePorts.find(2 * validators);
        List<NodeFolder> folders = new ArrayList<>();
        List<Card> cards = new ArrayList<>();
        for (int i = 0; i < validators; i++) {
            String name = "venue" + i;
            folders.add(NodeFolder.init(
                    home.resolve(name), name, Member.Role.VENUE, "127.0.0.1:" + port++, "127.0.0.1:" + port++));
            cards.add(folders.getLast().card());
        }
        Genesis genesis = Genesis.now("bench", cards);
        for (NodeFolder folder : folders) {
            folder.join(genesis, List.of());
        }
        return folders;
    }

    /** Each entry gives one more GPU a title. The members take turns by batch. */
    private List<byte[]> registrations(List<NodeFolder> folders) throws IOException {
        String chainId = folders.getFirst().genesis().chainId();
        List<MemberKey> keys = new ArrayList<>();
        for (NodeFolder folder : folders) {
            keys.add(folder.key());
        }
        AtomicInteger turn = new AtomicInteger();
        return IntStream.range(0, entries + entries / 3)
                .<Entry>mapToObj(i -> new Entry.Register(Hash.of("owner"), List.of(Hash.ofGpu("" + i))))
                .gather(Gatherers.windowFixed(perSignature))
                .flatMap(batch ->
                        keys.get(turn.getAndIncrement() % validators).signAll(chainId, "" + turn, batch).stream())
                .map(SignedEntry::bytes)
                .toList();
    }

    private double measure(List<NodeFolder> folders, List<byte[]> all, Starter starter)
            throws IOException, InterruptedException {
        List<AutoCloseable> nodes = new ArrayList<>();
        List<Rpc> clients = new ArrayList<>();
        try {
            for (NodeFolder folder : folders) {
                nodes.add(starter.start(folder));
                clients.add(new Rpc(folder.rpc()));
            }
            Load load = new Load(clients);
            load.awaitConsensus();
            load.record(all.subList(entries, all.size()));
            long startNs = System.nanoTime();
            load.record(all.subList(0, entries));
            double perSecond = entries * 1e9 / (System.nanoTime() - startNs);
            load.requireAccepted();
            return perSecond;
        } finally {
            CloseHelper.closeAll(clients);
            CloseHelper.closeAll(nodes);
        }
    }

    /** Sends entries to the nodes in turn, and counts those in the first node's committed blocks. */
    private static final class Load {
        private final List<Rpc> clients;
        private final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        private long height;
        private long sent;
        private long recorded;

        Load(List<Rpc> clients) {
            this.clients = clients;
        }

        void awaitConsensus() throws IOException, InterruptedException {
            for (Rpc client : clients) {
                while (!isValidating(client)) {
                    pause();
                }
            }
        }

        void record(List<byte[]> entries) throws IOException, InterruptedException {
            for (int from = 0; from < entries.size(); from += BATCH) {
                awaitRecorded(sent - MAX_WAITING);
                List<Map<String, Object>> batch = entries.subList(from, Math.min(entries.size(), from + BATCH)).stream()
                        .map(entry -> Rpc.request(
                                "broadcast_tx_async",
                                Map.of("tx", Base64.getEncoder().encodeToString(entry))))
                        .toList();
                // A node refuses entries while it is slow to check its mempool again.
                while (!batch.isEmpty()) {
                    JsonNode replies =
                            clients.get(from / BATCH % clients.size()).post(batch);
                    List<Map<String, Object>> all = batch;
                    batch = IntStream.range(0, all.size())
                            .filter(i -> (replies.isArray() ? replies.get(i) : replies).has("error"))
                            .mapToObj(all::get)
                            .toList();
                    sent += all.size() - batch.size();
                    if (!batch.isEmpty()) {
                        pause();
                    }
                }
            }
            awaitRecorded(sent);
        }

        void requireAccepted() throws IOException {
            for (long block = 1; block <= height; block++) {
                JsonNode results = clients.getFirst().call("block_results", Map.of("height", "" + block));
                if (results.path("txs_results")
                        .valueStream()
                        .anyMatch(result -> result.path("code").asInt() != 0)) {
                    throw new IOException("block " + block + " rejected an entry");
                }
            }
        }

        private void awaitRecorded(long count) throws IOException, InterruptedException {
            while (recorded < count) {
                pause();
                JsonNode info = clients.getFirst().call("abci_info", Map.of());
                while (height < info.at("/response/last_block_height").asLong(0)) {
                    String next = Long.toString(++height);
                    recorded += clients.getFirst()
                            .call("blockchain", Map.of("minHeight", next, "maxHeight", next))
                            .at("/block_metas/0/num_txs")
                            .asLong();
                }
            }
        }

        private static boolean isValidating(Rpc client) {
            try {
                JsonNode sync = client.call("status", Map.of()).path("sync_info");
                return !sync.path("catching_up").asBoolean()
                        && sync.path("latest_block_height").asLong() > 0;
            } catch (IOException starting) {
                return false;
            }
        }

        private void pause() throws IOException, InterruptedException {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("the validators recorded only " + recorded + " of " + sent + " entries");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
