package org.calx.lab.chaos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.collections.IntArrayList;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;
import org.calx.model.ShortText;
import org.calx.model.Side;

/**
 * What one member has recorded, from the first event on, and what is wrong with it by itself: a gap or repeat in the
 * numbers, a command done twice, a posting that does not follow from the balances before it, a position that the trades do
 * not explain.
 */
final class StreamRecord implements EventReader {
    /** Results of commands that the core neither executed nor remembers, so that each resend gets a result of its own. */
    private static final Set<RejectReason> NOT_ADMITTED = Set.of(
            RejectReason.VENUE_NOT_OPEN,
            RejectReason.UNKNOWN_SENDER,
            RejectReason.STALE_EPOCH,
            RejectReason.COMMAND_TOO_OLD,
            RejectReason.SIGNATURE_MISSING,
            RejectReason.SIGNATURE_INVALID,
            RejectReason.OUTCOME_UNKNOWN);

    /** A ledger account in a currency. */
    private record Purse(int accountId, Currency currency) {}

    /** An account's position. */
    private record Holding(int accountId, int instrumentId) {}

    /** A sender's command. */
    private record Command(int senderId, int epoch, long sequence) {}

    /** An owner's order. */
    private record OwnOrder(int accountId, String clientOrderId) {}

    private final List<String> faults = new ArrayList<>();
    private final Set<Command> done = new HashSet<>();
    private final Map<OwnOrder, List<Long>> accepted = new HashMap<>();
    private final Map<Purse, Long> balances = new HashMap<>();
    private final Map<Holding, Long> traded = new HashMap<>();
    private final Map<Holding, Long> told = new HashMap<>();
    private final Map<Integer, String> symbols = new TreeMap<>();
    private final Set<Integer> spreads = new HashSet<>();
    private long lastSequence;

    /** One for each event, from the first on. */
    private final IntArrayList hashes = new IntArrayList();

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (sequence != lastSequence + 1) {
            faults.add("event " + sequence + " follows " + lastSequence);
        }
        lastSequence = sequence;
        hashes.addInt(hash(timestampNs, event));
        switch (event) {
            case ExchangeEvent.CommandResult result -> onResult(result);
            case ExchangeEvent.OrderAccepted order -> onAccepted(order);
            case ExchangeEvent.InstrumentListed listed -> onListed(listed.instrument());
            case ExchangeEvent.Trade trade -> onTrade(trade);
            case ExchangeEvent.BlockTraded block ->
                fill(block.instrumentId(), block.buyerAccountId(), block.sellerAccountId(), block.quantityLots());
            case ExchangeEvent.PositionChanged position ->
                told.put(new Holding(position.accountId(), position.instrumentId()), position.positionLots());
            case ExchangeEvent.Posted posted -> onPosted(posted);
            default -> {}
        }
    }

    /** A search for a sender's epoch has no number of a command. */
    private void onResult(ExchangeEvent.CommandResult result) {
        if (result.sequence() <= 0 || NOT_ADMITTED.contains(result.reason())) {
            return;
        }
        Command command = new Command(result.senderId(), result.epoch(), result.sequence());
        if (!result.duplicate() && !done.add(command)) {
            faults.add(command + " was done twice");
        }
    }

    private void onAccepted(ExchangeEvent.OrderAccepted order) {
        String own = ShortText.text(order.clientOrderIdHigh(), order.clientOrderIdLow());
        if (!own.isEmpty()) {
            accepted.computeIfAbsent(new OwnOrder(order.accountId(), own), unused -> new ArrayList<>())
                    .add(order.orderId());
        }
    }

    private void onListed(InstrumentSpec instrument) {
        symbols.put(instrument.instrumentId(), instrument.symbol());
        if (instrument.spread() != null) {
            spreads.add(instrument.instrumentId());
        }
    }

    /** Nobody holds a spread: the trades of its legs are told too. */
    private void onTrade(ExchangeEvent.Trade trade) {
        if (spreads.contains(trade.instrumentId())) {
            return;
        }
        long lots = trade.aggressorSide() == Side.BUY ? trade.quantityLots() : -trade.quantityLots();
        fill(trade.instrumentId(), trade.aggressorAccountId(), trade.restingAccountId(), lots);
    }

    /** The first account buys from the second, or sells to it with negative lots. */
    private void fill(int instrumentId, int accountId, int otherAccountId, long lots) {
        traded.merge(new Holding(accountId, instrumentId), lots, Long::sum);
        traded.merge(new Holding(otherAccountId, instrumentId), -lots, Long::sum);
    }

    private void onPosted(ExchangeEvent.Posted posted) {
        move(posted, posted.debitAccountId(), -posted.amountMicros(), posted.debitBalanceMicros());
        move(posted, posted.creditAccountId(), posted.amountMicros(), posted.creditBalanceMicros());
    }

    private void move(ExchangeEvent.Posted posted, int accountId, long amountMicros, long balanceMicros) {
        long expected = balances.merge(new Purse(accountId, posted.currency()), amountMicros, Long::sum);
        if (expected != balanceMicros) {
            faults.add("journal entry " + posted.journalId() + " leaves account " + accountId + " with " + balanceMicros
                    + ", the entries before it make " + expected);
        }
    }

    /** The stream has been read: lets go of what only reading needed, and of the orders unless they are asked for. */
    void end(boolean keepsOrders) {
        done.clear();
        if (!keepsOrders) {
            accepted.clear();
        }
    }

    /** What is wrong with this stream by itself; no market may have expired in it. */
    List<String> faults() {
        List<String> all = new ArrayList<>(faults);
        Set<Holding> holdings = new HashSet<>(traded.keySet());
        holdings.addAll(told.keySet());
        for (Holding holding : holdings) {
            long fills = traded.getOrDefault(holding, 0L);
            long position = told.getOrDefault(holding, 0L);
            if (fills != position) {
                all.add(holding + " is " + position + " lots, the fills make " + fills);
            }
        }
        for (Currency currency : Currency.values()) {
            long sum = balances.entrySet().stream()
                    .filter(entry -> entry.getKey().currency() == currency)
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            if (sum != 0) {
                all.add("the ledger in " + currency + " sums to " + sum);
            }
        }
        return all;
    }

    /** The exchange's ids of an owner's order, in the order in which it was accepted: normally one. */
    List<Long> accepted(int accountId, String clientOrderId) {
        return accepted.getOrDefault(new OwnOrder(accountId, clientOrderId), List.of());
    }

    /** An account's positions that are not flat, by instrument. */
    Map<String, Long> positions(int accountId) {
        Map<String, Long> lots = new TreeMap<>();
        told.forEach((holding, position) -> {
            if (holding.accountId() == accountId && position != 0) {
                lots.put(symbols.get(holding.instrumentId()), position);
            }
        });
        return lots;
    }

    long lastSequence() {
        return lastSequence;
    }

    /** Depends on all of an event and its time. @param sequence the event's number, at most {@link #lastSequence} */
    int hash(long sequence) {
        return sequence <= hashes.size() ? hashes.getInt((int) sequence - 1) : 0;
    }

    static int hash(long timestampNs, ExchangeEvent event) {
        int content = event instanceof ExchangeEvent.RiskArraySet array
                ? Arrays.hashCode(array.lossMicrosPerLot()) + array.instrumentId()
                : event.hashCode();
        return content * 31 + Long.hashCode(timestampNs);
    }

    /** The number of the first event that another record has not, or has otherwise; 0 if both are the same. */
    long firstDifference(StreamRecord other) {
        long both = Math.min(hashes.size(), other.hashes.size());
        for (long sequence = 1; sequence <= both; sequence++) {
            if (hash(sequence) != other.hash(sequence)) {
                return sequence;
            }
        }
        return hashes.size() == other.hashes.size() ? 0 : both + 1;
    }
}
