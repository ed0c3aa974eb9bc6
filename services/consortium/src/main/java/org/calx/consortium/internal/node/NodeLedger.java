package org.calx.consortium.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.calx.consortium.Hash;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.Limits;
import org.calx.consortium.Outcome;
import org.calx.consortium.Rejection;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.internal.chain.Headers;
import org.calx.consortium.internal.chain.Receipt;
import org.calx.consortium.internal.rules.Machine;
import org.calx.supervision.audit.MerkleTree;
import tools.jackson.databind.JsonNode;

/** The ledger through a node's RPC. */
public final class NodeLedger extends RowLedger implements AutoCloseable {
    private static final Duration WAIT_FOR_BLOCK = Duration.ofSeconds(8);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Rpc rpc;

    /** @param uri such as {@code http://127.0.0.1:26657}; it connects at the first call */
    public NodeLedger(URI uri) {
        rpc = new Rpc(uri);
    }

    @Override
    public Outcome submit(SignedEntry entry) {
        try {
            Outcome outcome = outcome(entry.id());
            if (!(outcome instanceof Outcome.Unknown)) {
                return outcome;
            }
            Optional<Outcome> refusal = broadcast(entry);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            long deadlineNs = System.nanoTime() + WAIT_FOR_BLOCK.toNanos();
            while (outcome instanceof Outcome.Unknown && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                outcome = outcome(entry.id());
            }
            return outcome;
        } catch (IOException e) {
            return new Outcome.Unknown(e.getMessage());
        }
    }

    @Override
    public Progress progress() throws IOException {
        JsonNode sync = rpc.call("status", Map.of()).path("sync_info");
        Application.Pulse pulse = pulse();
        return new Progress(
                pulse.height(),
                Instant.ofEpochMilli(pulse.storedMs()),
                pulse.halted(),
                sync.path("catching_up").asBoolean(true));
    }

    /** The newest version of the rules that the running node has. Its build may be older than the caller's. */
    public int maxRulesVersion() throws IOException {
        return pulse().maxRulesVersion();
    }

    private Application.Pulse pulse() throws IOException {
        return LedgerJson.read(query("progress", ""), Application.Pulse.class);
    }

    @Override
    public Optional<String> receipt(Hash entryId) throws IOException {
        if (!(outcome(entryId) instanceof Outcome.Accepted(long height, int index))
                || progress().height() <= height) {
            return Optional.empty();
        }
        List<ByteString> results = new ArrayList<>();
        JsonNode all = at("block_results", height).path("txs_results");
        for (JsonNode result : all) {
            results.add(Headers.result(new Machine.Result(result.path("code").asInt(), base64(result.path("data")))));
        }
        String member = new String(base64(all.path(index).path("data")), UTF_8).split(" ")[1];
        List<Hash> path = MerkleTree.inclusion(new Headers.Tree(results), index, results.size()).stream()
                .map(Hash::wrap)
                .toList();
        String entry = at("block", height).at("/block/data/txs").path(index).asString();
        return Optional.of(
                LedgerJson.pretty(new Receipt(entry, member, index, results.size(), path, block(height + 1))));
    }

    /** A block's signed header, with the changes of validators before it. */
    public Receipt.SignedBlock block(long height) throws IOException {
        List<Receipt.Handover> handovers = new ArrayList<>();
        for (long change : council().validatorChanges()) {
            // The next block announces a change, and the one after it has the new validators.
            if (change + 2 <= height) {
                List<Hash> keys = new ArrayList<>();
                Map<String, String> page = Map.of("height", "" + (change + 2), "per_page", "" + Limits.MAX_MEMBERS);
                for (JsonNode validator : rpc.call("validators", page).path("validators")) {
                    keys.add(Hash.wrap(base64(validator.at("/pub_key/value"))));
                }
                handovers.add(new Receipt.Handover(at("commit", change + 1).path("signed_header"), keys));
            }
        }
        return new Receipt.SignedBlock(handovers, at("commit", height).path("signed_header"));
    }

    @Override
    public void close() {
        rpc.close();
    }

    @Override
    List<Optional<String>> values(List<String> keys) throws IOException {
        List<Optional<String>> values = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += Application.MAX_KEYS) {
            List<String> part = keys.subList(from, Math.min(keys.size(), from + Application.MAX_KEYS));
            query("values", String.join("\n", part))
                    .lines()
                    .forEach(line -> values.add(line.isEmpty() ? Optional.empty() : Optional.of(line)));
        }
        return values;
    }

    @Override
    List<String> keys(String after, String before) throws IOException {
        return query("keys", after + "\n" + before).lines().toList();
    }

    /** Empty if the entry waits for a block, or has had one. */
    private Optional<Outcome> broadcast(SignedEntry entry) throws IOException {
        int code;
        try {
            Map<String, String> params = Map.of("tx", Base64.getEncoder().encodeToString(entry.bytes()));
            code = rpc.call("broadcast_tx_sync", params).path("code").asInt();
        } catch (Rpc.Refused e) {
            if (e.getMessage().contains("already exists in cache")) {
                return Optional.empty();
            }
            throw e;
        }
        if (code == 0 || code == Rejection.DUPLICATE.code()) {
            return Optional.empty();
        } else if (code == Intake.BUSY) {
            return Optional.of(new Outcome.Unknown("too many of this member's entries wait for a block"));
        } else if (code == Rejection.NOT_A_MEMBER.code() && progress().catchingUp()) {
            return Optional.of(new Outcome.Unknown("the node is catching up"));
        }
        return Optional.of(new Outcome.Rejected(Rejection.values()[code - 1], Optional.empty()));
    }

    private String query(String path, String data) throws IOException {
        JsonNode response = rpc.call(
                        "abci_query",
                        Map.of("path", path, "data", HexFormat.of().formatHex(data.getBytes(UTF_8))))
                .path("response");
        if (response.path("code").asInt(-1) != 0) {
            throw new IOException(
                    "the node refused a query: " + response.path("log").asString(""));
        }
        return new String(base64(response.path("value")), UTF_8);
    }

    private JsonNode at(String method, long height) throws IOException {
        return rpc.call(method, Map.of("height", Long.toString(height)));
    }

    private static byte[] base64(JsonNode text) {
        return text.isString() ? Base64.getDecoder().decode(text.asString()) : new byte[0];
    }
}
