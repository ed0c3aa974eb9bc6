package org.calx.broker.core;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.Confirmation;
import org.calx.broker.client.Execution;
import org.calx.broker.client.OrderView;
import org.calx.broker.client.Payment;
import org.calx.broker.money.Account;
import org.calx.broker.money.Segregation;
import org.calx.broker.money.Statement;
import org.calx.broker.setup.Setup;

/**
 * The broker's state at a moment without open orders.
 *
 * @param feed the recent executions, confirmations and payments, for consumers that lag
 * @param references the amounts of payments and transfers, so that none is repeated
 * @param orders the recent orders whose fills a venue may still correct
 */
public record Checkpoint(
        Setup setup,
        long setupVersion,
        long sequence,
        long lastId,
        long day,
        Map<String, Long> rateNanos,
        Map<String, Long> markMicros,
        Map<String, Long> bankMicros,
        Map<String, Long> references,
        List<Client> clients,
        List<Venue> venues,
        List<Segregation> segregation,
        Feed feed,
        List<Order> orders) {

    /** A client, or the house. A replaced order is there under each id that it has had. */
    public record Client(
            String name,
            boolean frozen,
            Map<String, Long> cashMicros,
            Map<String, Account.Position> positions,
            List<Statement> statements,
            List<Statement.Line> lines,
            Map<String, OrderView> recentOrders) {}

    /** The broker's own books for one venue. Positions are by instrument. */
    public record Venue(
            String name,
            long cashMicros,
            Map<String, Long> positionLots,
            Map<String, String> breaks,
            List<Fill> fills) {}

    /** What it takes to book an order again. @param allocation weights by account; empty if it is not allocated */
    public record Order(OrderView view, Setup.Charges charges, Map<String, Long> allocation) {}

    /**
     * A fill as it is booked now. A bust removes it.
     *
     * @param sequence of the client's execution; 0 if all of it went to the house
     * @param clientLots the part of the broker's lots that the client got
     * @param venueMicros the venue's price
     * @param conversion at the time of the fill
     * @param feeMicros in the venue's currency
     */
    public record Fill(
            long orderId,
            long childId,
            String executionId,
            long sequence,
            long lots,
            long clientLots,
            long venueMicros,
            Conversion conversion,
            long feeMicros) {
        long priceMicros() {
            return conversion.toCommon(venueMicros);
        }

        Fill at(long newVenueMicros) {
            return new Fill(
                    orderId, childId, executionId, sequence, lots, clientLots, newVenueMicros, conversion, feeMicros);
        }
    }

    /** Each list is in sequence. */
    public record Feed(List<Execution> executions, List<Confirmation> confirmations, List<Payment> payments) {}
}
