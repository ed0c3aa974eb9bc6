package org.calx.app.consortium;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.calx.app.ExitCode;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.Member;
import org.calx.consortium.Motion;
import org.calx.consortium.Outcome;
import org.calx.consortium.Rejection;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.TreeHead;
import org.calx.consortium.internal.node.Engine;
import org.calx.consortium.internal.node.NodeFolder;
import org.calx.consortium.internal.node.NodeLedger;
import org.calx.report.Ports;
import org.calx.supervision.audit.Checkpoint;
import org.calx.supervision.audit.NoteKey;
import org.calx.supervision.audit.Sha256;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members run real validators through the command line. */
@Tag("long")
class ConsortiumLongTest {
    private static final List<String> FOUNDERS = List.of("north", "south", "bank", "watch");
    private static final String GPU = "GPU-8f3c0a1e-77b2-4d10-9c55-0123456789ab";
    private static final Hash OWNER = Hash.of("owner");
    private static final Hash LIEN = Hash.of("lien");
    private static final int MAX_ROUNDS = 100;

    @TempDir
    Path home;

    private final Map<String, Running> nodes = new HashMap<>();
    private final Map<String, NodeLedger> clients = new HashMap<>();
    private int nextPort = Ports.block(12);

    @AfterEach
    void stop() {
        nodes.values().forEach(Running::terminate);
        nodes.forEach((name, node) -> System.out.println(name + " " + node.exitCode() + " " + node.errors()));
        clients.values().forEach(NodeLedger::close);
    }

    @Test
    void membersKeepALedgerThroughFailuresAndVotes() throws Exception {
        Launcher.assumePackaged();
        assumeTrue(
                ForeignProgram.run(home, Map.of(), "sh", "-c", "command -v go").status() == 0, "the engine needs Go");
        Engine.installed(System.out::println);
        found();
        pledgeOnce();
        rewriteAndFork();
        loseValidators();
        changeMembers();
        signTwice();
        verifyOffline();
    }

    private void found() throws IOException {
        calx("init", at("north"), "--name=north", "--role=venue", "--address=" + address(), "--rpc=" + address());
        NodeFolder.init(home.resolve("south"), "south", Member.Role.VENUE, address(), address());
        NodeFolder.init(home.resolve("bank"), "bank", Member.Role.LENDER, address(), address());
        NodeFolder.init(home.resolve("watch"), "watch", Member.Role.REGULATOR, address(), address());
        List<String> found = new ArrayList<>(List.of("found", "--name=test", "--out=" + at("genesis.json")));
        FOUNDERS.forEach(name -> found.add(at(name + "/member.json")));
        calx(found.toArray(String[]::new));
        calx("join", at("north"), at("genesis.json"));
        for (String name : FOUNDERS) {
            folder(name).join(folder("north").genesis(), List.of());
            start(name);
        }
        FOUNDERS.forEach(this::awaitCaughtUp);
        assertThat(calx(ExitCode.UNAVAILABLE, "run", at("north"))).contains("another process runs");
        assertThat(calx(ExitCode.FAILED, "vote", "upgrade", at("north"))).contains("already has this version");
    }

    private void pledgeOnce() throws IOException {
        List<Hash> gpus = List.of(Hash.ofGpu(GPU));
        accept("north", new Entry.Register(OWNER, gpus));
        accept("north", new Entry.Pledge(LIEN, "bank", gpus));
        assertThat(decide("south", new Entry.Pledge(LIEN, "south", gpus)))
                .isEqualTo(new Outcome.Rejected(Rejection.PLEDGED, Optional.of(gpus.getFirst())));
        assertThat(calx("title", at("bank"), GPU.toUpperCase())).contains("title at north", "held by bank");
        calx("release", at("bank"), "north", LIEN.hex());
        assertThat(client("bank").liens("north", Optional.empty())).isEmpty();
    }

    private void rewriteAndFork() throws IOException {
        NoteKey log = NoteKey.generate("north.example", NoteKey.LOG);
        byte[] first = Sha256.leaf("first".getBytes(UTF_8));
        byte[] second = Sha256.leaf("second".getBytes(UTF_8));
        accept("north", new Entry.Checkpoint(TreeHead.of(Checkpoint.sign(log, 1, first)), 0, 0, List.of()));
        Checkpoint rewritten = Checkpoint.sign(log, 2, Sha256.node(second, second));
        assertThat(decide("north", new Entry.Checkpoint(TreeHead.of(rewritten), 0, 1, List.of(Hash.wrap(second)))))
                .isEqualTo(new Outcome.Rejected(Rejection.REWRITTEN_HISTORY, Optional.empty()));
        assertThat(calx("vote", "fork", at("north"), "north", "--to=" + TreeHead.of(rewritten)))
                .contains("1 of 3");
        Motion fork = client("north").council().votes().getFirst().motion();
        accept("bank", new Entry.Vote(fork));
        assertThat(calx("vote", "motion", at("watch"), fork.id().hex())).contains("It has passed.");
        accept("north", new Entry.Checkpoint(TreeHead.of(rewritten), 1, 2, List.of()));
        assertThat(calx("verify", at("south")))
                .contains("is valid", "north, bank, watch voted to fork the log of north");
    }

    private void loseValidators() throws IOException {
        nodes.remove("watch").kill();
        accept("north", fixing());
        nodes.remove("bank").kill();
        SignedEntry waiting = sign("north", fixing());
        assertThat(client("north").submit(waiting)).isInstanceOf(Outcome.Unknown.class);
        await("a halt", () -> client("north").progress().halted());
        assertThat(calx(ExitCode.FAILED, "status", at("north"))).contains("has halted");
        start("bank");
        start("watch");
        await("the waiting entry", () -> client("watch").outcome(waiting.id()) instanceof Outcome.Accepted);
        List.of("bank", "watch").forEach(this::awaitCaughtUp);
    }

    private void changeMembers() throws IOException {
        NodeFolder.init(home.resolve("east"), "east", Member.Role.VENUE, address(), address())
                .join(folder("north").genesis(), List.of());
        start("east");
        awaitCaughtUp("east");
        assertThat(decide("east", fixing())).isEqualTo(new Outcome.Rejected(Rejection.NOT_A_MEMBER, Optional.empty()));
        calx("vote", "admit", at("north"), at("east/member.json"));
        for (String voter : List.of("south", "bank")) {
            accept(voter, new Entry.Vote(new Motion.Admit(folder("east").card().member())));
        }
        assertThat(calx("vote", "remove", at("north"), "watch")).contains("1 of 4");
        for (String voter : List.of("south", "bank", "east")) {
            accept(voter, new Entry.Vote(new Motion.Remove("watch")));
        }
        nodes.remove("watch").close();
        accept("east", fixing());
    }

    /** A second node with south's validator key proposes other blocks than south, since it hears of other entries first. */
    private void signTwice() throws Exception {
        NodeFolder twin = NodeFolder.init(home.resolve("twin"), "twin", Member.Role.VENUE, address(), address());
        twin.join(folder("north").genesis(), List.of());
        String key = "/config/priv_validator_key.json";
        Files.copy(home.resolve("south" + key), home.resolve("twin" + key), StandardCopyOption.REPLACE_EXISTING);
        start("twin");
        awaitCaughtUp("twin");
        for (int round = 0;
                round < MAX_ROUNDS && client("north").council().evidence().isEmpty();
                round++) {
            List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
            for (String node : List.of("south", "twin", "south", "twin", "south", "twin")) {
                SignedEntry entry = sign("north", fixing());
                NodeLedger client = client(node);
                outcomes.add(CompletableFuture.supplyAsync(() -> client.submit(entry), Thread::startVirtualThread));
            }
            outcomes.forEach(CompletableFuture::join);
        }
        nodes.remove("twin").close();
        assertThat(calx("status", at("north"))).contains("south signed twice", "validator suspended", "is running");
        IntStream.range(0, 2)
                .forEach(_ -> await("a block", () -> decide("north", fixing()) instanceof Outcome.Accepted));
    }

    private void verifyOffline() throws Exception {
        List<SignedEntry> entries = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            entries.add(sign("east", fixing()));
        }
        NodeLedger east = client("east");
        entries.forEach(entry -> Thread.startVirtualThread(() -> east.submit(entry)));
        Hash id = entries.get(2).id();
        await("a receipt", () -> east.receipt(id).isPresent());
        String receipt;
        try (Running command = Launcher.start("consortium", "receipt", at("east"), id.hex())) {
            assertThat(command.exitCode(Duration.ofMinutes(2))).isZero();
            receipt = String.join("\n", command.output());
        }
        stop();
        nodes.clear();
        Files.writeString(home.resolve("receipt.json"), receipt);
        Files.writeString(home.resolve("forged.json"), receipt.replace("\"east\"", "\"north\""));
        assertThat(calx("verify", at("receipt.json"), "--genesis", at("genesis.json")))
                .contains("accepted this entry of east", "3 of 3 validators signed");
        assertThat(calx(ExitCode.FAILED, "verify", at("forged.json"), "--genesis", at("genesis.json")))
                .contains("not valid");
        for (String file : List.of("go.mod", "main.go")) {
            Files.copy(Launcher.root().resolve("services/consortium/verifiers/go/" + file), home.resolve(file));
        }
        ForeignProgram.Run build = ForeignProgram.run(home, Map.of(), "go", "build", "-mod=mod", "-o", "oracle", ".");
        assertThat(build.status()).as(build.output()).isZero();
        assertThat(ForeignProgram.run(home, Map.of(), at("oracle"), "genesis.json", "receipt.json")
                        .output())
                .startsWith("accepted from east");
        assertThat(ForeignProgram.run(home, Map.of(), at("oracle"), "genesis.json", "forged.json")
                        .output())
                .startsWith("not valid");
        if (Boolean.getBoolean("golden.regenerate")) {
            Path fixtures = Launcher.root().resolve("services/consortium/src/test/resources");
            Files.writeString(Files.createDirectories(fixtures).resolve("receipt.json"), receipt);
            Files.writeString(fixtures.resolve("genesis.json"), Files.readString(home.resolve("genesis.json")));
        }
    }

    private static Entry fixing() {
        return new Entry.Fixing(UUID.randomUUID().toString(), "2027-01-31", OWNER);
    }

    private SignedEntry sign(String member, Entry entry) throws IOException {
        return folder(member)
                .key()
                // The second of three has a step to each side in its receipt.
                .signAll(folder(member).genesis().chainId(), UUID.randomUUID().toString(), List.of(entry, entry, entry))
                .get(1);
    }

    private Outcome decide(String member, Entry entry) throws IOException {
        SignedEntry signed = sign(member, entry);
        await("an outcome", () -> !(client(member).submit(signed) instanceof Outcome.Unknown));
        return client(member).submit(signed);
    }

    /** Every running node has the entry afterwards, so that the next step may use any. */
    private void accept(String member, Entry entry) throws IOException {
        Outcome outcome = decide(member, entry);
        assertThat(outcome).isInstanceOf(Outcome.Accepted.class);
        long height = ((Outcome.Accepted) outcome).height();
        nodes.keySet().forEach(name -> await(name, () -> client(name).progress().height() >= height));
    }

    private void start(String name) {
        nodes.put(name, Launcher.start("consortium", "run", at(name)));
    }

    private void awaitCaughtUp(String name) {
        await(
                name + " has caught up",
                () -> client(name).progress().height() > 0
                        && !client(name).progress().catchingUp());
    }

    private static void await(String description, Callable<Boolean> condition) {
        Poll.slowlyUntil(description, () -> {
            try {
                return condition.call();
            } catch (Exception nodeIsDown) {
                return false;
            }
        });
    }

    private NodeLedger client(String name) throws IOException {
        if (!clients.containsKey(name)) {
            clients.put(name, new NodeLedger(folder(name).rpc()));
        }
        return clients.get(name);
    }

    private NodeFolder folder(String name) {
        return new NodeFolder(home.resolve(name));
    }

    private String at(String name) {
        return home.resolve(name).toString();
    }

    private String address() {
        return "127.0.0.1:" + nextPort++;
    }

    private static String calx(String... arguments) {
        return calx(ExitCode.OK, arguments);
    }

    private static String calx(int exitCode, String... arguments) {
        List<String> words = new ArrayList<>(List.of("consortium"));
        words.addAll(Arrays.asList(arguments));
        try (Running command = Launcher.start(words.toArray(String[]::new))) {
            int actual = command.exitCode(Duration.ofMinutes(2));
            String output = String.join("\n", command.output()) + "\n" + String.join("\n", command.errors());
            System.out.println(words + "\n" + output);
            assertThat(actual).as(output).isEqualTo(exitCode);
            return output;
        }
    }
}
