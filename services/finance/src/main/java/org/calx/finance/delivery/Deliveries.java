package org.calx.finance.delivery;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.api.event.ExchangeEvent;
import org.calx.finance.api.FinanceErrors;
import org.calx.finance.state.Books;
import org.calx.finance.state.Settings;
import org.calx.model.DeliveryStatus;
import org.calx.model.JournalKind;
import org.calx.view.InstrumentView;

/** Follows the event stream for deliveries and for each account's metered revenue. It keeps nothing from one command to the next. */
public final class Deliveries {
    /** A provider without a record is assumed to miss 2 % of its hours. The assumption weighs as much as one 8-GPU node-month. */
    private static final double PRIOR_SHORTFALL = 0.02;

    private static final double PRIOR_GPU_HOURS = 5_840;

    private final Settings settings;
    private int holdAgent;
    private final Map<Integer, Long> paymentsMicros = new TreeMap<>();

    /** Counts payments in the service's currency. */
    public Deliveries(Settings settings) {
        this.settings = settings;
    }

    /**
     * A payment names neither its service nor its delivery. The exchange emits the hold before it, and the delivery after it.
     *
     * @param books runs work on the event's transaction
     */
    public void onEvent(ExchangeEvent event, Consumer<Consumer<Books>> books) {
        switch (event) {
            case ExchangeEvent.HoldChanged hold -> holdAgent = hold.agentSenderId();
            case ExchangeEvent.Posted posted
            when posted.currency() == settings.currency() -> {
                boolean isDelivery = posted.kind() == JournalKind.DELIVERY_PAYMENT;
                if (isDelivery) {
                    paymentsMicros.merge(posted.creditAccountId(), posted.amountMicros(), Long::sum);
                }
                boolean isRent = posted.kind() == JournalKind.HOLD_PAYMENT
                        && holdAgent == settings.gridSender()
                        && posted.creditAccountId() > 0;
                if (isDelivery || isRent) {
                    books.accept(open -> open.sql.update(
                            "INSERT INTO revenue VALUES (?, ?) ON CONFLICT (account) DO UPDATE SET micros = revenue.micros + excluded.micros",
                            posted.creditAccountId(),
                            posted.amountMicros()));
                }
            }
            case ExchangeEvent.DeliveryChanged changed -> {
                long micros = paymentsMicros.values().stream()
                        .mapToLong(Long::longValue)
                        .sum();
                long assignedMicros = micros - paymentsMicros.getOrDefault(changed.sellerAccountId(), 0L);
                paymentsMicros.clear();
                books.accept(open -> {
                    update(open, changed, micros);
                    open.get(Delivery.class, changed.deliveryId()).assignedMicros += assignedMicros;
                });
            }
            default -> {}
        }
    }

    private static void update(Books books, ExchangeEvent.DeliveryChanged changed, long paidMicros) {
        Delivery delivery =
                books.find(Delivery.class, changed.deliveryId()).orElseGet(() -> create(books, changed, paidMicros));
        delivery.running = changed.status() == DeliveryStatus.RUNNING;
        delivery.meteredHours = changed.meteredHours();
        delivery.deliveredGpuHours = changed.deliveredGpuHours();
        delivery.shortGpuHours = changed.shortGpuHours();
        delivery.escrowMicros = changed.escrowMicros();
        delivery.paidMicros += paidMicros;
        // After a buyer's failure the exchange's count includes the hours that the buyer did not take.
        delivery.failedGpuHours = changed.status() == DeliveryStatus.BUYER_FAILED
                ? delivery.gpus * changed.meteredHours() - changed.deliveredGpuHours()
                : changed.failedGpuHours();
    }

    private static Delivery create(Books books, ExchangeEvent.DeliveryChanged changed, long paidMicros) {
        Delivery delivery = new Delivery();
        delivery.id = changed.deliveryId();
        delivery.counterparty = changed.buyerAccountId();
        delivery.instrumentId = changed.instrumentId();
        delivery.productId = books.venue
                .listings()
                .byId(changed.instrumentId())
                .map(forward -> forward.spec.productId())
                .orElse(0);
        delivery.gpus = changed.gpus();
        delivery.priceMicros = changed.priceMicros();
        // A pruned recording lacks the earlier payments. Hours delivered by then count as paid, so that nobody buys
        // them.
        delivery.paidMicros = changed.deliveredGpuHours() * changed.priceMicros() - paidMicros;
        delivery.certifiedGpus = Math.min(
                changed.gpus(),
                books.venue.obligations().capacities().stream()
                        .filter(row ->
                                row.accountId() == changed.sellerAccountId() && row.productId() == delivery.productId)
                        .mapToLong(ExchangeEvent.CapacityCertified::gpus)
                        .sum());
        return books.add(delivery, changed.sellerAccountId());
    }

    /** All that the compute market and deliveries have paid an account. */
    public static long revenueMicros(Books books, int accountId) {
        return books.sql.number("SELECT micros FROM revenue WHERE account = ?", accountId);
    }

    /** The share of its hours that a provider is expected not to deliver, by its record. */
    static double shortfallShare(Books books, int sellerId) {
        double failed = PRIOR_SHORTFALL * PRIOR_GPU_HOURS;
        double all = PRIOR_GPU_HOURS;
        for (Delivery delivery : books.owned(Delivery.class, sellerId)) {
            failed += delivery.failedGpuHours;
            all += delivery.failedGpuHours + delivery.deliveredGpuHours;
        }
        return failed / all;
    }

    /** The forward of a delivery. @throws ApiException unless the delivery is running, in the service's currency */
    static InstrumentView forward(Books books, Delivery delivery) {
        return books.venue
                .listings()
                .byId(delivery.instrumentId)
                .filter(forward -> delivery.running
                        && forward.deliveryTerms() != null
                        && forward.product.spec.currency() == books.settings.currency())
                .orElseThrow(() -> FinanceErrors.WRONG_STATE.because(
                        "the delivery is over, or is not paid in " + books.settings.currency()));
    }

    /** The hours that have not been metered. */
    static long hoursLeft(InstrumentView forward, Delivery delivery) {
        return 24L * (forward.spec.lastFixingDay() + 1 - forward.spec.firstFixingDay()) - delivery.meteredHours;
    }
}
