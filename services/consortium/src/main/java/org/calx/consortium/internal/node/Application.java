package org.calx.consortium.internal.node;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.consortium.Hash;
import org.calx.consortium.Ledger;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.internal.chain.Genesis;
import org.calx.consortium.internal.chain.Headers;
import org.calx.consortium.internal.chain.Proto;
import org.calx.consortium.internal.rules.Machine;
import org.calx.consortium.internal.rules.Rows;

/** The ABCI 2.0 application. Field numbers are those of CometBFT 0.38's {@code tendermint/abci/types.proto}. */
final class Application {
    /** An idle ledger makes an empty block this often. */
    static final Duration HEARTBEAT = Duration.ofMinutes(5);
    /** The keys in one query. */
    static final int MAX_KEYS = 4_096;

    private static final Duration MAX_WAIT = Duration.ofSeconds(15);
    private static final Duration MAX_BLOCK_AGE = HEARTBEAT.plusMinutes(1);

    // The requests. Each response's number is one more.
    private static final int ECHO = 1;
    static final int FLUSH = 2;
    private static final int INFO = 3;
    private static final int INIT_CHAIN = 5;
    private static final int QUERY = 6;
    private static final int CHECK_TX = 8;
    private static final int COMMIT = 11;
    private static final int PREPARE_PROPOSAL = 16;
    private static final int PROCESS_PROPOSAL = 17;
    private static final int FINALIZE_BLOCK = 20;

    private static final int ACCEPT = 1;
    private static final int REJECT = 2;

    /** The answer to the query {@code progress}. */
    record Pulse(long height, long storedMs, boolean halted, int maxRulesVersion) {}

    /** The members have adopted rules that this build lacks. The state is intact, and a newer build goes on from it. */
    static final class UnknownRulesException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnknownRulesException(int version) {
            super("the members have adopted version " + version + " of the rules, and this build has none after "
                    + Machine.MAX_RULES_VERSION + "; install a newer Calx and run the node again");
        }
    }

    private final Genesis genesis;
    private final Rows rows;
    private final Machine machine;
    private final Intake intake;
    private Machine.Block executed;
    private List<ByteString> executedEntries = List.of();

    Application(Genesis genesis, Rows rows) {
        this.genesis = genesis;
        this.rows = rows;
        this.machine = new Machine(rows);
        this.intake = new Intake(machine);
        requireKnownRules();
    }

    /** Forgets the mempool of an engine that has ended. */
    void onEngineExit() {
        intake.reset(List.of());
    }

    /** Answers a request. The engine's connections call it at the same time, and only one of them changes the state. */
    Proto answer(int type, Proto.Read request) {
        Proto response =
                switch (type) {
                    case ECHO -> new Proto().bytes(1, request.bytes(1).toByteArray());
                    case INFO -> info(machine.tip());
                    case INIT_CHAIN -> initChain();
                    case QUERY ->
                        query(request.bytes(2).toStringUtf8(), request.bytes(1).toStringUtf8());
                    case CHECK_TX -> new Proto().number(1, intake.check(request.bytes(1), request.number(2) != 0));
                    case PREPARE_PROPOSAL -> prepareProposal(request.all(2));
                    case PROCESS_PROPOSAL ->
                        new Proto().number(1, request.all(1).stream().allMatch(admissibleOnce()) ? ACCEPT : REJECT);
                    case FINALIZE_BLOCK -> finalizeBlock(request);
                    case COMMIT -> commit();
                    // A flush has no content, and the ledger uses neither snapshots nor vote extensions.
                    default -> new Proto();
                };
        return new Proto().message(type + 1, response);
    }

    /** The engine reads the version only while its own state is before block 1, which may be behind this one. */
    private static Proto info(Machine.Tip tip) {
        return new Proto()
                .text(1, "calx-consortium")
                .number(3, Machine.FIRST_RULES_VERSION)
                .number(4, tip.height())
                .bytes(5, tip.height() == 0 ? new byte[0] : tip.appHash().bytes());
    }

    private synchronized Proto initChain() {
        machine.found(genesis.chainId(), genesis.members(), System.currentTimeMillis());
        return new Proto().bytes(3, machine.tip().appHash().bytes());
    }

    private Proto query(String path, String data) {
        List<String> keys = data.lines().limit(MAX_KEYS + 1).toList();
        if ("progress".equals(path)) {
            Machine.Tip tip = machine.tip();
            boolean halted = intake.waitingNs() > MAX_WAIT.toNanos()
                    || System.currentTimeMillis() - tip.storedMs() > MAX_BLOCK_AGE.toMillis();
            return new Proto()
                    .text(
                            7,
                            LedgerJson.write(
                                    new Pulse(tip.height(), tip.storedMs(), halted, Machine.MAX_RULES_VERSION)));
        } else if ("keys".equals(path) && keys.size() == 2) {
            return lines(rows.keys(keys.getFirst(), keys.getLast(), Ledger.LIENS_PER_PAGE).stream());
        } else if ("values".equals(path) && keys.size() <= MAX_KEYS) {
            // The store's own lock keeps a commit from falling between two keys.
            synchronized (rows) {
                return lines(keys.stream().map(key -> rows.get(key).orElse("")));
            }
        }
        return new Proto().number(1, 1).text(3, "the queries are progress, keys and values");
    }

    private static Proto lines(Stream<String> lines) {
        return new Proto().text(7, lines.map(line -> line + "\n").collect(Collectors.joining()));
    }

    /** The engine offers no more than fits into a block. */
    private Proto prepareProposal(List<ByteString> offered) {
        return new Proto().all(1, offered.stream().filter(admissibleOnce()).toList());
    }

    /** A proposer cannot put anything but members' new entries into a block, since honest validators do not vote for it. */
    private Predicate<ByteString> admissibleOnce() {
        Set<Hash> seen = new HashSet<>();
        return bytes ->
                intake.admissible(bytes).filter(entry -> seen.add(entry.id())).isPresent();
    }

    private synchronized Proto finalizeBlock(Proto.Read request) {
        List<Machine.Offence> offences = request.all(3).stream()
                .map(Proto::read)
                .map(offence -> new Machine.Offence(offence.message(2).bytes(1).toByteArray(), offence.number(3)))
                .toList();
        executedEntries = request.all(1);
        executed = machine.execute(
                request.number(5),
                request.message(6).number(1),
                executedEntries.stream().map(intake::authentic).toList(),
                offences);
        List<ByteString> updates = new ArrayList<>();
        executed.seated().forEach(key -> updates.add(Headers.validator(key, Genesis.POWER)));
        executed.unseated().forEach(key -> updates.add(Headers.validator(key, 0)));
        Proto response = new Proto()
                .all(2, executed.results().stream().map(Headers::result).toList())
                .all(3, updates)
                .bytes(5, executed.appHash().bytes());
        int rulesVersion = executed.council().rulesVersion();
        // This consensus parameter puts the version into each later header.
        return rulesVersion == machine.council().rulesVersion()
                ? response
                : response.message(4, new Proto().message(4, new Proto().number(1, rulesVersion)));
    }

    /** It lets the engine prune nothing: receipts and new members need the old blocks. */
    private synchronized Proto commit() {
        machine.commit(executed, System.currentTimeMillis());
        intake.reset(executedEntries);
        requireKnownRules();
        return new Proto();
    }

    private void requireKnownRules() {
        if (machine.council().rulesVersion() > Machine.MAX_RULES_VERSION) {
            throw new UnknownRulesException(machine.council().rulesVersion());
        }
    }
}
