package org.calx.view.records;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.WithdrawalStatus;
import org.calx.view.VenueMirror;
import org.calx.view.internal.HeldCash;
import org.calx.view.internal.HeldCash.Kind;
import org.calx.view.internal.HeldCash.Line;
import org.calx.view.internal.HeldCash.Place;

/**
 * Follows pending withdrawals, collateral and the escrow of deliveries to the end of a date. Their events state what there is, so one that
 * a state image repeats changes nothing.
 */
final class SetAsideMoves {
    /** @param id the ordinal of a currency, a kind of collateral or a delivery */
    private record Key(Place place, long id) {
        static final Comparator<Key> ORDER = Comparator.comparing(Key::place).thenComparingLong(Key::id);
    }

    private static final class Part {
        final List<Line> lines = new ArrayList<>();
        long closingMicros;
    }

    private final VenueMirror venue;
    private final int day;
    private final Map<Integer, Map<Key, Part>> byAccount = new HashMap<>();
    private final Set<Long> pendingIds = new HashSet<>();
    private final Map<Integer, ExchangeEvent.CollateralKindSet> kinds = new HashMap<>();
    private final Map<Long, Currency> deliveryCurrencies = new HashMap<>();
    private int seizedAccountId;

    SetAsideMoves(VenueMirror venue, int day) {
        this.venue = venue;
        this.day = day;
    }

    void onEvent(long timestampNs, ExchangeEvent event) {
        switch (event) {
            case ExchangeEvent.WithdrawalChanged e -> onWithdrawal(timestampNs, e);
            case ExchangeEvent.CollateralKindSet e -> kinds.put(e.kindId(), e);
            case ExchangeEvent.Posted e ->
                seizedAccountId = e.kind() == JournalKind.COLLATERAL_TAKEN ? e.creditAccountId() : 0;
            case ExchangeEvent.CollateralChanged e -> {
                Kind fall = seizedAccountId == e.accountId() ? Kind.SEIZURE : Kind.DECREASE;
                set(e.accountId(), new Key(Place.PLEDGED, e.kindId()), e.faceMicros(), fall, timestampNs);
                seizedAccountId = 0;
            }
            case ExchangeEvent.DeliveryChanged e -> {
                // The forward may have been removed by the last event.
                venue.listings()
                        .byId(e.instrumentId())
                        .ifPresent(forward -> deliveryCurrencies.put(e.deliveryId(), forward.product.spec.currency()));
                Key key = new Key(Place.ESCROWED, e.deliveryId());
                set(e.buyerAccountId(), key, e.escrowMicros(), Kind.DECREASE, timestampNs);
                set(e.sellerAccountId(), key, e.escrowMicros(), Kind.DECREASE, timestampNs);
            }
            default -> {}
        }
    }

    private void onWithdrawal(long timestampNs, ExchangeEvent.WithdrawalChanged event) {
        boolean isPending = event.status() == WithdrawalStatus.REQUESTED;
        if (isPending ? pendingIds.add(event.withdrawalId()) : pendingIds.remove(event.withdrawalId())) {
            Kind kind =
                    switch (event.status()) {
                        case REQUESTED -> Kind.REQUEST;
                        case PAID -> Kind.PAYMENT;
                        case CANCELLED -> Kind.CANCELLATION;
                        case RETURNED -> Kind.RETURN;
                        case null -> Kind.DECREASE;
                    };
            long micros = isPending ? event.amountMicros() : -event.amountMicros();
            add(
                    event.accountId(),
                    new Key(Place.PENDING, event.currency().ordinal()),
                    new Line(kind, timestampNs, 0, event.withdrawalId(), micros));
        }
    }

    private void set(int accountId, Key key, long balanceMicros, Kind fall, long timestampNs) {
        Part part = byAccount.getOrDefault(accountId, Map.of()).get(key);
        long micros = balanceMicros - (part == null ? 0 : part.closingMicros);
        if (micros != 0) {
            add(accountId, key, new Line(micros > 0 ? Kind.INCREASE : fall, timestampNs, 0, 0, micros));
        }
    }

    private void add(int accountId, Key key, Line line) {
        int latestDay = venue.isReady() ? venue.listings().latestBusinessDay() : Integer.MIN_VALUE;
        if (latestDay > day) {
            return;
        }
        Map<Key, Part> parts = byAccount.computeIfAbsent(accountId, _ -> new TreeMap<>(Key.ORDER));
        Part part = parts.computeIfAbsent(key, _ -> new Part());
        part.closingMicros += line.amountMicros();
        if (latestDay == day) {
            part.lines.add(line);
        } else if (part.closingMicros == 0) {
            parts.remove(key);
        }
    }

    /** After the last event. */
    List<HeldCash> of(int accountId) {
        return byAccount.getOrDefault(accountId, Map.of()).entrySet().stream()
                .map(entry -> table(entry.getKey(), entry.getValue()))
                .toList();
    }

    private HeldCash table(Key key, Part part) {
        String name = "";
        Currency currency;
        if (key.place == Place.PLEDGED) {
            name = kinds.get((int) key.id).name();
            currency = kinds.get((int) key.id).asset();
        } else if (key.place == Place.ESCROWED) {
            name = Long.toString(key.id);
            currency = deliveryCurrencies.computeIfAbsent(key.id, this::currencyOfDelivery);
        } else {
            currency = Currency.of((int) key.id);
        }
        long movedMicros = part.lines.stream().mapToLong(Line::amountMicros).sum();
        return new HeldCash(
                key.place,
                name,
                currency,
                part.closingMicros - movedMicros,
                List.copyOf(part.lines),
                part.closingMicros);
    }

    /** For a delivery that only the first state image has named. It still has escrow, so its forward is listed. */
    private Currency currencyOfDelivery(long deliveryId) {
        int forwardId = venue.obligations().deliveries().get(deliveryId).instrumentId();
        return venue.listings().instrument(forwardId).product.spec.currency();
    }
}
