package org.calx.acceptance.simulator.venue.money;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.event.ExchangeEvent;
import org.calx.core.ledger.HouseAccount;
import org.calx.model.JournalKind;
import org.calx.model.WithdrawalStatus;

/** The sums of the log's journal entries in the venue's currency, up to the latest event. */
final class Ledger implements Check {
    static final int MICRO_DIGITS = 6;

    private enum Sum {
        CASH,
        HELD,
        PAID_IN,
        FROM_SERVICES,
        FEES
    }

    private record Key(Sum sum, int accountId) {}

    private final World world;
    private final Map<Key, Long> micros = new HashMap<>();
    private final Map<List<Integer>, Long> holds = new HashMap<>();
    private final Map<Integer, TreeMap<Long, Long>> balances = new HashMap<>();
    private final Map<List<Integer>, Long> gainsMicros = new HashMap<>();
    private ExchangeEvent.HoldChanged lastHold;
    private int read;

    Ledger(World world) {
        this.world = world;
    }

    BigDecimal cash(int accountId) {
        return get(Sum.CASH, accountId);
    }

    /** The cash after a journal entry that has been read. */
    BigDecimal cashAfter(int accountId, long journalId) {
        Map.Entry<Long, Long> last =
                balances.getOrDefault(accountId, new TreeMap<>()).floorEntry(journalId);
        return BigDecimal.valueOf(last == null ? 0 : last.getValue(), MICRO_DIGITS);
    }

    BigDecimal held(int accountId) {
        return get(Sum.HELD, accountId);
    }

    /** Deposits less paid withdrawals. */
    BigDecimal paidIn(int accountId) {
        return get(Sum.PAID_IN, accountId);
    }

    /** Exchange fees less rebates. */
    BigDecimal fees(int accountId) {
        return get(Sum.FEES, accountId);
    }

    /** What services have paid to the venue. */
    BigDecimal commissions() {
        return get(Sum.FROM_SERVICES, HouseAccount.FEES);
    }

    /** What one service holds of an account. */
    long heldMicros(int accountId, int agentId) {
        readEvents();
        return holds.getOrDefault(List.of(accountId, agentId), 0L);
    }

    /** What an account has received through one service, less what it has paid. */
    long gainedMicros(int accountId, int agentId) {
        readEvents();
        return gainsMicros.getOrDefault(List.of(accountId, agentId), 0L);
    }

    @Override
    public void afterRepair(Incident incident) {
        if (incident.kind() == Incident.Kind.RESTORE) {
            gainsMicros.clear();
            micros.clear();
            holds.clear();
            balances.clear();
            read = 0;
        }
    }

    private BigDecimal get(Sum sum, int accountId) {
        readEvents();
        return BigDecimal.valueOf(micros.getOrDefault(new Key(sum, accountId), 0L), MICRO_DIGITS);
    }

    private void readEvents() {
        List<LoggedEvent> events = world.venue().events();
        String currency = world.setup().currency();
        while (read < events.size()) {
            switch (events.get(read++).event()) {
                case ExchangeEvent.Posted entry
                when currency.equals(entry.currency().name()) -> {
                    post(entry, entry.debitAccountId(), entry.creditAccountId(), -entry.amountMicros());
                    post(entry, entry.creditAccountId(), entry.debitAccountId(), entry.amountMicros());
                }
                case ExchangeEvent.HoldChanged hold
                when currency.equals(hold.currency().name()) -> {
                    lastHold = hold;
                    Long before = holds.put(List.of(hold.accountId(), hold.agentSenderId()), hold.heldMicros());
                    long changeMicros = hold.heldMicros() - (before == null ? 0 : before);
                    add(Sum.HELD, hold.accountId(), changeMicros);
                    add(Sum.HELD, HouseAccount.HELD, changeMicros);
                }
                case ExchangeEvent.WithdrawalChanged paid
                when currency.equals(paid.currency().name()) && paid.status() == WithdrawalStatus.PAID ->
                    add(Sum.PAID_IN, paid.accountId(), -paid.amountMicros());
                default -> {}
            }
        }
    }

    private void post(ExchangeEvent.Posted entry, int accountId, int otherId, long changeMicros) {
        add(Sum.CASH, accountId, changeMicros);
        balances.computeIfAbsent(accountId, _ -> new TreeMap<>())
                .put(entry.journalId(), micros.get(new Key(Sum.CASH, accountId)));
        if (otherId == HouseAccount.BANK) {
            add(Sum.PAID_IN, accountId, changeMicros);
        } else if (entry.kind() == JournalKind.HOLD_PAYMENT) {
            add(Sum.FROM_SERVICES, accountId, changeMicros);
            int ownerId = changeMicros < 0 ? lastHold.accountId() : accountId;
            gainsMicros.merge(List.of(ownerId, lastHold.agentSenderId()), changeMicros, Long::sum);
        } else if (otherId == HouseAccount.FEES) {
            add(Sum.FEES, accountId, -changeMicros);
        }
    }

    private void add(Sum sum, int accountId, long changeMicros) {
        micros.merge(new Key(sum, accountId), changeMicros, Long::sum);
    }
}
