package org.calx.consortium.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.api.internal.file.StrictFiles;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.Limits;
import org.calx.consortium.Member;
import org.calx.consortium.MemberKey;
import org.calx.consortium.internal.chain.Card;
import org.calx.consortium.internal.chain.Genesis;
import org.calx.consortium.internal.chain.Headers;
import org.calx.consortium.internal.rules.Machine;
import org.calx.support.AtomicFile;
import org.calx.table.TextFile;

/** The folder of one member's node, which is also the engine's home. Its private keys are made here and never leave. */
public record NodeFolder(Path path) {
    private static final long MAX_FILE_BYTES = 16 << 20;

    private static final String CONFIG = """
            # Written at each start from node.json. Changes here are lost.
            proxy_app = "%s"
            moniker = "%s"
            log_level = "*:error,p2p:none,pex:none,rpc-server:none"

            [rpc]
            laddr = "tcp://%s"
            max_request_batch_size = 100

            [p2p]
            laddr = "tcp://%s"
            external_address = "%s"
            persistent_peers = "%s"
            unconditional_peer_ids = "%s"
            persistent_peers_max_dial_period = "30s"
            addr_book_strict = false
            allow_duplicate_ip = true
            flush_throttle_timeout = "20ms"
            max_packet_msg_payload_size = 10240

            [mempool]
            size = 100000
            cache_size = 100000
            max_txs_bytes = %s
            max_tx_bytes = %s
            recheck_timeout = "10s"

            [consensus]
            timeout_commit = "500ms"
            create_empty_blocks_interval = "%ss"

            [tx_index]
            indexer = "null"
            """;

    /**
     * The node's {@code node.json}.
     *
     * @param listen the host and port at which it accepts other nodes
     * @param rpc the host and port at which it accepts its member's clients
     * @param peers members to dial besides the founders
     */
    public record Settings(String listen, String rpc, List<Card> peers) {
        /** @throws IllegalArgumentException if an address is malformed */
        public Settings {
            Card.requireAddress(listen);
            Card.requireAddress(rpc);
        }
    }

    /**
     * Creates a node's keys in a new or empty folder.
     *
     * @param address where other members reach it
     * @throws IllegalArgumentException if a value is malformed or the folder has files
     */
    public static NodeFolder init(Path path, String name, Member.Role role, String address, String rpc)
            throws IOException {
        MemberKey entryKey = MemberKey.generate();
        MemberKey validatorKey = MemberKey.generate();
        MemberKey nodeKey = MemberKey.generate();
        Card card = new Card(
                new Member(name, role, entryKey.publicKey(), validatorKey.publicKey()),
                address(nodeKey) + "@" + address);
        boolean isLocal = address.matches("(localhost|127\\.[\\d.]+|\\[::1]):\\d+");
        Settings settings = new Settings(isLocal ? address : "0.0.0.0:" + Card.port(address), rpc, List.of());
        Headers.require(Card.port(address) != Card.port(rpc), "the address and the RPC need different ports");
        Headers.require(StrictFiles.list(Files.createDirectories(path)).isEmpty(), path + " is not empty");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        NodeFolder folder = new NodeFolder(path);
        folder.write("member.key", entryKey.secret() + "\n");
        folder.write("config/node_key.json", engineKey(nodeKey));
        folder.write("config/priv_validator_key.json", engineKey(validatorKey));
        folder.write("data/priv_validator_state.json", "{\"height\": \"0\", \"round\": 0, \"step\": 0}\n");
        folder.write("node.json", LedgerJson.pretty(settings));
        AtomicFile.write(path.resolve("member.json"), LedgerJson.pretty(card), AtomicFile.Sync.FULL);
        return folder;
    }

    /**
     * Reads a user's file.
     *
     * @param kind what it should be, such as {@code a receipt}
     * @throws IllegalArgumentException naming the file and the cause, if it is something else
     */
    public static <T> T read(Path file, String kind, Function<String, T> parser) throws IOException {
        Headers.require(Files.size(file) <= MAX_FILE_BYTES, file + " is too large to be " + kind);
        String text = TextFile.read(file);
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + " is not " + kind + ": " + e.getMessage(), e);
        }
    }

    /** Reads a {@code member.json}. */
    public static Card readCard(Path file) throws IOException {
        return read(file, "a member.json", json -> LedgerJson.read(json, Card.class));
    }

    /** Reads a genesis file. */
    public static Genesis readGenesis(Path file) throws IOException {
        return read(file, "a genesis file", Genesis::parse);
    }

    /**
     * Binds the node to a ledger, and adds peers. It may be repeated for the same ledger.
     *
     * @throws IllegalArgumentException if the node has joined another ledger, a founder has its key but another name, or a peer has
     *     another member's node id
     */
    public void join(Genesis genesis, List<Card> peers) throws IOException {
        Member own = card().member();
        if (Files.exists(genesisFile())) {
            Headers.require(
                    genesis().equals(genesis), path + " has joined " + genesis().chainId());
        }
        Headers.require(
                genesis.members().stream()
                        .noneMatch(founder -> founder.entryKey().equals(own.entryKey()) && !founder.equals(own)),
                "the genesis file has this member's key with another name, role or validator");
        Settings settings = settings();
        Card.requireOwnNodeIds(Stream.of(genesis.founders(), settings.peers(), peers)
                .flatMap(List::stream)
                .toList());
        write(
                "node.json",
                LedgerJson.pretty(new Settings(settings.listen(), settings.rpc(), latest(settings.peers(), peers))));
        write("config/genesis.json", genesis.file());
    }

    /** What this member gives the others. */
    public Card card() throws IOException {
        return readCard(path.resolve("member.json"));
    }

    /** The key that signs this member's entries. */
    public MemberKey key() throws IOException {
        return MemberKey.read(path.resolve("member.key"));
    }

    /** @throws IllegalArgumentException if the node has not joined a ledger */
    public Genesis genesis() throws IOException {
        card();
        Headers.require(Files.exists(genesisFile()), path + " has not joined a ledger; see calx consortium join");
        return readGenesis(genesisFile());
    }

    /** Where a client on this host reaches the node. */
    public URI rpc() throws IOException {
        return URI.create("http://" + settings().rpc().replaceFirst("^0\\.0\\.0\\.0:", "127.0.0.1:"));
    }

    /** Writes the engine's configuration. */
    void configure(String application) throws IOException {
        Card own = card();
        Settings settings = settings();
        List<Card> peers = latest(genesis().founders(), settings.peers()).stream()
                .filter(peer -> !peer.nodeId().equals(own.nodeId()))
                .toList();
        write(
                "config/config.toml",
                CONFIG.formatted(
                        application,
                        own.member().name(),
                        settings.rpc(),
                        settings.listen(),
                        own.address(),
                        peers.stream().map(Card::peer).collect(Collectors.joining(",")),
                        peers.stream().map(Card::nodeId).collect(Collectors.joining(",")),
                        Intake.MEMPOOL_BYTES,
                        Limits.MAX_ENTRY_BYTES,
                        Application.HEARTBEAT.toSeconds()));
    }

    private Settings settings() throws IOException {
        return read(path.resolve("node.json"), "a node's settings", json -> LedgerJson.read(json, Settings.class));
    }

    private Path genesisFile() {
        return path.resolve("config/genesis.json");
    }

    private void write(String name, String text) throws IOException {
        AtomicFile.writePrivate(path.resolve(name), text.getBytes(UTF_8), AtomicFile.Sync.FULL);
    }

    /** A newer card of a node replaces the older, as when the node has moved. */
    private static List<Card> latest(List<Card> older, List<Card> newer) {
        Map<String, Card> byId = new LinkedHashMap<>();
        Stream.concat(older.stream(), newer.stream()).forEach(card -> byId.put(card.nodeId(), card));
        return List.copyOf(byId.values());
    }

    private static String address(MemberKey key) {
        return HexFormat.of().formatHex(Machine.address(key.publicKey()));
    }

    /** The engine derives the public key and the address. */
    private static String engineKey(MemberKey key) {
        byte[] pair = HexFormat.of().parseHex(key.secret() + key.publicKey());
        return "{\"priv_key\": {\"type\": \"tendermint/PrivKeyEd25519\", \"value\": \""
                + Base64.getEncoder().encodeToString(pair) + "\"}}\n";
    }
}
