package org.calx.app.internal.threshold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.api.client.SigningKey;
import org.calx.api.internal.hash.Hashes;
import org.calx.app.internal.threshold.Coordinator.Reply;
import org.calx.app.internal.threshold.Coordinator.Request;
import org.calx.model.PublicKey;
import org.calx.support.keys.threshold.Holder;
import org.calx.support.keys.threshold.Participation;
import org.calx.support.keys.threshold.Roster;
import org.calx.support.keys.threshold.Texts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Holders with the real {@code calx-frost}, which needs Rust. Comments name the reports of other projects that a case follows. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SharedKeyTest {
    private static final byte[] COMMAND = CommandWordsTest.WITHDRAWAL;
    private static String program;

    private final ExecutorService people = Executors.newCachedThreadPool();
    private final List<Participation> recorded = new ArrayList<>();

    @TempDir
    private Path folder;

    private Mailbox mailbox;
    private ShareFolder ada;
    private ShareFolder bob;
    private ShareFolder cy;
    private Roster roster;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void build() {
        program = FrostBuild.program().toString();
    }

    @BeforeEach
    void createCards() throws IOException {
        mailbox = new Mailbox(Files.createDirectory(folder.resolve("mailbox")), Duration.ofMinutes(1));
        ada = person("ada");
        bob = person("bob");
        cy = person("cy");
    }

    @AfterEach
    void stop() {
        people.shutdownNow();
        people.close();
    }

    /** monero 4347 and bitpay/wallet 3397: only some pairs could sign. */
    @Test
    void everyPairSignsAndOnlyTheTrueSignersCanBeProven() throws Exception {
        generate();
        assertSigns(ada, bob);
        assertSigns(bob, cy);
        assertSigns(ada, cy);

        // symbol/desktop-wallet 445: one signer was listed several times.
        Participation.Subject subject = recorded.getLast().subject();
        String approval = recorded.getLast().approvals().get("ada");
        assertThat(new Participation(roster, subject, Map.of("ada", approval, "bob", approval)).verifies())
                .isFalse();
        assertThat(new Participation(roster, subject, Map.of("ada", approval)).verifies())
                .isFalse();
        Roster lowered =
                new Roster(roster.publicKey(), 1, 1, roster.holders(), roster.publicPackage(), roster.certificate());
        assertThat(new Participation(lowered, subject, Map.of("ada", ada.sign(subject.statement(lowered)))).verifies())
                .isFalse();
    }

    /** stacks-core 3924: a second attempt at generation failed. */
    @Test
    void differentTermsAreRejectedAndTheirFilesDoNotHinderTheNextAttempt() throws Exception {
        for (Future<Roster> attempt :
                List.of(create(2, ada, bob, cy), create(2, bob, ada, cy), create(3, cy, ada, bob))) {
            assertThatThrownBy(attempt::get).hasMessageContaining("other cards or options");
        }
        assertThatThrownBy(create(2, ada, bob, bob)::get).hasMessageContaining("same name or key");
        // ZcashFoundation/frost 453.
        assertThatThrownBy(create(1, ada, bob)::get).hasMessageContaining("--threshold");
        generate();
        assertThatThrownBy(create(2, ada, bob, cy)::get).hasMessageContaining("exists already");
    }

    /** ObolNetwork/charon 4616: a participant's restart made the others hang. */
    @Test
    void aHolderMayStartAgainBeforeTheLastOneArrives() throws Exception {
        Future<Roster> first = create(2, ada, bob, cy);
        Ceremony.Hello hello = awaitAdasHello("ada");
        Map<String, String> seen = Map.of("ada", hello.challenges().get("ada"), "bob", "stopped", "cy", "");
        mailbox.post(bob, "hello", "", new Ceremony.Hello(hello.terms(), seen));
        awaitAdasHello("bob");
        Future<Roster> last = create(2, cy, ada, bob);
        awaitAdasHello("cy");
        assertThat(create(2, bob, ada, cy).get()).isEqualTo(first.get()).isEqualTo(last.get());
    }

    /** ZcashFoundation/frost-tools 487: two participants could not generate a key. */
    @Test
    void oneOfTwoHoldersStopsAtTheQuestionAndComesBack() throws Exception {
        for (Future<Roster> part : List.of(create(2, ada, bob), create(2, bob, ada))) {
            roster = part.get();
        }
        Future<Integer> staying = sign(ada, true);
        Future<Integer> returning = people.submit(() -> {
            assertThatThrownBy(() -> Signer.run(program, bob, _ -> {
                        throw new CancellationException();
                    }))
                    .isInstanceOf(CancellationException.class);
            return Signer.run(program, bob, _ -> true);
        });
        try (Coordinator coordinator = coordinator(mailbox)) {
            assertThatThrownBy(() -> coordinator.apply(COMMAND)).hasMessageContainingAll("bob", "interrupted");
            mailbox.await(() -> reply(ada, awaitRequest(1)), () -> "no reply");
        }
        staying.get();
        sign(ada, true);
        try (Coordinator coordinator = coordinator(mailbox)) {
            coordinator.apply(COMMAND);
        }
        assertThat(returning.get()).isEqualTo(1);
    }

    /** privkeyio/keep 674: participants were not authenticated. */
    @Test
    void aMessageUnderAnotherHoldersNameIsRejected() {
        mailbox.post(new ShareFolder(cy.path(), bob.holder(), cy.identity(), mailbox), "hello", "", Map.of());
        assertThatThrownBy(create(2, ada, bob)::get).hasMessageContaining("is not from bob");
    }

    @Test
    void noSecretIsDealtIfTheHoldersSawDifferentCommitments() {
        Future<Roster> attempt = create(2, ada, bob);
        Ceremony.Hello hello =
                mailbox.await(() -> mailbox.receive(ada.holder(), "hello", "", Ceremony.Hello.class), () -> "no hello");
        Map<String, String> challenges = new TreeMap<>(hello.challenges());
        challenges.put("bob", "1");
        mailbox.post(bob, "hello", "", new Ceremony.Hello(hello.terms(), challenges));
        String session = Hashes.sha256Hex(Texts.statement("session", hello.terms(), challenges));
        mailbox.post(bob, "polynomial", session, Map.of());
        mailbox.post(bob, "echo", session, "another view");
        assertThatThrownBy(attempt::get).hasMessageContaining("different commitments");
        assertThat(mailbox.folder()).isDirectoryNotContaining("glob:**.deal.*");
    }

    /** monero 9843: a failed attempt spoilt the next. */
    @Test
    void tooFewHoldersOrADeclineSignNothingAndTheNextAttemptWorks() throws Exception {
        generate();
        Future<Integer> willing = sign(ada, true);
        Future<Integer> unwilling = sign(bob, false);
        try (Coordinator coordinator = coordinator(mailbox)) {
            assertThatThrownBy(() -> coordinator.apply(COMMAND)).hasMessageContainingAll("bob", "declined");
            mailbox.await(() -> reply(ada, awaitRequest(1)), () -> "no reply");
        }
        willing.get();
        assertThatThrownBy(unwilling::get).hasMessageContaining("declined");
        assertThatThrownBy(() -> coordinator(new Mailbox(mailbox.folder(), Duration.ZERO)))
                .hasMessageContaining("too few holders");
        assertThat(recorded).isEmpty();
        assertSigns(ada, bob);
    }

    /** monero 3447: signing twice with one nonce. */
    @Test
    void aHolderRejectsARequestThatRepeatsANonce() throws Exception {
        generate();
        Future<Integer> signer = sign(ada, true);
        sign(bob, true);
        try (Coordinator coordinator = coordinator(mailbox)) {
            coordinator.apply(COMMAND);
            Request used = awaitRequest(1);
            mailbox.write(Coordinator.REQUEST, new Request(used.session(), 2, used.command(), used.commitments()));
            assertThatThrownBy(signer::get).hasMessageContaining("nonce that is used up");
        }
    }

    @Test
    void aReadNeedsNoConsentButCannotUseUpTheEpochs() throws Exception {
        generate();
        sign(ada, false);
        sign(bob, false);
        try (Coordinator coordinator = coordinator(mailbox)) {
            coordinator.apply(CommandWordsTest.command(encoder -> encoder.heartbeat(1)));
            byte[] last = CommandWordsTest.command(encoder -> {
                encoder.inEpoch(Integer.MAX_VALUE);
                return encoder.heartbeat(1);
            });
            assertThatThrownBy(() -> coordinator.apply(last)).hasMessageContaining("an hour ahead");
        }
    }

    @Test
    void anOldShareIsUselessWithTheNewOnesEvenWithoutTheRostersCheck() throws Exception {
        generate();
        ShareFolder.Share old = cy.settle().orElseThrow();
        ShareFolder dan = replaceCy();
        assertThat(roster.publicKey()).isEqualTo(old.roster().publicKey());
        assertThat(mailbox.folder()).isDirectoryNotContaining("glob:**.{deal,delta,sigma}.*");
        assertThat(roster.mayFollow(old.roster())).isTrue();
        assertThat(old.roster().mayFollow(roster)).isFalse();
        assertSigns(bob, dan);
        assertThatThrownBy(sign(cy, true)::get).hasMessageContaining("has been replaced");

        try (Frost stale = new Frost(program, roster.holders());
                Frost fresh = new Frost(program, roster.holders())) {
            stale.load(old.roster(), Optional.of(old.key()));
            fresh.load(roster, ada.settle().map(ShareFolder.Share::key));
            Map<String, JsonNode> commitments =
                    fresh.byId(Map.of(ada.holder(), fresh.commit(), dan.holder(), stale.commit()));
            Map<Holder, JsonNode> parts = Map.of(
                    ada.holder(), fresh.sign(COMMAND, commitments), dan.holder(), stale.sign(COMMAND, commitments));
            assertThatThrownBy(() -> fresh.aggregate(COMMAND, commitments, parts))
                    .hasMessageContaining("dan used a wrong share");
        }
    }

    /** stacks-sbtc/sbtc 1285: a key must not change before every share works. monero 8545: a restored wallet failed. */
    @Test
    void aReplacementSurvivesACrashBeforeItsLastStepAndALostRoster() throws Exception {
        generate();
        Path file = bob.path().resolve(ShareFolder.SHARE);
        byte[] before = Files.readAllBytes(file);
        ShareFolder dan = replaceCy();
        bob.savePending(bob.settle().orElseThrow());
        Files.write(file, before);
        Files.delete(mailbox.folder().resolve("roster.json"));

        assertThat(bob.settle().orElseThrow().roster().generation()).isEqualTo(1);
        dan.settle();
        assertSigns(bob, dan);
        assertThat(bob.path()).isDirectoryNotContaining("glob:**/pending-*");
    }

    private ShareFolder person(String name) throws IOException {
        return ShareFolder.create(folder.resolve(name), name, mailbox);
    }

    /** Runs the first holder's part. */
    private Future<Roster> create(int threshold, ShareFolder... holders) {
        return people.submit(() -> Ceremony.create(
                program, holders[0], Stream.of(holders).map(ShareFolder::holder).toList(), threshold));
    }

    /** electrum 2024: the order of the cards must not matter. */
    private void generate() throws Exception {
        for (Future<Roster> part : List.of(create(2, ada, bob, cy), create(2, bob, cy, ada), create(2, cy, bob, ada))) {
            roster = part.get();
        }
    }

    private ShareFolder replaceCy() throws Exception {
        ShareFolder dan = person("dan");
        List<Future<Roster>> parts = Stream.of(ada, bob, dan)
                .map(own -> people.submit(() -> Ceremony.replace(program, own, "cy", dan.holder())))
                .toList();
        for (Future<Roster> part : parts) {
            roster = part.get();
        }
        return dan;
    }

    private Future<Integer> sign(ShareFolder own, boolean consents) {
        return people.submit(() -> Signer.run(program, own, _ -> consents));
    }

    private Coordinator coordinator(Mailbox place) {
        return new Coordinator(program, place, PublicKey.ofHex(roster.publicKey()), recorded::add);
    }

    private Ceremony.Hello awaitAdasHello(String challenger) {
        return mailbox.await(
                () -> mailbox.receive(ada.holder(), "hello", "", Ceremony.Hello.class)
                        .filter(hello ->
                                !hello.challenges().getOrDefault(challenger, "").isEmpty()),
                () -> "no hello");
    }

    private Request awaitRequest(int step) {
        return mailbox.await(
                () -> mailbox.read(Coordinator.REQUEST, Request.class).filter(request -> request.step() == step),
                () -> "no request");
    }

    private Optional<Reply> reply(ShareFolder author, Request request) {
        return mailbox.receive(author.holder(), Coordinator.REPLY, request.context(roster), Reply.class);
    }

    private void assertSigns(ShareFolder first, ShareFolder second) throws Exception {
        List<Future<Integer>> signers = List.of(sign(first, true), sign(second, true));
        try (Coordinator coordinator = coordinator(mailbox)) {
            assertThat(SigningKey.isSignature(PublicKey.ofHex(roster.publicKey()), COMMAND, coordinator.apply(COMMAND)))
                    .isTrue();
        }
        for (Future<Integer> signer : signers) {
            assertThat(signer.get()).isEqualTo(1);
        }
        assertThat(recorded.getLast().verifies()).isTrue();
        assertThat(recorded.getLast().signers()).containsExactly(first.holder(), second.holder());
    }
}
