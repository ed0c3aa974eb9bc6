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
        Feed feed) {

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
    public record Venue(String name, long cashMicros, Map<String, Long> positionLots, Map<String, String> breaks) {}

    /** Each list is in sequence. */
    public record Feed(List<Execution> executions, List<Confirmation> confirmations, List<Payment> payments) {}
}
