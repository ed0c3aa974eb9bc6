package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;
import static org.calx.finance.Venue.json;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.calx.api.event.ExchangeEvent;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.Member;
import org.calx.consortium.MemberKey;
import org.calx.consortium.Motion;
import org.calx.consortium.Outcome;
import org.calx.consortium.Recorded;
import org.calx.consortium.Rejection;
import org.calx.consortium.internal.node.InProcessLedger;
import org.calx.model.ClearingOrder.CertifyCapacity;
import org.calx.service.Problem;
import org.calx.service.ServiceHost;
import org.calx.service.store.Snapshot;
import org.calx.testkit.service.HostedService;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The venue north shares the ledger's real rules with south, whose entries the test signs. */
class LiensTest extends VenueTestBase {
    private static final Hash OWNER = Hash.of("an owner at south");
    private static final Hash LIEN = Hash.of("a lien at south");

    /** Those of the borrower's first node. */
    private static final List<String> UUIDS =
            IntStream.range(0, 8).mapToObj(gpu -> "SIM-1-n1-" + gpu).toList();

    private static final List<Hash> GPUS = UUIDS.stream().map(Hash::ofGpu).toList();

    private final MemberKey north = MemberKey.generate();
    private final MemberKey south = MemberKey.generate();
    private final InProcessLedger ledger =
            new InProcessLedger("test", List.of(member("north", north), member("south", south)));

    private static Member member(String name, MemberKey key) {
        return new Member(
                name, Member.Role.VENUE, key.publicKey(), MemberKey.generate().publicKey());
    }

    private Outcome submit(MemberKey key, Entry entry) {
        return ledger.submit(key.sign("test", UUID.randomUUID().toString(), entry));
    }

    private void atSouth(Entry... entries) {
        for (Entry entry : entries) {
            assertThat(submit(south, entry)).isInstanceOf(Outcome.Accepted.class);
        }
    }

    private void join(int nodes) throws IOException {
        venue.joinConsortium(ledger, north);
        venue.enrol(nodes);
        sync();
    }

    private void sync() {
        venue.pass(Duration.ofSeconds(11));
    }

    private long request() {
        long id = venue.act(BORROWER, "request_loan", Venue.terms("'grace_days': 0, 'commitment': 1000"));
        sync();
        return id;
    }

    private long lend() {
        long id = request();
        venue.act(LENDER, "fund_loan", "'id': " + id);
        venue.act(BORROWER, "draw", "'id': " + id + ", 'amount': 900");
        return id;
    }

    private JsonNode lien(long loanId) {
        return venue.call(LENDER, "get_lien", json("{'id': " + loanId + "}")).path("lien");
    }

    private List<Hash> liens() throws IOException {
        return ledger.liens("north", Optional.empty());
    }

    private Recorded.Lien onlyLien() throws IOException {
        assertThat(liens()).hasSize(1);
        return ledger.lien("north", liens().getFirst()).orElseThrow();
    }

    private void retire(int account, long titleId) {
        venue.call(account, "retire_title", json("{'title_id': " + titleId + "}"));
    }

    private static String problems(HostedService service) {
        return service.runtime.problems().stream().map(Problem::text).toList().toString();
    }

    @Test
    void gpusArePledgedAtOneVenueAndMoveOnceTheLoanIsRepaid() throws IOException {
        join(1);
        long id = lend();
        assertThat(onlyLien().gpus()).containsExactlyInAnyOrderElementsOf(GPUS);
        assertThat(lien(id).path("lien_id").asString())
                .isEqualTo(onlyLien().id().hex());
        assertThat(submit(south, new Entry.Register(OWNER, GPUS)))
                .isEqualTo(new Outcome.Rejected(Rejection.TITLED_ELSEWHERE, Optional.of(GPUS.getFirst())));
        assertThatThrownBy(() -> retire(BORROWER, 1)).hasMessageContaining("pledged to loan 1");
        assertThatThrownBy(() -> retire(LENDER, 1)).hasMessageContaining("you have no title");

        venue.act(BORROWER, "prepay", "'id': " + id);
        retire(BORROWER, 1);
        retire(BORROWER, 1);
        venue.finance.restart();
        sync();
        atSouth(new Entry.Register(OWNER, GPUS), new Entry.Pledge(LIEN, "south", GPUS));

        venue.call(BORROWER, "register_titles", venue.grid(BORROWER, "get_title_statement", "{}"));
        sync();
        assertThatThrownBy(this::request).hasMessageContaining("a GPU is pledged at the venue south");
        assertThatThrownBy(() -> venue.call(
                        BORROWER, "transfer_title", json("{'title_id': 2, 'to_account': 3, 'reference': ''}")))
                .hasMessageContaining("pledged at the venue south");
        atSouth(new Entry.Release("south", LIEN));
        sync();
        assertThatThrownBy(this::request).hasMessageContaining("has a title at the venue south");
        atSouth(new Entry.Retire(OWNER, GPUS));
        sync();
        assertThat(lien(lend()).path("status").asString()).isEqualTo("recorded");
        assertThat(problems(venue.finance) + problems(venue.consortium)).isEqualTo("[][]");
    }

    @Test
    void aHaltHoldsNewPledgesBackAndLosesNoRelease() throws IOException {
        join(3);
        long running = lend();
        ledger.setHalted(true);
        long cancelled = request();
        long waiting = request();
        assertThatThrownBy(() -> venue.act(LENDER, "fund_loan", "'id': " + waiting))
                .hasMessageContaining("has not recorded it yet");
        venue.act(BORROWER, "cancel_loan", "'id': " + cancelled);
        venue.finance.restart();
        venue.consortium.restart();
        sync();
        venue.act(BORROWER, "draw", "'id': " + running + ", 'amount': 100");
        venue.act(BORROWER, "prepay", "'id': " + running);
        assertThat(problems(venue.consortium)).contains("has halted", "pledges wait");

        ledger.setHalted(false);
        sync();
        assertThat(onlyLien().id().hex())
                .isEqualTo(lien(waiting).path("lien_id").asString());
        venue.act(LENDER, "fund_loan", "'id': " + waiting);
        assertThat(problems(venue.consortium)).isEqualTo("[]");
    }

    @Test
    void aJoiningVenueRecordsItsLoansAndShowsTheirConflicts() throws IOException {
        venue.enrol(2);
        long twice = lend();
        long once = lend();
        assertThat(lien(once).isMissingNode()).isTrue();
        atSouth(new Entry.Register(OWNER, GPUS.subList(0, 1)), new Entry.Pledge(LIEN, "south", GPUS.subList(0, 1)));
        venue.joinConsortium(ledger, north);
        sync();

        assertThat(lien(once).path("status").asString()).isEqualTo("recorded");
        assertThat(lien(twice).path("status").asString()).isEqualTo("pledged_elsewhere");
        assertThat(problems(venue.finance))
                .contains("loan 1 has no lien", "south")
                .doesNotContain("loan 2");
        assertThatThrownBy(() -> venue.act(BORROWER, "draw", "'id': " + twice + ", 'amount': 100"))
                .hasMessageContaining("pledged at the venue south");
        assertThat(ledger.titles(GPUS.subList(1, 8)).values())
                .extracting(Recorded.Title::venue)
                .hasSize(7)
                .containsOnly("north");
    }

    @Test
    void aReplacementJoinsTheLienAndAnAuctionPassesTheTitleOn() throws IOException {
        join(1);
        long id = lend();
        Hash borrower = ledger.titles(GPUS).get(GPUS.getFirst()).owner();
        List<String> repaired = new ArrayList<>(UUIDS);
        repaired.set(3, "spare");
        venue.cluster.replace("n1", repaired);
        sync();
        sync();
        assertThat(onlyLien().gpus()).hasSize(8).contains(Hash.ofGpu("spare"));
        assertThat(onlyLien().replaced()).containsExactly(GPUS.get(3));
        assertThat(lien(id).path("status").asString()).isEqualTo("recorded");

        venue.drain(BORROWER, 0);
        venue.months(1);
        venue.act(INVESTOR, "bid", "'id': 1, 'amount': 120000");
        venue.pass(Duration.ofDays(7));
        sync();
        assertThat(liens()).isEmpty();
        assertThat(ledger.titles(GPUS)).hasSize(7).doesNotContainKey(GPUS.get(3));
        assertThat(ledger.titles(GPUS).values())
                .extracting(Recorded.Title::owner)
                .doesNotContain(borrower);
    }

    @Test
    void aRefusedReplacementHasNoValueUntilTheLedgerRecordsIt() throws IOException {
        List<Hash> spare = List.of(Hash.ofGpu("spare"));
        atSouth(new Entry.Register(OWNER, spare), new Entry.Pledge(LIEN, "south", spare));
        join(1);
        long id = lend();
        double whole = collateralValue(id);
        List<String> repaired = new ArrayList<>(UUIDS);
        repaired.set(3, "spare");
        venue.cluster.replace("n1", repaired);
        sync();
        sync();
        assertThat(collateralValue(id) / whole).isCloseTo(7.0 / 8, within(0.001));
        venue.finance.restart();
        assertThat(collateralValue(id) / whole).isCloseTo(7.0 / 8, within(0.001));

        atSouth(new Entry.Release("south", LIEN), new Entry.Retire(OWNER, spare));
        sync();
        assertThat(collateralValue(id) / whole).isCloseTo(1, within(0.001));
    }

    private double collateralValue(long loanId) {
        return venue.loan(loanId).collateralValue().orElseThrow().doubleValue();
    }

    @Test
    void theTimeForDrawsStopsWhileTheLedgerHasNotAnswered() throws IOException {
        join(1);
        long id = venue.act(BORROWER, "request_loan", Venue.terms("'draw_days': 1, 'commitment': 1000"));
        sync();
        venue.act(LENDER, "fund_loan", "'id': " + id);
        ledger.setHalted(true);
        List<String> repaired = new ArrayList<>(UUIDS);
        repaired.set(3, "spare");
        venue.cluster.replace("n1", repaired);
        sync();
        sync();
        venue.pass(Duration.ofHours(25));

        ledger.setHalted(false);
        sync();
        venue.act(BORROWER, "draw", "'id': " + id + ", 'amount': 900");
        assertThat(onlyLien().gpus()).contains(Hash.ofGpu("spare"));
    }

    @Test
    void aTitleBacksNoDeliveryBeforeTheLedgerHasRecordedIt() throws IOException {
        join(1);
        ledger.setHalted(true);
        venue.cluster.replace("n2", List.of("new"));
        venue.cluster.tick();
        venue.call(BORROWER, "register_titles", venue.grid(BORROWER, "get_title_statement", "{}"));
        assertThat(venue.call(BORROWER, "get_titles", json("{}"))).hasSize(2);
        venue.done(venue.operator.order(new CertifyCapacity(BORROWER, ClockedVenue.PRODUCT, 9)));
        venue.finance.restart();
        venue.minute();

        assertThat(venue.mirror.obligations().capacities())
                .containsExactly(new ExchangeEvent.CapacityCertified(BORROWER, ClockedVenue.PRODUCT, 8));
    }

    @Test
    void anotherSpellingOfAUuidGetsNoSecondTitle() throws IOException {
        join(1);
        venue.cluster.replace("n2", List.of("GPU-" + UUIDS.getFirst()));
        venue.cluster.tick();
        venue.call(BORROWER, "register_titles", venue.grid(BORROWER, "get_title_statement", "{}"));
        sync();

        assertThat(venue.call(BORROWER, "get_title_records", json("{}")).findValuesAsString("status"))
                .containsExactly("recorded", "duplicate");
    }

    @Test
    void certifiedGpusAreUnderALienAndNeedATitle() throws IOException {
        atSouth(new Entry.Register(OWNER, GPUS));
        join(2);
        venue.done(venue.operator.order(new CertifyCapacity(BORROWER, ClockedVenue.PRODUCT, 16)));
        venue.done(venue.operator.order(new CertifyCapacity(INVESTOR, ClockedVenue.PRODUCT, 8)));
        venue.minute();

        assertThat(venue.mirror.obligations().capacities())
                .containsExactly(new ExchangeEvent.CapacityCertified(BORROWER, ClockedVenue.PRODUCT, 8));
        assertThat(onlyLien().gpus()).hasSize(8).contains(Hash.ofGpu("SIM-1-n2-0"));
        assertThatThrownBy(() -> retire(BORROWER, 2)).hasMessageContaining("back delivery bonds");
        venue.done(venue.operator.order(new CertifyCapacity(BORROWER, ClockedVenue.PRODUCT, 0)));
        venue.minute();
        assertThat(liens()).isEmpty();
    }

    @Test
    void titlesSecureAFirmContractOnlyOnceTheirLienIsRecorded() throws IOException {
        join(1);
        venue.allowGrid(BORROWER);
        String terms = "{'model': 'H100', 'gpus': 8, 'months': 24, 'start_s': " + (venue.nowS + 1_800) + "}";
        venue.grid(CUSTOMER, "post_tender", "{'request_id': 'a', 'terms': " + terms + "}");
        venue.grid(BORROWER, "answer_tender", "{'tender_id': 1, 'price': 2.50}");
        venue.grid(CUSTOMER, "accept_answer", "{'tender_id': 1, 'answer_id': 1}");
        venue.work();
        venue.call(
                BORROWER,
                "pledge_titles",
                json("{'request_id': 'p', 'model': 'H100', 'gpus': 8, 'amount': 1000}")
                        .asObject()
                        .set("contract", venue.grid(BORROWER, "get_contract_statement", "{'contract_id': 1}")));
        JsonNode accept = json("{'request_id': 'a', 'id': 1}");
        assertThatThrownBy(() -> venue.call(CUSTOMER, "accept_titles", accept))
                .hasMessageContaining("has not recorded it yet");

        sync();
        venue.call(CUSTOMER, "accept_titles", accept);
        assertThat(onlyLien().gpus()).containsExactlyInAnyOrderElementsOf(GPUS);
    }

    @Test
    void aLienThatARestoredStoreHasForgottenStaysUntilTheMembersDischargeIt() throws IOException {
        join(1);
        Path backup = venue.folder.resolve("backup.db");
        try (Snapshot snapshot = venue.finance.store.snapshot()) {
            snapshot.writeTo(backup, store -> ServiceHost.migrate(new FinanceProvider(), store));
        }
        request();
        Hash forgotten = onlyLien().id();
        venue.finance.close();
        Files.move(backup, venue.folder.resolve("finance.db"), StandardCopyOption.REPLACE_EXISTING);
        venue.finance.restart();

        long sameNumber = request();
        assertThat(lien(sameNumber).path("status").asString()).isEqualTo("other_lien");
        assertThatThrownBy(() -> venue.act(LENDER, "fund_loan", "'id': " + sameNumber))
                .hasMessageContaining("another lien");
        venue.act(BORROWER, "cancel_loan", "'id': " + sameNumber);
        retire(BORROWER, 1);
        sync();
        assertThat(liens()).containsExactly(forgotten);
        assertThat(problems(venue.consortium)).contains("forgotten", forgotten.hex());

        Entry vote = new Entry.Vote(new Motion.Discharge("north", forgotten));
        submit(north, vote);
        atSouth(vote);
        sync();
        assertThat(ledger.titles(GPUS)).isEmpty();
        assertThat(problems(venue.consortium)).isEqualTo("[]");
    }
}
