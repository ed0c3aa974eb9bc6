package org.calx.acceptance.simulator.venue.market.finance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.CurvePrice;
import org.calx.model.JournalKind;
import org.calx.service.store.Transaction;
import org.calx.view.AccountView;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;
import org.calx.view.margin.Withdrawable;

/** What the exchange's log says of accounts, prices and deliveries, as far as the finance service has read it. */
final class LogFacts {
    private final World world;
    private final Currency currency;
    private final int financeId;
    private final int gridId;
    private final Map<Long, Long> revenueMicros = new HashMap<>();
    private final Map<Long, Map<Long, Long>> deliveryPayments = new HashMap<>();
    private final Map<Long, ExchangeEvent.DeliveryChanged> deliveries = new HashMap<>();
    private final List<ExchangeEvent.Posted> unassigned = new ArrayList<>();
    private final List<ExchangeEvent.Posted> newHaircuts = new ArrayList<>();
    private VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
    private int mirroredEvents;
    private int storedEvents;
    private int holdAgentId;

    LogFacts(World world) {
        this.world = world;
        currency = Currency.valueOf(world.setup().currency());
        financeId = world.staff()
                .read("public/finance.get_info", "")
                .get("agent_id")
                .asInt();
        gridId = world.staff().read("public/grid.get_info", "").get("agent_id").asInt();
    }

    /** Starts again, since the store's cursor or the log itself has gone back. */
    void reload(Transaction sql) {
        mirror = new VenueMirror(Detail.ACCOUNTS);
        mirroredEvents = 0;
        storedEvents = 0;
        List.of(revenueMicros, deliveryPayments, deliveries).forEach(Map::clear);
        read(sql);
    }

    void read(Transaction sql) {
        List<LoggedEvent> events = world.venue().events();
        long cursor = Math.min(events.size(), sql.number("SELECT last_event FROM calx_cursor"));
        newHaircuts.clear();
        while (storedEvents < cursor) {
            onStored(events.get(storedEvents++).event());
        }
        // The service's view is ahead of its cursor, unless it gets no events.
        long seen = world.venue().faults().isHeldBack("service-finance") ? cursor : events.size();
        while (mirroredEvents < seen) {
            LoggedEvent next = events.get(mirroredEvents++);
            mirror.onEvent(next.sequence(), next.timestampNs(), next.lastOfCommand(), next.event());
        }
    }

    private void onStored(ExchangeEvent event) {
        if (event instanceof ExchangeEvent.HoldChanged hold) {
            holdAgentId = hold.agentSenderId();
        } else if (event instanceof ExchangeEvent.DeliveryChanged delivery) {
            deliveries.put(delivery.deliveryId(), delivery);
            unassigned.forEach(paid -> deliveryPayments(delivery.deliveryId())
                    .merge((long) paid.creditAccountId(), paid.amountMicros(), Long::sum));
            unassigned.clear();
        } else if (event instanceof ExchangeEvent.Posted posted && posted.currency() == currency) {
            JournalKind kind = posted.kind();
            if (kind == JournalKind.DELIVERY_PAYMENT || kind == JournalKind.HOLD_PAYMENT && holdAgentId == gridId) {
                revenueMicros.merge((long) posted.creditAccountId(), posted.amountMicros(), Long::sum);
            }
            if (kind == JournalKind.DELIVERY_PAYMENT) {
                unassigned.add(posted);
            } else if (kind == JournalKind.GAINS_HAIRCUT || kind == JournalKind.ASSESSMENT) {
                newHaircuts.add(posted);
            }
        }
    }

    /** Returns all that the compute market and deliveries have paid an account. */
    long revenueMicros(long accountId) {
        return revenueMicros.getOrDefault(accountId, 0L);
    }

    /** Returns the micros that a delivery has paid, by payee. */
    Map<Long, Long> deliveryPayments(long deliveryId) {
        return deliveryPayments.computeIfAbsent(deliveryId, _ -> new HashMap<>());
    }

    ExchangeEvent.DeliveryChanged delivery(long deliveryId) {
        return deliveries.get(deliveryId);
    }

    /** Returns the payments for others' defaults, and their repayments, that the commit has read. */
    List<ExchangeEvent.Posted> newHaircuts() {
        return newHaircuts;
    }

    Currency currency() {
        return currency;
    }

    AccountView account(long accountId) {
        return mirror.accounts().get((int) accountId);
    }

    boolean isActive(long accountId) {
        return account(accountId).status() == AccountStatus.ACTIVE;
    }

    boolean isDeclared(long accountId) {
        return mirror.obligations().hasDeclaredDefault((int) accountId);
    }

    boolean isInDefault(long accountId) {
        return isDeclared(accountId) || mirror.isInDefault(account(accountId));
    }

    long withdrawableMicros(long accountId) {
        return Withdrawable.micros(account(accountId), currency);
    }

    /** Returns what the service may take for a debt. A declared defaulter needs no allowance. */
    long collectableMicros(long accountId) {
        long allowanceMicros = mirror.obligations().holds((int) accountId).stream()
                .filter(hold -> hold.agentSenderId() == financeId && hold.currency() == currency)
                .mapToLong(ExchangeEvent.HoldChanged::allowanceMicros)
                .sum();
        return Math.min(withdrawableMicros(accountId), isDeclared(accountId) ? Long.MAX_VALUE : allowanceMicros);
    }

    /** Returns whether a single creditor could collect something from an account. */
    boolean canPay(long accountId) {
        // A loan is also rebuilt if a restore has lost its borrower's account.
        return mirror.accounts().find((int) accountId).isPresent()
                && !isDeclared(accountId)
                && collectableMicros(accountId) > 0;
    }

    long lastSettledDay() {
        return mirror.listings().live().stream()
                .filter(each -> each.product == product(world.setup().models().getFirst()))
                .mapToLong(InstrumentView::settledDay)
                .max()
                .orElse(0);
    }

    ProductView product(String code) {
        return mirror.listings().productByCode(code).orElseThrow();
    }

    boolean isListed(String symbol) {
        return mirror.listings().bySymbol(symbol).isPresent();
    }

    InstrumentView instrument(String symbol) {
        return mirror.listings().bySymbol(symbol).orElseThrow();
    }

    /** Returns a product's final fixings in micros, between two days that are both included. */
    List<Long> fixings(String code, long firstDay, long lastDay) {
        return product(code).fixings.finalsBetween((int) firstDay, (int) lastDay).stream()
                .map(fixing -> fixing.priceMicros())
                .toList();
    }

    /** Returns a future's index value now. */
    long indexValueMicros(String symbol) {
        InstrumentView future = instrument(symbol);
        return future.curveMark() == null || future.isExpired()
                ? future.markMicros()
                : future.curveMark().referenceMicros();
    }

    /** Returns a future's index value at its last settlement. */
    long settledValueMicros(String symbol) {
        InstrumentView future = instrument(symbol);
        if (!future.isSettled() && future.curveMark() != null) {
            return indexValueMicros(symbol);
        }
        CurvePrice evidence = future.settlementEvidence(future.settledDay());
        return evidence == null || future.isExpired() ? future.lastSettlementMicros() : evidence.referenceMicros();
    }
}
