package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.service.RentingService.BUYER;
import static org.calx.service.RentingService.LEASE;
import static org.calx.service.RentingService.SELLER;

import java.nio.file.Path;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.service.store.Engine;
import org.calx.service.store.Snapshot;
import org.calx.service.store.Store;
import org.calx.support.Money;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store in PostgreSQL goes back to an earlier commit, as in a failover to a standby that lagged. */
class LostCommitsTest {
    private final RentingService service = new RentingService();
    private Store store;
    private Store lagging;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = Engine.POSTGRESQL.open(folder);
        lagging = Engine.SQLITE.open(folder);
        ServiceHost.migrate(service, lagging);
        service.start(store);
    }

    @AfterEach
    void closeStores() {
        store.close();
        lagging.close();
    }

    @Test
    void paymentsThatTheStoreHasLostAreReportedAndNotRepeated() {
        copy(store, lagging);
        rent();
        failOver();
        rent();
        service.pay(30);
        assertThat(service.reported()).singleElement().asString().contains("has lost commits");
        assertThat(service.results).isEmpty();
        assertThat(service.moved).containsExactly(100L, 30L, 20L);

        service.consent();

        assertThat(service.paidMicros).isEqualTo(30 + 30);
        assertThat(service.heldMicros).isEqualTo(100 - 30 - 20 - 30);
        assertThat(service.results).hasSize(4).containsOnly(RejectReason.NONE);
        assertThat(store.transact(LostPayments::isEmpty)).isTrue();
    }

    /** The store knows the hold of 100, and has lost the payment of 30. */
    @ParameterizedTest
    @CsvSource({"45, 0", "10, 25", "29, 1", "31, 31"})
    void aRepeatWithOtherAmountsPaysOnlyTheDifference(long firstMicros, long secondMicros) {
        service.hold(100);
        copy(store, lagging);
        service.pay(30);
        failOver();
        service.consent();

        service.pay(firstMicros);
        assertThat(service.paidMicros).isEqualTo(Math.max(30, firstMicros));
        service.start(store);
        service.pay(secondMicros);
        service.release(100 - firstMicros - secondMicros);

        assertThat(service.paidMicros).isEqualTo(firstMicros + secondMicros);
        assertThat(service.heldMicros).isZero();
        assertThat(store.transact(LostPayments::isEmpty)).isTrue();
    }

    @Test
    void aNewHoldIsBackedInFullAlthoughALostOneHasBeenReleased() {
        copy(store, lagging);
        service.hold(100);
        service.release(100);
        failOver();
        service.consent();

        service.hold(100);

        assertThat(service.heldMicros).isEqualTo(100);
    }

    @Test
    void aRejectedRepeatAndAnotherCurrencyUseNothingUp() {
        copy(store, lagging);
        service.hold(100);
        failOver();
        service.consent();

        service.hold(5_000);
        assertThat(service.results).containsExactly(RejectReason.ALLOWANCE_EXCEEDED);
        service.send((sql, payments) -> payments.in(Currency.EUR).hold(sql, LEASE, BUYER, new Money(70)));
        service.hold(120);

        assertThat(service.moved).containsExactly(100L, 70L, 20L);
    }

    @Test
    void aSecondLossDuringTheRepeatPaysNothingTwice() {
        service.hold(100);
        copy(store, lagging);
        service.pay(30);
        failOver();
        service.enqueue((sql, payments) -> payments.pay(sql, LEASE, BUYER, SELLER, new Money(45)));
        copy(store, lagging);
        service.consent();

        failOver();
        service.consent();

        assertThat(service.results).containsExactly(RejectReason.NONE);
        assertThat(service.moved).containsExactly(100L, 30L, 15L);
    }

    @Test
    void aCommandWhoseSendingWasLostIsNotSentAgain() {
        service.enqueue((sql, payments) -> payments.hold(sql, LEASE, BUYER, new Money(100)));
        copy(store, lagging);
        service.run();

        failOver();
        assertThat(store.transact(LostCommits::isUndecided)).isTrue();
        service.consent();
        assertThat(service.results).containsExactly(RejectReason.NONE);
        assertThat(service.moved).containsExactly(100L);
    }

    @Test
    void aLostExchangeForPhysicalIsReported() {
        copy(store, lagging);
        service.exchangeForPhysical();
        assertThat(service.results).containsExactly(RejectReason.NONE);
        assertThat(service.reported()).isEmpty();

        failOver();

        assertThat(service.reported()).singleElement().asString().contains("has lost commits");
    }

    @Test
    void neitherARestartNorAStoreThatWasGivenUpIsALoss() {
        rent();
        service.start(store);
        assertThat(service.reported()).isEmpty();

        failOver();
        rent();
        assertThat(service.reported()).isEmpty();
        assertThat(service.moved).hasSize(6);
    }

    private void rent() {
        service.hold(100);
        service.pay(30);
        service.release(20);
    }

    private void failOver() {
        copy(lagging, store);
        service.start(store);
    }

    private static void copy(Store from, Store to) {
        try (Snapshot snapshot = from.snapshot()) {
            snapshot.copyTo(to);
        }
    }
}
