package org.calx.grid.state;

import java.util.ArrayList;
import java.util.List;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.api.Trading.OrderState;
import org.calx.grid.protocol.Enrolment.GradeClass;

/** A standing bid or offer for the nodes of one window. */
public final class Order extends Document {
    public OrderSide side;
    public OrderState state = OrderState.PENDING;
    public Window window;

    /** The lowest class that a bid takes, or that an offer has. */
    public GradeClass grade;

    /** Null for a bid that takes any. */
    public String region;

    public int nodes;
    public int filledNodes;
    public long priceMicros;
    public long expiresS;
    public boolean allOrNothing;

    /** A bid needs one offer with an interconnect; an offer has one. */
    public boolean oneInterconnect;

    /** Its place in time among the open orders; 0 for a provider's automatic offer, which is not stored. */
    public long sequence;

    /** What the exchange holds, or is about to hold, for a bid's open nodes. */
    public long heldMicros;

    /** The lease that has an offer's nodes: one that is resold, or one that sets a provider's nodes aside. */
    public long leaseId;

    public boolean isResale;

    /** Whether it offers a contract's unpaid months. Its loss against the contract's price is then held. */
    public boolean isUnpaid;

    /** Whether the service has placed it for hours that are idle. */
    public boolean isIdle;

    public long clusterId;
    public List<Long> leaseIds = new ArrayList<>();

    /** The offer whose unsold hours these are; 0 for an order that its account placed. */
    public long partOf;

    /** Whether it is a provider's offer whose window has begun. It then has no nodes, and is not in the book. */
    public boolean isRunning;

    /** The hours that leases have at its price since it runs. */
    public List<Use> uses = new ArrayList<>();

    /** The latest rental that has chosen this offer. */
    public transient Lease renter;

    /** Why the service has ended it; null if it has not. */
    public String reason;

    /** What one book trades. @param nodeGpus the units on one machine that fill together */
    public record Window(String model, int nodeGpus, long startS, long endS) {
        /** What some nodes cost for the window. */
        public long valueMicros(long priceMicros, int nodes) {
            return Amounts.valueMicros(priceMicros, (long) nodes * nodeGpus, endS - startS);
        }
    }

    /** GPUs of a lease for an interval. */
    public record Use(long leaseId, int gpus, long fromS, long toS) {}

    /** The open GPUs less those of all uses that overlap an interval. */
    public int unusedGpus(long fromS, long toS) {
        return openNodes() * window.nodeGpus()
                - uses.stream()
                        .filter(use -> use.fromS() < toS && fromS < use.toS())
                        .mapToInt(Use::gpus)
                        .sum();
    }

    /** When it expires, or before that begins to run. */
    public long dueS() {
        return isRunning ? expiresS : Math.min(expiresS, window.startS());
    }

    public int openNodes() {
        return nodes - filledNodes;
    }

    @Override
    public boolean isOpen() {
        return state == OrderState.PENDING || state == OrderState.OPEN;
    }
}
