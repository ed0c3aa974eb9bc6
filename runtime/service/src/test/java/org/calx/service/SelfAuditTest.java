package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.service.RentingService.BUYER;
import static org.calx.service.RentingService.SELLER;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.calx.model.Currency;
import org.calx.report.Seeds;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.service.method.ServiceApi;
import org.calx.service.money.Payment;
import org.calx.service.money.Payments;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Deals;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.Journal;
import org.calx.service.money.journal.JournalApi;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Period;
import org.calx.service.money.journal.Pocket;
import org.calx.service.money.journal.SelfAudit;
import org.calx.service.recovery.DealHooks;
import org.calx.service.recovery.Recovery;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.recovery.RecoveryApi.OpenItemView;
import org.calx.service.store.Engine;
import org.calx.service.store.Snapshot;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.support.Money;
import org.calx.view.Detail;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The journals and the audit of a small service on the real core. A map stands for its documents. */
class SelfAuditTest implements Deals, DealHooks {
    private static final DealId LEASE = new DealId("lease", 5);
    private static final DealId CONTRACT = new DealId("contract", 5);

    private final RentingService service = new RentingService();
    private final Map<DealId, Long> documents = new HashMap<>();

    @TempDir
    private Path folder;

    private Store store;
    private ServiceApi api;
    private Recovery recovery;

    @Override
    public List<DealId> open(Transaction sql) {
        return List.of(LEASE, CONTRACT);
    }

    @Override
    public Map<String, Long> heldMicros(Transaction sql, DealId deal) {
        return Map.of("rent", documents.getOrDefault(deal, 0L));
    }

    @Override
    public boolean sharesReferences() {
        return true;
    }

    @Override
    public Currency currency(String purpose, long units) {
        return Currency.USD;
    }

    @Override
    public boolean isOpen(Transaction sql, String key) {
        return true;
    }

    @AfterEach
    void closeStore() {
        Optional.ofNullable(store).ifPresent(Store::close);
    }

    @Test
    void aLegMovesOnlyWhatTheExchangeCanMove() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Leg("rent", Pocket.cash(BUYER), Pocket.cash(SELLER), 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Leg("rent", Pocket.cash(SELLER), rent(LEASE), 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Leg("rent", rent(LEASE), Pocket.owed(SELLER), 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Leg("rent", rent(LEASE), Pocket.cash(SELLER), -1));
    }

    @ParameterizedTest
    @EnumSource
    void randomEntriesAndRestartsLeaveNoDifferenceAtAnyMoment(Engine engine) {
        begin(engine);
        Random random = Seeds.random();
        long paidMicros = 0;
        for (int step = 0; step < 60; step++) {
            DealId deal = random.nextBoolean() ? LEASE : CONTRACT;
            long micros = random.nextLong(documents.get(deal) / 4 + 1);
            switch (random.nextInt(7)) {
                case 0 -> service.enqueue((sql, payments) -> requestHold(new Journal(payments, sql), deal, 10));
                case 1 -> service.enqueue(this::postHolds);
                case 2 -> post(deal, Pocket.cash(BUYER), micros);
                case 3 -> post(deal, rent(deal.equals(LEASE) ? CONTRACT : LEASE), micros);
                case 4 -> service.start(store);
                default -> {
                    post(deal, Pocket.cash(SELLER), micros);
                    paidMicros += micros;
                }
            }
            service.run(random.nextInt(3));
            assertThat(recovery.auditAll()).isEmpty();
        }
        service.run();
        service.send(this::postHolds);

        assertThat(service.paidMicros).isEqualTo(paidMicros);
        assertThat(service.heldMicros).isEqualTo(documents.get(LEASE) + documents.get(CONTRACT));
    }

    @ParameterizedTest
    @EnumSource
    void aWrongBalanceFreezesOnlyItsDealUntilItIsBooked(Engine engine) {
        begin(engine);
        store.transact(sql -> sql.update("UPDATE calx_pocket SET micros = 90 WHERE deal_kind = 'lease'"));
        service.start(store);
        pay(LEASE, 30);
        pay(CONTRACT, 7);

        assertThat(service.reported().toString()).contains("lease 5", "calx venue recover");
        assertThat(service.paidMicros).isEqualTo(7);
        assertThatThrownBy(() -> service.decide(service.items().getLast(), ItemDecision.BOOK))
                .hasMessageContaining("must wait");

        service.decide(ItemDecision.BOOK);

        assertThat(service.paidMicros).isEqualTo(37);
        assertThat(service.reported()).isEmpty();
        assertThat(amounts(JournalApi.OWN, BUYER)).containsExactly(30L, 100L);
        assertThat(amounts(JournalApi.OWN, SELLER)).containsExactly(30L);
        assertThat(amounts(JournalApi.OWN, 99)).isEmpty();
        assertThat(amounts(JournalApi.FULL, 99)).containsExactly(30L, 100L);
    }

    @Test
    void aFigureThatTheJournalCannotRestoreIsAdjustedOpenlyAndThenAtTheExchange() {
        begin(Engine.SQLITE);
        for (long micros : List.of(60L, 130L)) {
            documents.put(LEASE, micros);
            assertThat(recovery.auditAll()).hasSize(1);
            assertThat(service.items().getFirst().book().orElseThrow()).contains("rent", "changes the journal");

            service.decide(ItemDecision.BOOK);
            assertThat(service.items()).extracting(OpenItemView::deal).containsExactly("account 1");
            service.decide(ItemDecision.BOOK);

            assertThat(service.heldMicros).isEqualTo(100 + micros);
            assertThat(recovery.auditAll()).isEmpty();
            assertThat(service.reported()).isEmpty();
        }
    }

    @Test
    void aDismissedDifferenceIsReportedAgainOnlyIfItChanges() {
        begin(Engine.SQLITE);
        documents.put(LEASE, 101L);
        recovery.auditAll();
        pay(LEASE, 30);
        service.decide(ItemDecision.DISMISS);

        assertThat(service.paidMicros).isEqualTo(30);
        assertThat(recovery.auditAll()).isEmpty();

        documents.merge(LEASE, 1L, Long::sum);
        assertThat(recovery.auditAll()).hasSize(1);
    }

    @Test
    void spendingAnotherDealsCashIsFoundAlthoughAllSumsAgree() {
        begin(Engine.SQLITE);
        pay(LEASE, 130);

        assertThat(recovery.auditAll()).singleElement().asString().contains("lease 5", "overdrawn");
        assertThat(service.items().getFirst().book()).isEmpty();
    }

    @Test
    void aStuckPaymentIsNoDifferenceButOneWithoutAnEntryIs() {
        begin(Engine.SQLITE);
        post(LEASE, Pocket.cash(99), 30);
        service.run();
        assertThat(recovery.auditAll()).isEmpty();

        service.pay(1);
        assertThat(recovery.auditAll()).singleElement().asString().contains("account 1", "0.000001 USD less");
    }

    @Test
    void theRoundsReachTheEndOfALongJournalAndWriteOnlyItsCheckpoint() {
        begin(Engine.SQLITE);
        Entry move = new Entry(
                LEASE, "funding", Period.NONE, Currency.USD, List.of(new Leg("rent", rent(LEASE), rent(LEASE), 1)));
        service.send((sql, payments) -> Collections.nCopies(450, move).forEach(new Journal(payments, sql)::post));
        long changes = service.storeChanges();
        service.run(RentingService.STEPS_PER_MINUTE * 2);
        assertThat(service.storeChanges()).as("one checkpoint").isEqualTo(changes + 1);

        documents.put(LEASE, 99L);
        service.run(RentingService.STEPS_PER_MINUTE * 2);
        assertThat(service.items()).extracting(OpenItemView::deal).containsExactly("lease 5");
    }

    @Test
    void oneSliceDoesNotReadManyLongJournals() {
        begin(Engine.SQLITE);
        for (int number = 1; number <= 10; number++) {
            DealId bid = new DealId("bid", number);
            Leg leg = new Leg("rent", Pocket.cash(BUYER), rent(bid), 1);
            Entry hold = new Entry(bid, "hold", Period.NONE, Currency.USD, List.of(leg));
            service.enqueue(
                    (sql, payments) -> Collections.nCopies(150, hold).forEach(new Journal(payments, sql)::post));
        }

        // No document explains these holds, so each checked bid gets an item.
        recovery.doWork(Long.MAX_VALUE / 2);

        assertThat(service.items())
                .filteredOn(item -> item.deal().startsWith("bid"))
                .hasSizeBetween(1, 3);
    }

    @ParameterizedTest
    @EnumSource
    void aLostPaymentOfLease5LeavesContract5AloneAndIsNoDifference(Engine engine) throws IOException {
        begin(engine);
        lose(() -> pay(LEASE, 30));
        pay(LEASE, 45);
        pay(CONTRACT, 7);

        assertThat(recovery.auditAll()).isEmpty();
        assertThat(service.items()).extracting(OpenItemView::deal).containsExactly("lease 5");
        assertThat(service.paidMicros).isEqualTo(37);

        service.decide(ItemDecision.BOOK);

        assertThat(service.paidMicros).isEqualTo(52);
        assertThat(recovery.auditAll()).isEmpty();
        assertThat(service.reported()).isEmpty();
    }

    @Test
    void aLossAcrossTheUpgradeIsOneItemAndNothingIsPaidTwice() throws IOException {
        begin(Engine.SQLITE);
        lose(() -> {
            service.send((sql, payments) -> payments.pay(sql, label(LEASE).subject(), BUYER, SELLER, new Money(10)));
            pay(LEASE, 20);
        });
        pay(LEASE, 45);
        assertThat(service.items()).hasSize(1);

        service.decide(ItemDecision.BOOK);

        assertThat(service.paidMicros).isEqualTo(45);
        assertThat(recovery.auditAll()).isEmpty();
    }

    @Test
    void aLostPaymentOfAnEarlierReleaseCountsForTheDealThatRepeatsIt() throws IOException {
        begin(Engine.SQLITE);
        lose(() -> service.send(
                (sql, payments) -> payments.pay(sql, label(LEASE).subject(), BUYER, SELLER, new Money(10))));
        pay(LEASE, 45);
        assertThat(service.paidMicros).isEqualTo(10);

        service.decide(ItemDecision.BOOK);

        assertThat(service.paidMicros).isEqualTo(45);
        assertThat(service.reported()).isEmpty();
    }

    /** Starts the service, and holds 100 micros for each deal. */
    private void begin(Engine engine) {
        service.detail = Detail.ACCOUNTS;
        service.answersLater = true;
        service.onCreate = runtime -> {
            api = new ServiceApi("test");
            recovery = runtime.recovery();
            recovery.useDeals(this);
            SelfAudit.declare(runtime, api, this);
        };
        store = engine.open(folder);
        service.start(store);
        service.send((sql, payments) -> open(sql).forEach(deal -> requestHold(new Journal(payments, sql), deal, 100)));
        service.send(this::postHolds);
    }

    /** Backs the store up, does something, and goes on with the backup. */
    private void lose(Runnable lost) throws IOException {
        Path backup = folder.resolve("backup.db");
        try (Snapshot snapshot = store.snapshot()) {
            snapshot.writeTo(backup, copy -> ServiceHost.migrate(service, copy));
        }
        Map<DealId, Long> kept = Map.copyOf(documents);
        lost.run();
        store.close();
        documents.putAll(kept);
        store = Store.sqlite(backup);
        service.start(store);
    }

    private static void requestHold(Journal journal, DealId deal, long micros) {
        journal.requestHold(deal, "hold", BUYER, micros, label(deal));
    }

    private void postHolds(Transaction sql, Payments payments) {
        for (Payment answer : payments.takeAnswers(sql)) {
            if (answer.step() == Payment.Step.HOLD && answer.isDone()) {
                DealId deal =
                        new DealId(answer.subject().purpose(), answer.subject().id());
                Leg leg = new Leg(
                        "rent", Pocket.cash(BUYER), rent(deal), answer.amount().micros());
                new Journal(payments, sql).post(new Entry(deal, "hold", Period.NONE, Currency.USD, List.of(leg)));
                documents.merge(deal, leg.micros(), Long::sum);
            }
        }
    }

    private void pay(DealId deal, long micros) {
        post(deal, Pocket.cash(SELLER), micros);
        service.run();
    }

    private void post(DealId deal, Pocket to, long micros) {
        Entry entry = new Entry(
                deal,
                "usage",
                new Period(0, 3_600, 0),
                Currency.USD,
                List.of(new Leg("usage", rent(deal), to, micros)));
        service.enqueue((sql, payments) -> new Journal(payments, sql).post(entry, _ -> label(deal)));
        documents.merge(deal, -micros, Long::sum);
        if (to.isHeld()) {
            documents.merge(to.deal(), micros, Long::sum);
        }
    }

    /** Returns the micros of the lease's legs that a caller sees, read one entry at a time. */
    private List<Long> amounts(String method, int accountId) {
        List<Long> amounts = new ArrayList<>();
        Optional<Long> beforeId = Optional.empty();
        do {
            var query = new JournalApi.EntryQuery("lease", Optional.of(5L), beforeId, 1);
            var answer = api.call(
                    "private/test." + method, Caller.account(accountId, "key"), ApiJson.MAPPER.valueToTree(query));
            answer.findValues("amount")
                    .forEach(amount ->
                            amounts.add(Money.exact(amount.decimalValue()).micros()));
            beforeId = ApiJson.MAPPER
                    .treeToValue(answer, JournalApi.EntryPage.class)
                    .nextBeforeId();
        } while (beforeId.isPresent());
        return amounts;
    }

    private static Pocket rent(DealId deal) {
        return Pocket.held(deal, "rent", BUYER);
    }

    private static Journal.Label label(DealId deal) {
        return new Journal.Label(
                new Payment.Subject(deal.kind(), deal.number(), 0),
                PaymentPurpose.of("rent", deal.kind(), deal.number()));
    }
}
