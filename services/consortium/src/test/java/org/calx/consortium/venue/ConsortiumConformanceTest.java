package org.calx.consortium.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.calx.app.config.ConfigFile;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.Member;
import org.calx.consortium.MemberKey;
import org.calx.consortium.Motion;
import org.calx.consortium.Outcome;
import org.calx.consortium.Recorded;
import org.calx.consortium.TreeHead;
import org.calx.consortium.internal.node.InProcessLedger;
import org.calx.model.Currency;
import org.calx.service.Peer;
import org.calx.service.Problem;
import org.calx.service.ServiceProvider;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.supervision.audit.Checkpoint;
import org.calx.supervision.service.SupervisionProvider;
import org.calx.testkit.service.HostedService;
import org.calx.testkit.service.ServiceConformance;
import org.calx.testkit.service.ServiceVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two fixings become final while the ledger is halted, and are recorded once when it resumes. The audit log is supervision's own. */
class ConsortiumConformanceTest extends ServiceConformance {
    private static final int SUPERVISION = 2;
    private static final LocalDate FIRST = LocalDate.of(2027, 1, 13);

    private final MemberKey key = MemberKey.generate();
    private final InProcessLedger ledger = new InProcessLedger(
            "test",
            List.of(new Member(
                    "north",
                    Member.Role.VENUE,
                    key.publicKey(),
                    MemberKey.generate().publicKey())));

    /** Null in the inherited tests, which need no audit log. */
    private HostedService supervision;

    @Override
    protected ServiceProvider provider(InstantSource clock) {
        return new ConsortiumProvider(clock, ledger, Map.of());
    }

    @Override
    protected String config() throws IOException {
        Files.writeString(folder.resolve("member.key"), key.secret());
        return "key-file = member.key\n";
    }

    @AfterEach
    void stopSupervision() {
        Optional.ofNullable(supervision).ifPresent(HostedService::close);
    }

    @Override
    protected void begin() {
        ledger.setHalted(true);
        venue.clocked.publishFixings(FIRST, FIRST.plusDays(1));
        venue.work();
        venue.pass(Duration.ofSeconds(11));
    }

    @Override
    protected void finish() {
        ledger.setHalted(false);
        venue.pass(Duration.ofSeconds(11));
    }

    @Override
    protected void assertOutcome() {
        assertThat(fixing("2027-01-13").map(Recorded.Fixing::digest)).contains(Hash.of("H100 2027-01-13 2.500000 USD"));
        assertThat(fixing("2027-01-14")).isPresent();
        assertThat(ledger.progress().height()).as("blocks, of one entry each").isEqualTo(2);
        assertThat(problems()).isEmpty();
    }

    private Optional<Recorded.Fixing> fixing(String date) {
        try {
            return ledger.fixing("north", "H100", date);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> problems() {
        return venue.hosted().runtime.problems().stream().map(Problem::text).toList();
    }

    private void submit(Entry entry) {
        assertThat(ledger.submit(key.sign("test", UUID.randomUUID().toString(), entry)))
                .isInstanceOf(Outcome.Accepted.class);
    }

    private void startSupervision() throws IOException {
        supervision = new HostedService(
                        venue.clocked.exchange,
                        new SupervisionProvider(),
                        SUPERVISION,
                        Files.writeString(folder.resolve("supervision.conf"), ""))
                .restart();
        Peer peer =
                (method, params) -> CompletableFuture.completedFuture(supervision.api.call(method, OPERATOR, params));
        venue.hosted()
                .createdBy((runtime, api) -> new ConsortiumProvider(venue::now, ledger, Map.of("supervision", peer))
                        .create(runtime, api, ConfigFile.readWithAnyKeys(folder.resolve("consortium.conf"))))
                .restart();
    }

    /** Lets the audit log grow, and the time for a checkpoint come. @return the log's head */
    private TreeHead grow() {
        venue.done(venue.clocked.operator.deposit(ServiceVenue.CUSTOMER, Currency.USD, Currency.MICROS));
        for (int second = 0; second < 5; second++) {
            supervision.cycle(Duration.ofSeconds(1));
        }
        venue.pass(Duration.ofMinutes(5));
        return TreeHead.of(Checkpoint.parse(supervision
                .call("public/supervision.get_checkpoint", Caller.ANONYMOUS, ApiJson.MAPPER.createObjectNode())
                .path("checkpoint")
                .asString()));
    }

    private TreeHead recordedHead() throws IOException {
        return ledger.checkpoint("north").orElseThrow().head();
    }

    @Test
    void aRewrittenHistoryWritesNothingUntilTheMembersVote() throws IOException {
        startSupervision();
        TreeHead first = grow();
        assertThat(recordedHead()).isEqualTo(first);
        TreeHead second = grow();
        assertThat(recordedHead()).isEqualTo(second).isNotEqualTo(first);

        // As if the venue had gone on for two more entries before it was restored.
        TreeHead lost = new TreeHead(second.log(), second.size() + 2, Hash.of("lost"));
        submit(new Entry.Vote(new Motion.Fork("north", second, lost)));
        long height = ledger.progress().height();
        venue.pass(Duration.ofSeconds(11));
        List<String> advice = problems();
        assertThat(advice).singleElement().asString().contains("rewritten history", "calx consortium vote");
        venue.clocked.publishFixing(FIRST);
        grow();
        assertThat(grow().size()).isGreaterThan(lost.size());
        assertThat(problems()).isEqualTo(advice);
        assertThat(ledger.progress().height()).isEqualTo(height);

        submit(new Entry.Vote(new Motion.Fork("north", lost, second)));
        TreeHead third = grow();
        assertThat(recordedHead()).isEqualTo(third);
        assertThat(fixing("2027-01-13")).isPresent();
        assertThat(problems()).isEmpty();
    }

    @Test
    void aFixingThatDiffersFromTheLedgersIsReportedAndHasNoReceipt() {
        submit(new Entry.Fixing("H100", "2027-01-13", Hash.of("H100 2027-01-13 2.400000 USD")));
        begin();
        finish();

        assertThat(problems()).singleElement().asString().contains("another final fixing than H100 2027-01-13 2.5");
        assertThatThrownBy(() -> venue.call(
                        Caller.ANONYMOUS,
                        "public/consortium.get_fixing_receipt",
                        "{'product': 'H100', 'date': '2027-01-13'}"))
                .hasMessageContaining("another value");
        venue.call(OPERATOR, "private/consortium.acknowledge_fixings", "{}");
        assertThat(problems()).isEmpty();
    }
}
