package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.calx.api.client.OrderRequest;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.service.store.Engine;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.testkit.venue.SmallVenue;
import org.calx.view.Detail;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a busy market costs a service's store, and what still does not wait. */
class OrderBatchesTest {
    private static final int SENDER = 9;
    private static final long STEP_NS = Duration.ofMillis(10).toNanos();
    private static final int STEPS_PER_SECOND = 100;

    @TempDir
    Path folder;

    private final Market market = new Market();
    private final List<Long> sequences = new ArrayList<>();
    private final List<ExchangeEvent> events = new ArrayList<>();
    private Store store;
    private ServiceRuntime runtime;
    private int commits;
    private long nowNs;

    private static final class Market extends SmallVenue {
        Connection connection() {
            return Connection.of(exchange, exchange::feed);
        }

        /** Two orders, which trade. */
        void trade(Side side) {
            makerOrder(side == Side.BUY ? Side.SELL : Side.BUY, 250, 1);
            done(operator.submitOrder(OrderRequest.limit(TRADER_ACCOUNT, INSTRUMENT, side, 250, 1)));
        }

        long deposit() {
            return done(operator.deposit(TRADER_ACCOUNT, Currency.USD, 1)).eventSequence();
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aSingleTradeIsStoredAtOnceAndARunOfThemInFewCommits() {
        start(true);
        market.trade(Side.BUY);
        cycle();
        assertThat(cursor()).isEqualTo(market.lastEventSequence());

        trade(3 * STEPS_PER_SECOND);
        commits = 0;
        trade(STEPS_PER_SECOND);
        assertThat(commits).as("in a second").isEqualTo(4);

        rest(Lull.PAUSE_NS + STEP_NS);
        assertThat(sequences)
                .isEqualTo(LongStream.rangeClosed(1, market.lastEventSequence())
                        .boxed()
                        .toList());
    }

    @Test
    void aCallerAndADepositDoNotWaitForABatch() {
        start(true);
        trade(3 * STEPS_PER_SECOND);
        AtomicLong seenByCall = new AtomicLong();
        for (int call = 0; call < 3; call++) {
            market.trade(Side.BUY);
            runtime.execute(() -> seenByCall.set(cursor()));
            cycle();
            assertThat(seenByCall).hasValue(market.lastEventSequence());

            market.trade(Side.SELL);
            long deposit = market.deposit();
            cycle();
            assertThat(cursor()).isEqualTo(deposit);
        }
    }

    @Test
    void aServiceThatSkipsOrdersStoresOnlyItsCursorOnceASecond() {
        start(false);
        events.clear();
        commits = 0;
        trade(3 * STEPS_PER_SECOND);
        assertThat(commits).isEqualTo(3);
        assertThat(events).hasSize(3).hasOnlyElementsOfType(ExchangeEvent.CommandResult.class);

        events.clear();
        market.deposit();
        market.trade(Side.BUY);
        cycle();
        assertThat(cursor()).isEqualTo(market.lastEventSequence());
        assertThat(events)
                .filteredOn(event -> event instanceof ExchangeEvent.Posted)
                .extracting(event -> ((ExchangeEvent.Posted) event).kind())
                .containsExactly(JournalKind.DEPOSIT);
        assertThat(runtime.venue().lastSequence()).as("its view").isEqualTo(market.lastEventSequence());
    }

    private void start(boolean followsOrders) {
        market.done(market.operator.registerSender(SENDER, SenderRole.OPERATOR, 0));
        store = Engine.SQLITE.open(folder);
        Standby.Timing timing = Standby.Timing.of(Duration.ofHours(1), Duration.ofHours(3), false);
        runtime = new ServiceRuntime(market.connection(), SENDER, null, timing, Detail.ACCOUNTS);
        Service service = new Service() {
            @Override
            public boolean followsOrders() {
                return followsOrders;
            }

            @Override
            public void onEvent(Transaction transaction, long sequence, long timestampNs, ExchangeEvent event) {
                sequences.add(sequence);
                events.add(event);
            }

            @Override
            public void beforeCommit(Transaction transaction) {
                commits++;
            }
        };
        runtime.start(service, store);
        rest(Lull.SKIPPED_COMMIT_DELAY_NS / 2);
    }

    private void trade(int steps) {
        for (int step = 0; step < steps; step++) {
            market.trade(step % 2 == 0 ? Side.BUY : Side.SELL);
            cycle();
        }
    }

    private void rest(long durationNs) {
        for (long endNs = nowNs + durationNs; nowNs < endNs; ) {
            cycle();
        }
    }

    private void cycle() {
        runtime.doWork(nowNs, true);
        nowNs += STEP_NS;
    }

    private long cursor() {
        return store.transact(sql -> sql.number("SELECT last_event FROM calx_cursor"));
    }
}
