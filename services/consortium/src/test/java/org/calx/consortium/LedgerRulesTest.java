package org.calx.consortium;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.consortium.Member.Role;
import org.calx.consortium.internal.node.InProcessLedger;
import org.calx.report.Seeds;
import org.calx.supervision.audit.Sha256;
import org.junit.jupiter.api.Test;

class LedgerRulesTest {
    private static final Hash ANN = Hash.of("ann");
    private static final Hash BOB = Hash.of("bob");
    private static final Hash LIEN = Hash.of("lien");
    private static final Hash ONE = Hash.ofGpu("1");
    private static final Hash TWO = Hash.ofGpu("2");
    private static final Hash LOG = Hash.of("log");
    private static final Map<String, MemberKey> KEYS = new ConcurrentHashMap<>();

    private final Ledger ledger = new InProcessLedger(
            "chain",
            List.of(
                    member("north", Role.VENUE),
                    member("south", Role.VENUE),
                    member("bank", Role.LENDER),
                    member("watch", Role.REGULATOR)));
    private int requests;

    @Test
    void aPledgedGpuIsRefusedEverywhereUntilItsHolderReleasesIt() throws IOException {
        accept("north", new Entry.Register(ANN, List.of(ONE, TWO)));
        accept("north", new Entry.Pledge(LIEN, "bank", List.of(TWO)));
        reject("south", new Entry.Register(BOB, List.of(TWO)), Rejection.TITLED_ELSEWHERE);
        reject("south", new Entry.Pledge(LIEN, "south", List.of(ONE)), Rejection.TITLED_ELSEWHERE);
        reject("north", new Entry.Pledge(BOB, "north", List.of(ONE, TWO)), Rejection.PLEDGED);
        assertThat(ledger.titles(List.of(ONE)).get(ONE).lien()).isEmpty();
        reject("north", new Entry.Transfer(ANN, List.of(TWO), "south", BOB), Rejection.PLEDGED);
        reject("north", new Entry.Retire(ANN, List.of(TWO)), Rejection.PLEDGED);
        reject("north", new Entry.Release("north", LIEN), Rejection.NOT_THE_HOLDER);
        accept("north", new Entry.Register(ANN, List.of(TWO)));
        assertThat(ledger.titles(List.of(TWO)).get(TWO).lien()).contains(LIEN);

        accept("bank", new Entry.Release("north", LIEN));
        reject("north", new Entry.Transfer(BOB, List.of(TWO), "south", BOB), Rejection.NOT_THE_OWNER);
        reject("north", new Entry.Transfer(ANN, List.of(TWO), "bank", BOB), Rejection.NOT_A_VENUE);
        accept("north", new Entry.Transfer(ANN, List.of(TWO), "south", BOB));
        accept("south", new Entry.Pledge(LIEN, "south", List.of(TWO)));
    }

    @Test
    void callingAGpuBrokenDoesNotFreeIt() throws IOException {
        accept("north", new Entry.Register(ANN, List.of(ONE)));
        accept("north", new Entry.Pledge(LIEN, "bank", List.of(ONE)));
        accept("north", new Entry.Replace(ANN, ONE, TWO));
        reject("north", new Entry.Replace(ANN, ONE, BOB), Rejection.ALREADY_REPLACED);
        reject("south", new Entry.Register(BOB, List.of(ONE)), Rejection.TITLED_ELSEWHERE);
        reject("north", new Entry.Pledge(BOB, "north", List.of(TWO)), Rejection.PLEDGED);
        accept("bank", new Entry.Release("north", LIEN));
        assertThat(ledger.titles(List.of(ONE, TWO))).containsOnlyKeys(TWO);
    }

    @Test
    void aRemovedVenuesLiensStayAndItsOtherTitlesAreFree() {
        accept("north", new Entry.Register(ANN, List.of(ONE, TWO)));
        accept("north", new Entry.Pledge(LIEN, "north", List.of(ONE)));
        pass(new Motion.Remove("north"));
        reject("north", new Entry.Release("north", LIEN), Rejection.NOT_A_MEMBER);
        accept("south", new Entry.Register(BOB, List.of(TWO)));
        reject("south", new Entry.Register(BOB, List.of(ONE)), Rejection.TITLED_ELSEWHERE);
        pass(new Motion.Discharge("north", LIEN));
        accept("south", new Entry.Register(BOB, List.of(ONE)));
    }

    @Test
    void aVoteTakesTitlesFromASquatter() throws IOException {
        accept("north", new Entry.Register(ANN, List.of(ONE)));
        Motion award = new Motion.Award(List.of(ONE), "south", BOB);
        Stream.of("south", "south", "bank").forEach(voter -> accept(voter, new Entry.Vote(award)));
        assertThat(ledger.titles(List.of(ONE)).get(ONE).venue()).isEqualTo("north");
        accept("watch", new Entry.Vote(award));
        accept("south", new Entry.Pledge(LIEN, "south", List.of(ONE)));
    }

    @Test
    void anAwardWaitsForTheLienAndLeavesNoTimeToPledgeAgain() throws IOException {
        accept("north", new Entry.Register(ANN, List.of(ONE, TWO)));
        accept("north", new Entry.Pledge(LIEN, "north", List.of(ONE)));
        accept("north", new Entry.Pledge(BOB, "north", List.of(TWO)));
        pass(new Motion.Award(List.of(ONE), "south", BOB));
        pass(new Motion.Award(List.of(TWO), "south", BOB));
        assertThat(ledger.titles(List.of(ONE)).get(ONE).lien()).contains(LIEN);

        pass(new Motion.Discharge("north", LIEN));
        reject("north", new Entry.Pledge(LIEN, "north", List.of(ONE)), Rejection.TITLED_ELSEWHERE);
        accept("north", new Entry.Release("north", BOB));
        accept("south", new Entry.Pledge(LIEN, "south", List.of(ONE, TWO)));
        assertThat(ledger.council().votes()).isEmpty();
    }

    @Test
    void aRemovalCompletesMotionsThatHaveTheSmallerQuorum() throws IOException {
        pass(new Motion.Admit(member("east", Role.VENUE)));
        pass(new Motion.Award(List.of(ONE), "south", BOB));
        pass(new Motion.Award(List.of(TWO), "east", BOB));
        pass(new Motion.Remove("east"));
        assertThat(ledger.titles(List.of(ONE, TWO))).isEmpty();

        accept("north", new Entry.Vote(new Motion.Remove("east")));
        assertThat(ledger.titles(List.of(ONE, TWO))).containsOnlyKeys(ONE);
        assertThat(ledger.council().votes()).isEmpty();
    }

    @Test
    void aLogOnlyGrowsUnlessAVoteLetsItFork() throws IOException {
        TreeHead one = new TreeHead(LOG, 1, ANN);
        TreeHead two = new TreeHead(LOG, 2, Hash.wrap(Sha256.node(ANN.bytes(), BOB.bytes())));
        TreeHead other = new TreeHead(LOG, 2, Hash.wrap(Sha256.node(BOB.bytes(), BOB.bytes())));
        accept("north", new Entry.Checkpoint(one, 0, 0, List.of()));
        reject("north", new Entry.Checkpoint(other, 0, 1, List.of(BOB)), Rejection.REWRITTEN_HISTORY);
        reject("north", new Entry.Checkpoint(other, 0, 0, List.of()), Rejection.STALE_CHECKPOINT);
        accept("north", new Entry.Checkpoint(two, 0, 1, List.of(BOB)));
        reject("north", new Entry.Checkpoint(one, 0, 2, List.of()), Rejection.REWRITTEN_HISTORY);
        reject("bank", new Entry.Checkpoint(one, 0, 0, List.of()), Rejection.NOT_A_VENUE);

        reject("north", new Entry.Vote(new Motion.Fork("north", one, other)), Rejection.STALE_CHECKPOINT);
        pass(new Motion.Fork("north", two, TreeHead.parse(other.toString())));
        reject("north", new Entry.Checkpoint(other, 0, 2, List.of()), Rejection.STALE_CHECKPOINT);
        accept("north", Entry.Checkpoint.after(ledger.checkpoint("north"), other, List.of()));
        assertThat(ledger.council().forks().getFirst().motion().abandoned()).isEqualTo(two);
    }

    @Test
    void aFixingIsFinal() {
        accept("north", new Entry.Fixing("H100", "2027-01-31", ANN));
        accept("north", new Entry.Fixing("H100", "2027-01-31", ANN));
        reject("north", new Entry.Fixing("H100", "2027-01-31", BOB), Rejection.FIXING_IS_FINAL);
        accept("south", new Entry.Fixing("H100", "2027-01-31", BOB));
    }

    @Test
    void anEntryActsOnceAndOnItsOwnChain() throws IOException {
        SignedEntry early = key("north").sign("chain", "early", new Entry.Pledge(LIEN, "north", List.of(ONE)));
        SignedEntry register = key("north").sign("chain", "register", new Entry.Register(ANN, List.of(ONE)));
        Outcome rejected = ledger.submit(early);
        Outcome accepted = ledger.submit(register);
        assertThat(ledger.submit(early)).isEqualTo(rejected).isInstanceOf(Outcome.Rejected.class);
        accept("north", new Entry.Retire(ANN, List.of(ONE)));
        assertThat(ledger.submit(register)).isEqualTo(accepted);
        assertThat(ledger.submit(key("north").sign("other", "1", register.body().entry())))
                .isEqualTo(new Outcome.Rejected(Rejection.WRONG_CHAIN, Optional.empty()));
        assertThat(ledger.titles(List.of(ONE))).isEmpty();
    }

    @Test
    void keysAreUniqueAndOpenVotesLimited() {
        Member copy = new Member(
                "east",
                Role.VENUE,
                key("east").publicKey(),
                member("bank", Role.LENDER).validatorKey());
        reject("north", new Entry.Vote(new Motion.Admit(copy)), Rejection.KEY_IN_USE);
        for (int i = 0; i < Limits.MAX_OPEN_VOTES; i++) {
            accept("north", new Entry.Vote(new Motion.Award(List.of(Hash.of("gpu" + i)), "north", ANN)));
        }
        reject("north", new Entry.Vote(new Motion.Remove("bank")), Rejection.TOO_MANY_VOTES);
        pass(new Motion.Remove("north"));
    }

    @Test
    void noSequenceOfEntriesPutsAGpuUnderTwoLiens() throws IOException {
        long seed = Seeds.get();
        Random random = new Random(seed);
        List<Hash> gpus =
                IntStream.range(0, 6).mapToObj(i -> Hash.ofGpu("" + i)).toList();
        List<String> venues = List.of("north", "south");
        for (int step = 0; step < 600; step++) {
            int first = random.nextInt(gpus.size() - 1);
            List<Hash> some = gpus.subList(first, first + 1 + random.nextInt(2));
            String venue = venues.get(random.nextInt(2));
            Hash lien = random.nextBoolean() ? LIEN : BOB;
            List<Entry> entries = List.of(
                    new Entry.Register(ANN, some),
                    new Entry.Transfer(ANN, some, venues.get(random.nextInt(2)), ANN),
                    new Entry.Retire(ANN, some),
                    new Entry.Pledge(lien, venue, some),
                    new Entry.Release(venue, lien),
                    new Entry.Replace(ANN, gpus.get(first), gpus.get(first + 1)));
            Map<Hash, Recorded.Title> before = ledger.titles(gpus);
            boolean rejected = submit(venue, entries.get(random.nextInt(entries.size()))) instanceof Outcome.Rejected;
            Map<Hash, Recorded.Title> after = ledger.titles(gpus);
            assertThat(!rejected || after.equals(before)).isTrue();
            List<Hash> pledged = new ArrayList<>();
            for (String each : venues) {
                for (Hash id : ledger.liens(each, Optional.empty())) {
                    Recorded.Lien open = ledger.lien(each, id).orElseThrow();
                    pledged.addAll(open.gpus());
                    pledged.addAll(open.replaced());
                }
            }
            assertThat(pledged)
                    .containsExactlyInAnyOrderElementsOf(after.keySet().stream()
                            .filter(gpu -> after.get(gpu).lien().isPresent())
                            .toList());
        }
    }

    private void pass(Motion motion) {
        Stream.of("south", "bank", "watch").forEach(voter -> accept(voter, new Entry.Vote(motion)));
    }

    private void accept(String signer, Entry entry) {
        assertThat(submit(signer, entry)).isInstanceOf(Outcome.Accepted.class);
    }

    private void reject(String signer, Entry entry, Rejection reason) {
        assertThat(submit(signer, entry))
                .isInstanceOfSatisfying(Outcome.Rejected.class, outcome -> assertThat(outcome.reason())
                        .isEqualTo(reason));
    }

    private Outcome submit(String signer, Entry entry) {
        return ledger.submit(key(signer).sign("chain", "" + requests++, entry));
    }

    private static MemberKey key(String name) {
        return KEYS.computeIfAbsent(name, _ -> new MemberKey(Hash.of(name)));
    }

    private static Member member(String name, Role role) {
        return new Member(
                name, role, key(name).publicKey(), key(name + " validator").publicKey());
    }
}
