package org.calx.testkit.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.testkit.service.ServiceVenue.COUNTERPARTY;
import static org.calx.testkit.service.ServiceVenue.CUSTOMER;
import static org.calx.testkit.service.ServiceVenue.SENDER;
import static org.calx.testkit.service.ServiceVenue.STRANGER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.model.AccountStatus;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.PrivilegeSet;
import org.calx.service.AccountExit;
import org.calx.service.Problem;
import org.calx.service.ServiceHost;
import org.calx.service.ServiceProvider;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.service.store.Snapshot;
import org.calx.service.store.Store;
import org.calx.view.Detail;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What every service must withstand. A subclass tells one short story of {@link ServiceVenue#CUSTOMER} in two halves, and says what must
 * have come of it. Each test here disturbs that story in one way.
 */
public abstract class ServiceConformance {
    /** A story gives this text wherever the service takes personal data. */
    protected static final String PERSONAL = "Quintana Zabriskie";

    protected static final Caller OPERATOR = Caller.operator(1, "operator");

    private static final long LOG_RESERVE_BYTES = 1L << 30;
    private static final long SMALL_ROOM_BYTES = 64L << 20;
    private static final long CENT_MICROS = Currency.MICROS / 100;

    protected Path folder;
    protected ServiceVenue venue;
    private ServiceProvider provider;

    /** The service, on this clock if it takes one. */
    protected abstract ServiceProvider provider(InstantSource clock);

    /** Its configuration file. */
    protected String config() throws IOException {
        return "";
    }

    /** Changes how the service is built, before its first start. */
    protected void adapt(HostedService hosted) throws IOException {}

    /** The customer takes something on. It asserts nothing, since the exchange may reject what it asks. */
    protected abstract void begin();

    /** Brings that to its end. It asserts nothing either. */
    protected abstract void finish();

    /** Asserts what the whole story has led to. */
    protected abstract void assertOutcome();

    /** The account in which the story's cash is held. It is not the customer's if the venue pays for the customer. */
    protected int payerId() {
        return CUSTOMER;
    }

    /** The short names of methods that any account may use on what the customer has begun, or that show it to all. */
    protected Set<String> openToOthers() {
        return Set.of();
    }

    /**
     * The short names of the commands in {@link #begin} that record no maker, because what they make gives nobody access and binds the
     * account itself, as a loan does.
     */
    protected Set<String> withoutMaker() {
        return Set.of();
    }

    @BeforeEach
    protected void open(@TempDir Path temp) throws IOException {
        folder = temp;
        venue = new ServiceVenue();
        provider = provider(venue::now);
        venue.done(venue.clocked.operator.setPrivileges(SENDER, PrivilegeSet.of(provider.privileges())));
        Path config = Files.writeString(folder.resolve(provider.name() + ".conf"), config());
        venue.hosted = new HostedService(venue.clocked.exchange, provider, SENDER, config);
        adapt(venue.hosted);
        venue.hosted.restart();
        venue.work();
    }

    @AfterEach
    protected void close() {
        venue.close();
    }

    @Test
    protected void aCrashAtEveryStepChangesNothing() {
        venue.crashesAtEveryStep = true;
        begin();
        venue.hosted.start();
        finish();
        assertFinished();
    }

    @Test
    protected void aCallWaitsForEarlierWritesAndIsAnsweredAfterItsOwn() {
        venue.lagging = new LaggingReader(venue);
        venue.hosted.behind(venue.lagging).restart();
        begin();
        finish();
        assertFinished();
    }

    @Test
    protected void rejectedCommandsMoveNoCashAndStopNothing() {
        // The service has checked what it can by then, so only the exchange says no.
        venue.done(venue.clocked.operator.setPrivileges(SENDER, PrivilegeSet.of(Set.of())));
        venue.afterCall = () -> {
            if (!venue.outbox().isEmpty()) {
                venue.allow(payerId(), 0);
            }
        };
        begin();
        venue.pass(Duration.ofMinutes(2));
        assertThat(venue.heldMicros(payerId())).isZero();
        assertThat(venue.gain(COUNTERPARTY)).isZero();
        assertThat(venue.outbox()).isEmpty();
        assertThat(problemKinds()).doesNotContain(Problem.Kind.STUCK_PAYMENT);
    }

    @Test
    protected void aRequestIdStandsForOneRequest() {
        Misuse misuse = new Misuse(venue);
        venue.afterCall = () -> misuse.repeat(venue.calls.getLast());
        begin();
        finish();
        venue.hosted.restart();
        venue.calls.forEach(misuse::repeat);
        venue.calls.forEach(misuse::reuseId);
        assertFinished();
    }

    @Test
    protected void othersNeitherSeeNorTouchItAndStoppedAccountsBeginNothing() {
        Misuse misuse = new Misuse(venue);
        var listsBefore = misuse.listsOf(STRANGER, openToOthers());
        begin();
        assertThat(misuse.listsOf(STRANGER, openToOthers())).isEqualTo(listsBefore);
        misuse.useIdsOf(CUSTOMER, STRANGER, openToOthers());
        venue.done(venue.clocked.operator.withdraw(STRANGER, Currency.USD, ServiceVenue.FUNDS_MICROS));
        for (AccountStatus status : List.of(AccountStatus.RESTRICTED, AccountStatus.FROZEN, AccountStatus.CLOSED)) {
            venue.done(venue.clocked.operator.setAccountStatus(STRANGER, status));
            venue.work();
            if (provider.detail() != Detail.LISTINGS) {
                misuse.callWhileStopped(STRANGER);
            }
        }
        finish();
        assertFinished();
    }

    @Test
    protected void whatAKeyHasMadeEndsOrWaitsWhenItIsRevokedDuringDowntime() {
        ApiKey key = new ApiKey(ServiceVenue.KEY, CUSTOMER, ApiKey.READ | ApiKey.TRADE);
        MakerAudit audit = new MakerAudit(venue);
        venue.afterCall = () -> audit.requireMaker(venue.calls.getLast(), withoutMaker());
        begin();
        venue.afterCall = () -> {};

        venue.hosted.close();
        venue.done(venue.clocked.operator.registerApiKey(key));
        venue.done(venue.clocked.operator.registerApiKey(key.revoked()));
        venue.hosted.restart();
        venue.work();

        audit.requireEndedOrWaiting(provider);
    }

    @Test
    protected void unfundedAccountsStayWithinTheirShareAndNoAccountUsesTheLogsReserve() throws IOException {
        long[] freeBytes = {LOG_RESERVE_BYTES};
        Files.writeString(
                folder.resolve(provider.name() + ".conf"),
                "\nlimits { log-reserve = " + LOG_RESERVE_BYTES + ", unfunded.writes = 0 }\n",
                StandardOpenOption.APPEND);
        venue.hosted.onDisk(_ -> freeBytes[0]).restart();
        Misuse misuse = new Misuse(venue);
        misuse.callPastLimit(CUSTOMER, "limits.log-reserve");

        freeBytes[0] += SMALL_ROOM_BYTES;
        venue.done(venue.clocked.operator.withdraw(STRANGER, Currency.USD, ServiceVenue.FUNDS_MICROS - CENT_MICROS));
        venue.work();
        misuse.callPastLimit(STRANGER, "limits.unfunded.writes");
        begin();
        finish();
        assertFinished();
    }

    @Test
    protected void aRestoredBackupGoesOn() throws IOException {
        begin();
        if (venue.hosted.store != null) {
            Files.move(backUp(), loseStore());
        }
        venue.hosted.restart();
        finish();
        assertFinished();
    }

    @Test
    protected void anOutageIsLoggedAndTheStoryGoesOn() {
        venue.hosted.watchingGaps(venue::now).restart();
        new GapAudit(venue).requireLoggedOutage();
        begin();
        finish();
        assertFinished();
    }

    @Test
    protected void noNumberOfALostHistoryIsGivenOut() {
        venue.hosted.watchingGaps(venue::now).restart();
        new GapAudit(venue).requireNewNumbers(this::begin);
    }

    @Test
    protected void aCustomerLeavesOnlyWithoutObligationsAndIsErased() throws IOException {
        begin();
        if (venue.heldMicros(payerId()) > 0) {
            assertThat(ask(AccountExit.OBLIGATIONS)).isNotEmpty();
            assertThatThrownBy(() -> ask(AccountExit.ERASE)).isInstanceOf(ApiException.class);
        }
        finish();
        assertFinished();
        assertThat(ask(AccountExit.OBLIGATIONS)).isEmpty();

        long cashMicros = venue.mirror.accounts().get(CUSTOMER).balanceMicros(Currency.USD);
        venue.done(venue.clocked.operator.withdraw(CUSTOMER, Currency.USD, cashMicros));
        venue.done(venue.clocked.operator.setAccountStatus(CUSTOMER, AccountStatus.CLOSED));
        venue.work();
        assertThat(ask(AccountExit.ERASE)).isEqualTo(ask(AccountExit.ERASE));
        assertThat(new Misuse(venue).answersTo(CUSTOMER).toString()).doesNotContain(PERSONAL);
        for (Path file : storeFiles()) {
            assertThat(Files.readString(file, ISO_8859_1).contains(PERSONAL))
                    .as("personal data in %s", file)
                    .isFalse();
        }
    }

    /** Restarts the service on a store that has only its first migration and these statements, as an old release left it. */
    protected final void upgradeFrom(String... statements) throws IOException {
        try (Store old = Store.sqlite(loseStore())) {
            old.migrate(provider.name(), provider.migrations().subList(0, 1));
            old.transact(sql -> Stream.of(statements).mapToInt(sql::update).sum());
        }
        venue.hosted.restart();
    }

    /** Copies the store as it is now. */
    protected final Path backUp() throws IOException {
        Path backup = folder.resolve("backup.db");
        try (Snapshot snapshot = venue.hosted.store.snapshot()) {
            snapshot.writeTo(backup, store -> ServiceHost.migrate(provider, store));
        }
        return backup;
    }

    /** Stops the service, deletes its store, and returns where that was. */
    protected final Path loseStore() throws IOException {
        venue.hosted.close();
        for (Path file : storeFiles()) {
            Files.delete(file);
        }
        return folder.resolve(provider.name() + ".db");
    }

    /** The outcome is right, and nothing is left held, unsent or stuck. */
    protected final void assertFinished() {
        venue.work();
        assertOutcome();
        assertThat(venue.hosted.audit()).isEmpty();
        assertThat(Stream.of(CUSTOMER, COUNTERPARTY, STRANGER, payerId()).map(venue::heldMicros))
                .containsOnly(0L);
        assertThat(venue.outbox()).isEmpty();
        assertThat(problemKinds()).doesNotContain(Problem.Kind.STUCK_PAYMENT);
    }

    final List<Problem.Kind> problemKinds() {
        return venue.hosted.runtime.problems().stream().map(Problem::kind).toList();
    }

    private JsonNode ask(String question) {
        return venue.hosted.call(
                "private/" + provider.name() + "." + question,
                OPERATOR,
                ApiJson.MAPPER.createObjectNode().put("account_id", CUSTOMER));
    }

    private List<Path> storeFiles() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(provider.name() + ".db"))
                    .toList();
        }
    }
}
