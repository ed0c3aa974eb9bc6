package org.calx.view.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.calx.api.client.EventFeed;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.DeliveryChanged;
import org.calx.model.Currency;
import org.calx.model.DeliveryStatus;
import org.calx.model.JournalKind;
import org.calx.model.MoveReason;
import org.calx.model.RejectReason;
import org.calx.report.Seeds;
import org.calx.view.AccountView;
import org.calx.view.Detail;
import org.calx.view.Obligations;
import org.calx.view.Transaction;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** Whatever members, holders and operators do, the promises of the clearing house hold in its events. */
class ClearingHouseTest {
    private static final int DAYS = 5;
    private static final int FIXED_SEEDS = 3;
    private static final long DAY_NS = 86_400_000_000_000L;

    private final Set<Object> reached = new HashSet<>();

    @Test
    void nothingIsMadeOrLostAndEverySeedReplays() {
        LongStream.rangeClosed(1, Integer.getInteger("calx.seeds", FIXED_SEEDS)).forEach(this::run);
        assertThat(reached)
                .contains((Object[]) MoveReason.values())
                .contains((Object[]) DeliveryStatus.values())
                .contains(JournalKind.COMMISSION, JournalKind.MEMBER_GUARANTEE, RejectReason.CLIENT_MONEY);
        run(Seeds.get());
    }

    private void run(long seed) {
        System.out.println("ClearingHouseTest seed " + seed + " (repeat with -Dcalx.seed)");
        RandomClearingHouse house = new RandomClearingHouse(seed);
        RandomClearingHouse restarted = new RandomClearingHouse(seed);
        for (int day = 0; day < DAYS; day++) {
            house.runDay(() -> {});
            restarted.runDay(restarted.exchange::restart);
        }
        assertThat(restarted.exchange.stateDigest()).isEqualTo(house.exchange.stateDigest());
        assertThat(restarted.exchange.events()).isEqualTo(house.exchange.events());
        Judge judge = new Judge(house.ownSettlements);
        house.exchange.feed(0).poll(judge, Integer.MAX_VALUE);
        house.mirror.accounts().all().forEach(ClearingHouseTest::assertExplained);
        assertSameFromAnImage(house);
    }

    /** An account's transactions sum to its cash. */
    private static void assertExplained(AccountView account) {
        List<Transaction> all = new ArrayList<>();
        account.transactionsNewestFirst().forEachRemaining(all::add);
        assertThat(all).noneMatch(transaction -> transaction.kind == Transaction.Kind.OTHER);
        assertThat(all.stream().mapToLong(Transaction::changeMicros).sum())
                .isEqualTo(account.balanceMicros(Currency.USD));
    }

    private static void assertSameFromAnImage(RandomClearingHouse house) {
        VenueMirror late = new VenueMirror(Detail.ACCOUNTS);
        EventFeed feed = house.exchange.feed(house.exchange.events());
        while (!late.isReady()) {
            house.requestImage();
            feed.poll(late, Integer.MAX_VALUE);
        }
        assertThat(rows(late)).isEqualTo(rows(house.mirror));
    }

    private static List<Object> rows(VenueMirror mirror) {
        Obligations known = mirror.obligations();
        List<Object> rows = new ArrayList<>(known.capacities());
        rows.add(known.assignments());
        known.deliveries().values().stream()
                .filter(each -> each.escrowMicros() != 0)
                .forEach(rows::add);
        for (int id = 1; id <= RandomClearingHouse.ACCOUNTS; id++) {
            rows.add(List.of(known.giveUps(id), known.instructions(id), known.backstops(id)));
            rows.add(mirror.accounts().get(id).deferred().byDay(Currency.USD));
        }
        rows.add(mirror.listings().product(1).paymentDays());
        mirror.listings().instruments().forEach(each -> rows.add(each.exerciseStyle() + " " + each.deliveryTerms()));
        return rows;
    }

    /** Keeps books of its own. */
    private final class Judge implements EventReader {
        private final long[] advancedMicros = new long[RandomClearingHouse.ACCOUNTS + 1];
        private final Map<String, Long> feesMicros = new HashMap<>();
        private final Map<String, Long> movedLots = new HashMap<>();
        private final Map<Long, DeliveryChanged> deliveries = new HashMap<>();
        private final Set<Long> ownSettlements;
        private long paidMicros;
        private boolean hasPosted;

        Judge(Set<Long> ownSettlements) {
            this.ownSettlements = ownSettlements;
        }

        @Override
        public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
            switch (event) {
                case ExchangeEvent.PositionMoved e -> {
                    reached.add(e.reason());
                    movedLots.merge(e.instrumentId() + " at " + e.priceMicros(), e.changeLots(), Long::sum);
                }
                case ExchangeEvent.Posted e -> posted(e, sequence, timestampNs / DAY_NS);
                case DeliveryChanged e -> delivered(e);
                case ExchangeEvent.CommandResult e -> {
                    reached.add(e.reason());
                    assertThat(movedLots.values()).allMatch(lots -> lots == 0);
                    assertThat(e.reason() == RejectReason.NONE || !hasPosted && movedLots.isEmpty())
                            .as("a refusal moves nothing")
                            .isTrue();
                    movedLots.clear();
                    hasPosted = false;
                }
                default -> {}
            }
        }

        private void posted(ExchangeEvent.Posted entry, long sequence, long day) {
            reached.add(entry.kind());
            hasPosted = true;
            int from = entry.debitAccountId();
            int to = entry.creditAccountId();
            paidMicros += entry.kind() == JournalKind.DELIVERY_PAYMENT ? entry.amountMicros() : 0;
            if (!Set.of(JournalKind.TRANSFER, JournalKind.COMMISSION, JournalKind.MEMBER_GUARANTEE)
                    .contains(entry.kind())) {
                return;
            }
            assertThat(Math.max(from, to)).as("accounts of the member alone").isLessThan(7);
            if (from <= 2) {
                advancedMicros[to] += entry.amountMicros();
            } else if (to > 2) {
                assertThat(List.of(from, to)).as("the pool").containsOnly(4, 5);
            } else if (entry.kind() == JournalKind.COMMISSION) {
                assertThat(feesMicros.merge(from + " on " + day, entry.amountMicros(), Long::sum))
                        .isLessThanOrEqualTo(RandomClearingHouse.DAILY_FEE_MICROS);
            } else {
                // Only the client itself may pay more than it was advanced.
                advancedMicros[from] -= ownSettlements.contains(sequence)
                        ? Math.min(advancedMicros[from], entry.amountMicros())
                        : entry.amountMicros();
                assertThat(entry.kind()).isEqualTo(JournalKind.TRANSFER);
                assertThat(advancedMicros[from]).isNotNegative();
            }
        }

        private void delivered(DeliveryChanged now) {
            reached.add(now.status());
            deliveries.put(now.deliveryId(), now);
            long hours =
                    now.status() == DeliveryStatus.RUNNING ? now.meteredHours() : RandomClearingHouse.FORWARD_HOURS;
            assertThat(now.deliveredGpuHours() + now.shortGpuHours() + now.failedGpuHours())
                    .isEqualTo(hours * now.gpus());
            long earned = deliveries.values().stream()
                    .mapToLong(each -> each.deliveredGpuHours() * each.priceMicros())
                    .sum();
            long held = deliveries.values().stream()
                    .mapToLong(DeliveryChanged::escrowMicros)
                    .sum();
            assertThat(earned - paidMicros).as("what sellers wait for").isBetween(0L, held);
        }
    }
}
