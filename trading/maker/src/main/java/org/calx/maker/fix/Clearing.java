package org.calx.maker.fix;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;

/** Cancels all orders: the maker's own one by one, or the whole account's with an OrderMassCancelRequest and, if that is rejected, its own after all. */
final class Clearing {
    private final FixSession session;
    private final OwnOrders orders;
    private final Supplier<String> ids;
    private final boolean isLegacy;
    private CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    private long sequenceNumber;
    private String id = "";
    private boolean isOneByOne;

    /** @param ids for requests, each another */
    Clearing(FixSession session, OwnOrders orders, Supplier<String> ids, boolean isLegacy) {
        this.session = session;
        this.orders = orders;
        this.ids = ids;
        this.isLegacy = isLegacy;
    }

    /** Returns a future that fails if the connection is lost first. */
    CompletableFuture<Void> begin(boolean isWholeAccount) {
        done = new CompletableFuture<>();
        isOneByOne = false;
        orders.setClearing(true);
        if (isWholeAccount) {
            id = ids.get();
            sequenceNumber = session.send(Outgoing.massCancel().set(Tag.CL_ORD_ID, id));
        } else {
            cancelOneByOne();
        }
        if (!session.isLoggedOn()) {
            fail();
        }
        return done;
    }

    /** Whether a Reject or BusinessMessageReject is about its mass cancel. */
    boolean isAbout(Fields reject) {
        return !done.isDone()
                && !isOneByOne
                && (reject.whole(Tag.REF_SEQ_NUM, 0) == sequenceNumber || reject.is(Tag.BUSINESS_REJECT_REF_ID, id));
    }

    void cancelOneByOne() {
        isOneByOne = true;
        orders.cancelEach();
    }

    /** Cancels the orders that were still under way, or had to wait for the rate limit. */
    void work() {
        if (isOneByOne && orders.isEmpty()) {
            finish();
        } else if (isOneByOne && !isLegacy) {
            orders.cancelEach();
        }
    }

    void finish() {
        isOneByOne = false;
        orders.setClearing(false);
        done.complete(null);
    }

    /** Gives up, unless it is done. */
    void fail() {
        isOneByOne = false;
        orders.setClearing(false);
        done.completeExceptionally(new IllegalStateException("the connection is lost"));
    }

    boolean hasFailed() {
        return done.isCompletedExceptionally();
    }

    boolean hasSucceeded() {
        return done.isDone() && !hasFailed();
    }
}
