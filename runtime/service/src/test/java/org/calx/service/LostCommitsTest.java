package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.service.internal.StoreMark;
import org.calx.service.money.Payment;
import org.calx.service.money.Payments;
import org.calx.service.store.Engine;
import org.calx.service.store.Snapshot;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.support.Money;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store in PostgreSQL goes back to an earlier commit, as in a failover to a standby that lagged. */
class LostCommitsTest implements Service {
    private static final int SENDER = 9;
    private static final int GATEWAY = 10;
    private static final int BUYER = 1;
    private static final int SELLER = 2;
    private static final long STEP_NS = 50_000_000;
    private static final int STEPS = 40;

    @TempDir
    Path folder;

    /** The amounts of the ledger's holds, releases and payments. */
    private final List<Long> moved = new ArrayList<>();

    private final List<RejectReason> results = new ArrayList<>();
    private ClockedVenue venue;
    private Store store;
    private Store lagging;
    private ServiceRuntime runtime;
    private long nowNs;

    @BeforeEach
    void open() {
        venue = new ClockedVenue(Instant.parse("2027-01-15T12:00:00Z"), LocalDate.of(2027, 1, 15));
        venue.done(venue.operator.registerSender(SENDER, SenderRole.SERVICE, 0));
        venue.done(venue.operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        venue.done(venue.operator.openAccount(BUYER, "buyer"));
        venue.done(venue.operator.openAccount(SELLER, "seller"));
        venue.done(venue.operator.deposit(BUYER, Currency.USD, 1_000));
        ExchangeClient gateway = venue.exchange.client(GATEWAY, 1);
        CompletableFuture<CommandOutcome> allowance = gateway.setAllowance(BUYER, SENDER, 1_000, Currency.USD);
        Poll.until("the allowance is set", () -> gateway.poll() >= 0 && allowance.isDone());
        venue.done(allowance);
        venue.operator.addReader((_, _, _, event) -> {
            if (event instanceof ExchangeEvent.Posted entry
                    && List.of(JournalKind.HOLD, JournalKind.HOLD_PAYMENT).contains(entry.kind())) {
                moved.add(entry.amountMicros());
            }
        });
        store = Engine.POSTGRESQL.open(folder);
        lagging = Engine.SQLITE.open(folder);
        lagging.migrate("runtime", StoredStream.MIGRATIONS);
        lagging.migrate("test", List.of(Payments.MIGRATION));
        store.migrate("test", List.of(Payments.MIGRATION));
    }

    @AfterEach
    void closeStores() {
        store.close();
        lagging.close();
    }

    @Override
    public void onResult(Transaction transaction, String tag, ExchangeEvent.CommandResult result) {
        results.add(result.reason());
    }

    @Test
    void paymentsThatTheStoreHasLostAreReportedAndNotRepeated() {
        start();
        copy(store, lagging);
        rent(7);
        assertThat(moved).containsExactly(100L, 30L, 20L);

        copy(lagging, store);
        start();
        results.clear();
        rent(8);
        send(sql -> payments().pay(sql, lease(8), BUYER, SELLER, new Money(30)));
        assertThat(store.transact(StoredProblems::all))
                .singleElement()
                .asString()
                .contains("has lost commits", "(3)");
        assertThat(results).isEmpty();

        store.transact(sql -> {
            StoredProblems.resolve(sql, StoreMark.LOST_COMMITS_SUBJECT);
            return null;
        });
        run();
        assertThat(moved).containsExactly(100L, 30L, 20L, 30L);
        assertThat(results).hasSize(4).containsOnly(RejectReason.NONE);
    }

    @Test
    void aCommandWhoseSendingWasLostIsNotSentAgain() {
        start();
        enqueue(sql -> payments().hold(sql, lease(7), BUYER, new Money(100)));
        copy(store, lagging);
        run();

        copy(lagging, store);
        start();
        assertThat(store.transact(LostCommits::isUndecided)).isTrue();
        assertThat(moved).containsExactly(100L);
    }

    @Test
    void neitherARestartNorAStoreThatWasGivenUpIsALoss() {
        start();
        rent(7);
        start();
        assertThat(store.transact(StoredProblems::all)).isEmpty();

        copy(lagging, store);
        start();
        rent(8);
        assertThat(store.transact(StoredProblems::all)).isEmpty();
        assertThat(moved).hasSize(6);
    }

    private void rent(long id) {
        send(sql -> payments().hold(sql, lease(id), BUYER, new Money(100)));
        send(sql -> payments().pay(sql, lease(id), BUYER, SELLER, new Money(30)));
        send(sql -> payments().release(sql, lease(id), BUYER, new Money(20)));
    }

    private Payments payments() {
        return new Payments(runtime, Currency.USD, () -> 0, Payments.Reference.SUBJECT);
    }

    private static Payment.Subject lease(long id) {
        return new Payment.Subject("LEASE", id, 0);
    }

    private void send(Consumer<Transaction> order) {
        enqueue(order);
        run();
    }

    private void enqueue(Consumer<Transaction> order) {
        runtime.transact(sql -> {
            order.accept(sql);
            return null;
        });
    }

    private void start() {
        runtime = new ServiceRuntime(
                Connection.of(venue.exchange, venue.exchange::feed),
                SENDER,
                null,
                Standby.Timing.of(Duration.ofMillis(150), Duration.ofMillis(450), false),
                Detail.LISTINGS);
        runtime.start(this, store);
        run();
    }

    private void run() {
        for (int step = 0; step < STEPS; step++, nowNs += STEP_NS) {
            runtime.doWork(nowNs);
            venue.steps();
        }
    }

    private static void copy(Store from, Store to) {
        try (Snapshot snapshot = from.snapshot()) {
            snapshot.copyTo(to);
        }
    }
}
