package org.calx.broker.core;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.orders.ExecutionId;
import org.calx.broker.internal.orders.RejectCause;
import org.calx.broker.routing.Strategy;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenuePort;
import org.calx.model.PositionEffect;

/** The life of child orders: sending, cancelling, and what venues say about them. */
final class Children {
    private static final long REJECT_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_REJECTS = 5;
    private static final long MAX_REJECT_PAUSE_NS = TimeUnit.SECONDS.toNanos(15);

    private final State state;
    private final Booking booking;
    private final Restatements restatements;

    Children(State state, Booking booking, Restatements restatements) {
        this.restatements = restatements;
        this.state = state;
        this.booking = booking;
    }

    /** Commits the lots now, and sends the order at its {@code sentNs}. */
    Child place(Parent parent, Listing listing, ChildOrder order) {
        Child child = new Child(parent, listing, order);
        if (parent.filledLots + parent.committedLots() + child.lots > parent.lots) {
            throw new IllegalStateException("child " + order.id() + " would overfill order " + parent.id);
        }
        state.children.put(order.id(), child);
        parent.children.add(child);
        parent.live.add(child);
        listing.live.add(child);
        listing.route.live.add(child);
        listing.route.activity++;
        if (order.quoteId().isEmpty() && order.type() != ChildOrder.Type.AT_CLOSE) {
            listing.deplete(order.side(), order.priceMicros(), child.lots);
        }
        release(child);
        return child;
    }

    private void release(Child child) {
        if (child.order.sentNs() > state.nowNs) {
            state.wakeAt(child.order.sentNs());
        } else if (child.listing.route.status != Route.Status.READY || !child.account.fault.isEmpty()) {
            close(child);
        } else {
            await(child, Child.Status.PENDING);
            PositionEffect effect = child.effect();
            state.call(child.listing.route, child.account, sharedSend(child), own -> own.send(child.order, effect));
        }
    }

    /** The house, and a broker's only client, may use all of the account's limits. */
    private Consumer<VenuePort> sharedSend(Child child) {
        Client client = child.parent.client;
        int clientsBesideHouse = state.clients.size() - 1;
        if (client == state.house() || clientsBesideHouse == 1) {
            return port -> port.send(child.order);
        }
        String name = client.name();
        boolean closes = -child.order.side().sign() * client.account.lots(child.parent.market.name()) >= child.lots;
        return port -> port.sendFor(name, child.order, closes);
    }

    void cancel(Child child) {
        child.cancelWanted = true;
        if (child.status == Child.Status.HELD) {
            close(child);
        } else if (child.rests() && child.finalLots < 0 && child.status == Child.Status.WORKING) {
            await(child, Child.Status.CANCELLING);
            sendCancel(child);
        }
    }

    void sendCancel(Child child) {
        state.call(
                child.listing.route, child.account, port -> port.cancel(child.order), own -> own.cancel(child.order));
    }

    /** Takes lots out of an order's children, the youngest first, until no more than these are filled or open. */
    void cutTo(Parent parent, long totalLots) {
        long excess = parent.filledLots
                + parent.live.stream().mapToLong(Child::keptLots).sum()
                - totalLots;
        for (Child child : List.copyOf(parent.live).reversed()) {
            long kept = child.keptLots();
            long cut = Math.min(kept, Math.ceilDiv(excess, child.lotSize) * child.lotSize);
            if (cut <= 0 || child.finalLots >= 0) {
                continue;
            }
            if (cut == kept) {
                cancel(child);
            } else if (child.status == Child.Status.WORKING && child.rests()) {
                child.wantedLots = child.lots - cut;
                long venueLots = child.wantedLots / child.lotSize;
                await(child, Child.Status.REDUCING);
                state.call(
                        child.listing.route,
                        child.account,
                        port -> port.reduce(child.order, venueLots),
                        own -> own.reduce(child.order, venueLots));
            }
            // Any other child has an answer to wait for, and is looked at again then.
            excess -= cut;
        }
    }

    /** @return the child, or null if the broker did not send it to this venue */
    Child onReduced(Route route, VenueNews.Reduced reduced) {
        Child child = find(route, reduced.childId());
        if (child != null
                && child.status == Child.Status.REDUCING
                && reduced.totalLots() == child.wantedLots / child.lotSize) {
            child.lots = child.wantedLots;
            setWorking(child);
            closeIfComplete(child);
        }
        return child;
    }

    private void setWorking(Child child) {
        await(child, Child.Status.WORKING);
        child.deadlineNs = child.rests() ? Long.MAX_VALUE : child.deadlineNs;
        if (child.cancelWanted) {
            cancel(child);
        }
    }

    void cancelAll(List<Child> live) {
        List.copyOf(live).forEach(this::cancel);
    }

    private void await(Child child, Child.Status status) {
        child.status = status;
        child.deadlineNs = state.nowNs + state.policy().timeoutNs();
    }

    /** Sends held children, and makes overdue ones unknown. @return whether any was overdue */
    boolean onTime(Route route) {
        boolean overdue = false;
        for (Child child : List.copyOf(route.live)) {
            if (child.status == Child.Status.HELD) {
                release(child);
            } else if (state.nowNs >= child.deadlineNs) {
                lose(child);
                overdue = true;
            }
        }
        return overdue;
    }

    /** Its lots stay committed until the venue says what became of them. */
    void lose(Child child) {
        if (child.status == Child.Status.HELD) {
            close(child);
        } else {
            // Reports do not give an order's size, so only a cancel settles a cut that has no answer.
            child.cancelWanted |= child.status == Child.Status.REDUCING;
            child.status = Child.Status.UNKNOWN;
            child.deadlineNs = Long.MAX_VALUE;
        }
    }

    /** @return the child, or null if the broker did not send it to this venue */
    Child onReport(Route route, ChildReport report) {
        Child child = find(route, report.childId());
        if (child == null || child.status == Child.Status.DONE) {
            if (report.status() == ChildReport.Status.WORKING && (child == null || child.acknowledgedNs == 0)) {
                route.flag("order " + report.childId(), "is open at the venue, but not at the broker");
            }
            return child;
        }
        acknowledge(child, report.status() != ChildReport.Status.REJECTED);
        if (report.status() != ChildReport.Status.WORKING) {
            end(child, report);
        } else if (child.finalLots < 0
                && child.status != Child.Status.CANCELLING
                && child.status != Child.Status.REDUCING) {
            setWorking(child);
        }
        return child;
    }

    private void acknowledge(Child child, boolean accepted) {
        child.acknowledgedNs = child.acknowledgedNs == 0 ? state.nowNs : child.acknowledgedNs;
        if (accepted) {
            child.parent.rejectsInARow = 0;
            child.parent.wasAccepted = true;
            child.listing.rejectPauseNs = 0;
            if (child.listing.status == Listing.Status.PROBING) {
                child.listing.status = Listing.Status.OPEN;
                child.listing.reason = "";
            }
        }
    }

    private void end(Child child, ChildReport report) {
        Parent parent = child.parent;
        if (child.finalLots < 0 && child.status != Child.Status.UNKNOWN) {
            await(child, child.status);
        }
        child.finalLots =
                Math.max(child.finalLots, Math.clamp(report.filledLots(), 0, child.order.lots()) * child.lotSize);
        child.reason = report.reason() == null ? "" : report.reason();
        if (report.status() == ChildReport.Status.REJECTED && isPassing(child)) {
            pause(child);
        } else if (report.status() == ChildReport.Status.REJECTED) {
            if (state.hasIndependentOrders && !child.isRejectedFor(RejectCause.UNAVAILABLE)
                    || child.account.isClients()
                    || child.isRejectedFor(RejectCause.CLIENT_SHARE)
                    || state.exitRules != null && child.lacksSharedFunds()) {
                // The rejection of one client's order must not hold up the others.
                parent.pausedUntilNs.put(child.listing.route.name(), state.nowNs + REJECT_PAUSE_NS);
            } else {
                child.listing.rejectedUntilNs = state.nowNs + REJECT_PAUSE_NS;
            }
            if (++parent.rejectsInARow >= MAX_REJECTS) {
                parent.stop("rejected by " + child.listing.route.name() + ": " + child.reason);
            }
        } else if (child.rests() && !child.cancelWanted && child.finalLots < child.lots) {
            parent.notBeforeNs = state.nowNs + RETRY_PAUSE_NS;
        }
        closeIfComplete(child);
    }

    /** A reason of the venue's keeps all orders away for a while, and any other only this one. */
    private void pause(Child child) {
        Listing listing = child.listing;
        if (!child.isRejectedFor(RejectCause.UNAVAILABLE)) {
            child.parent.pausedUntilNs.put(listing.route.name(), state.nowNs + MAX_REJECT_PAUSE_NS);
        } else if (state.nowNs >= listing.rejectedUntilNs) {
            listing.rejectPauseNs = Math.clamp(2 * listing.rejectPauseNs, REJECT_PAUSE_NS, MAX_REJECT_PAUSE_NS);
            listing.rejectedUntilNs = state.nowNs + listing.rejectPauseNs;
        }
    }

    /** A resting order that a venue has accepted before is sound, whatever keeps it out now. A plain market order does not wait. */
    private boolean isPassing(Child child) {
        Parent parent = child.parent;
        boolean waits = parent.limitMicros != 0
                || parent.triggerMicros > 0
                || parent.strategy.when() != Strategy.When.NOW
                || !parent.how().takes();
        return !state.isLegacy
                && waits
                && (parent.wasAccepted && child.rests()
                        || child.lacksSharedFunds() && Exits.closes(state, parent)
                        || parent.isKeptStop(state) && child.isRejectedFor(RejectCause.NO_FUNDS)
                        || child.isRejectedFor(RejectCause.WRONG_PHASE)
                        || child.isRejectedFor(RejectCause.UNAVAILABLE));
    }

    /** @return the child, or null if the broker did not send it to this venue */
    Child onFill(Route route, VenueFill reported) {
        ExecutionId id = ExecutionId.decode(reported.executionId());
        VenueFill fill = new VenueFill(
                reported.childId(), id.tradeId(), reported.lots(), reported.priceMicros(), reported.feeMicros());
        Child child = find(route, fill.childId());
        Child traded = child == null ? null : child.tradedIn(id.legSymbol());
        if (child != null && traded == null) {
            return child;
        }
        if (child == null || !isPlausible(traded, fill)) {
            route.flag("fill " + fill.executionId(), "of order " + fill.childId() + " could not be booked");
            return null;
        }
        if (child.executionIds.add(fill.executionId())) {
            route.activity++;
            acknowledge(child, true);
            booking.fill(traded, fill);
            if (traded != child) {
                booking.fillSpread(child);
            }
            restatements.onFill(route);
            closeIfComplete(child);
        }
        return child;
    }

    private static boolean isPlausible(Child child, VenueFill fill) {
        return fill.lots() > 0
                && fill.lots() <= child.order.lots()
                && fill.priceMicros() > 0
                && (fill.priceMicros() / 10 <= child.order.priceMicros() || child.parent.market.isOption());
    }

    Child find(Route route, long id) {
        Child child = state.children.get(id);
        return child != null && child.listing.route == route ? child : null;
    }

    private void closeIfComplete(Child child) {
        if (child.status != Child.Status.DONE && child.openLots() == 0) {
            if (!child.rests()) {
                child.listing.countAttempt(Math.min(child.filledLots, child.lots), child.lots);
            }
            if (child.parent.how() == Strategy.How.SLICES && child.filledLots > 0) {
                child.parent.notBeforeNs = state.nowNs + Placement.vary(RETRY_PAUSE_NS, child.order.id());
            }
            close(child);
        }
    }

    /** Frees the child's unfilled lots. */
    void close(Child child) {
        child.status = Child.Status.DONE;
        child.legs.forEach(leg -> leg.status = Child.Status.DONE);
        child.parent.live.remove(child);
        child.listing.live.remove(child);
        child.listing.route.live.remove(child);
        child.listing.route.breaks.remove("order " + child.order.id());
    }
}
