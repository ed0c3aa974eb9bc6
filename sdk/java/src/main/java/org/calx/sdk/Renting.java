package org.calx.sdk;

import java.math.BigDecimal;
import java.util.Map;
import org.calx.sdk.api.Hold;
import org.calx.sdk.api.grid.GridApi;
import org.calx.sdk.api.grid.Info;
import org.calx.sdk.api.grid.LeaseView;
import org.calx.sdk.api.grid.Quote;

/** The calls that make up a rental. */
final class Renting {
    private static final int MAX_POLLS = 20;
    private static final int METHOD_NOT_FOUND = -32_601;

    private Renting() {}

    /** What leases that renew need of the account's one allowance. A venue of an earlier release has none. */
    private static BigDecimal renewalAllowance(CalxClient client) {
        try {
            return client.send(GridApi.getRenewalAllowance()).amount();
        } catch (RejectedException e) {
            if (e.code() == METHOD_NOT_FOUND) {
                return BigDecimal.ZERO;
            }
            throw e;
        }
    }

    static LeaseView rent(CalxClient client, Request<Quote> demand) {
        Quote quote = client.send(demand);
        BigDecimal needed = quote.total().add(renewalAllowance(client));
        Info info = client.send(GridApi.getInfo());
        BigDecimal allowed = client.callList("private/calx.get_holds", null, Hold.class).stream()
                .filter(hold ->
                        hold.agentId() == info.agentId() && hold.currency().equals(info.currency()))
                .map(Hold::allowance)
                .findFirst()
                .orElse(BigDecimal.ZERO);
        if (allowed.compareTo(needed) < 0) {
            client.call(
                    "private/calx.set_allowance",
                    Map.of("agent_id", info.agentId(), "currency", info.currency(), "amount", needed));
        }
        LeaseView lease = client.send(Request.of("private/grid.rent", LeaseView.class)
                .withAll(demand.params)
                .with("max_price", quote.price())
                .with("request_id", Credentials.randomId()));
        Backoff backoff = new Backoff();
        try {
            for (int polls = 0; polls < MAX_POLLS && "pending".equals(lease.state()); polls++) {
                Thread.sleep(backoff.nextMs());
                lease = client.send(GridApi.getLease(lease.leaseId()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return lease;
    }
}
