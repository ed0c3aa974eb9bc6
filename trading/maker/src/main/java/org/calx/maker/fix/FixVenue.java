package org.calx.maker.fix;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.maker.Decision;
import org.calx.maker.ListedInstrument;
import org.calx.maker.ListedMonths;
import org.calx.maker.Picture;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Port;
import org.calx.maker.port.QuoteRequest;
import org.calx.maker.port.Tap;
import org.calx.model.Side;

/**
 * A venue that speaks FIX. After each logon it is asked for its instruments, positions and orders, one after the other, and last for each order that
 * it has not told of; then this is {@link #isReady ready} again. What it said while nobody listened comes by itself, from the session.
 */
public final class FixVenue implements Port {
    private static final long ASK_AFTER_NS = 500_000_000;
    private static final long PATIENCE_NS = 10_000_000_000L;

    private final FixDoor door;
    private final Journal journal;
    private final FixSession session;
    private final OwnOrders orders;
    private final Market market;
    private final ListedMonths months;
    private final Inquiry inquiry;
    private boolean wasLetIn;
    private VenueRefusal refusal;
    private CompletableFuture<Void> cleared = CompletableFuture.completedFuture(null);
    private long clearNumber;
    private boolean clearsEach;
    private long nowNs;
    private long startNs;
    private long askedNs;

    /** One that has sent nothing. @param products whose options are looked at */
    FixVenue(FixDoor door, List<String> products, Tap tap) {
        this.door = door;
        journal = new Journal(tap.folder(door.sequence().folder()));
        long life = tap.keep("life", journal.life());
        try {
            session = new FixSession(door, tap, new Messages());
        } catch (VenueRefusal e) {
            // One who takes over tries again.
            journal.close();
            throw e;
        }
        orders = new OwnOrders(session, door.key().account(), life, this::byId);
        market = new Market(products, journal);
        months = new ListedMonths(products, orders);
        inquiry = new Inquiry(door, life, session, market, orders, this::refuse);
    }

    private Listed byId(int instrumentId) {
        return market.byId(instrumentId);
    }

    /** @throws VenueRefusal if the venue does not let it in, or says something that cannot be taken in exactly */
    @Override
    public int poll(long newNowNs) {
        nowNs = newNowNs;
        startNs = startNs == 0 ? nowNs : startNs;
        orders.setTime(nowNs);
        market.protection.setTime(nowNs);
        int work = session.poll(nowNs);
        if (refusal != null) {
            throw refusal;
        }
        if (session.isLoggedOn()) {
            inquiry.work(nowNs);
            wasLetIn |= inquiry.isDone();
            if (clearsEach && orders.isEmpty()) {
                finishClearing();
            }
        }
        return work;
    }

    /** Who was let in once tries again: the venue may be starting. */
    private void refuse(String why) {
        if (wasLetIn) {
            session.lose();
        } else {
            refusal = new VenueRefusal(door + ": " + why, null);
        }
    }

    @Override
    public boolean begin(long newNowNs) {
        if (inquiry.isDone()) {
            cancelAll();
        }
        return inquiry.isDone();
    }

    @Override
    public void keepAlive(long newNowNs) {
        if (inquiry.isDone() && cleared.isCompletedExceptionally()) {
            cancelAll();
        }
        if (newNowNs - Math.max(session.heardNs(), askedNs) >= ASK_AFTER_NS) {
            askedNs = newNowNs;
            session.ask();
        }
    }

    @Override
    public boolean isReady() {
        return session.isLoggedOn() && inquiry.isDone() && cleared.isDone() && !cleared.isCompletedExceptionally();
    }

    @Override
    public long heardNs() {
        return session.heardNs();
    }

    @Override
    public Picture take(long ageNs) {
        return market.picture(ageNs, months, false).with(orders.replies().vitals(0, 0, 0));
    }

    @Override
    public Picture takeFutures(long ageNs) {
        return market.picture(ageNs, months, true).with(orders.replies().vitals(0, 0, 0));
    }

    @Override
    public ProtectionMirror protection() {
        return market.protection;
    }

    @Override
    public long bestTicks(int futureId, Side side) {
        return market.byId(futureId).bestTicks(side);
    }

    @Override
    public ListedInstrument instrument(int instrumentId) {
        return market.byId(instrumentId);
    }

    @Override
    public Picture.Quote quoted(int instrumentId, Side side) {
        return orders.quoted(instrumentId, side);
    }

    @Override
    public void quote(int instrumentId, Side side, long priceTicks, long lots) {
        orders.quote(instrumentId, side, priceTicks, lots);
    }

    @Override
    public List<QuoteRequest> requests() {
        return market.requests.drain();
    }

    @Override
    public void answer(QuoteRequest request) {
        int id = request.instrumentId();
        session.send(Outgoing.quote(request.id(), byId(id), quoted(id, Side.BUY), quoted(id, Side.SELL))
                .set(Tag.QUOTE_ID, inquiry.nextId())
                .setIfAny(Tag.ACCOUNT, door.key().account()));
    }

    @Override
    public void take(Decision.Take decision) {
        orders.take(decision.instrumentId(), decision.side(), decision.limitTicks(), decision.lots());
    }

    @Override
    public boolean isBusy(int instrumentId, Side side) {
        return orders.isBusy(instrumentId, side);
    }

    @Override
    public CompletableFuture<?> cancelAll() {
        cleared = new CompletableFuture<>();
        clearsEach = false;
        orders.setClearing(true);
        clearNumber = session.send(Outgoing.massCancel().set(Tag.CL_ORD_ID, inquiry.nextId()));
        if (clearNumber == 0) {
            failClearing();
        }
        return cleared;
    }

    private void finishClearing() {
        clearsEach = false;
        orders.setClearing(false);
        cleared.complete(null);
    }

    private void failClearing() {
        clearsEach = false;
        orders.setClearing(false);
        cleared.completeExceptionally(new IllegalStateException("the connection is lost"));
    }

    private void clearEach() {
        clearsEach = true;
        orders.cancelEach();
    }

    @Override
    public void close() {
        session.close();
        journal.close();
    }

    private final class Messages implements FixSession.Reader {
        @Override
        public void onLogon() {
            inquiry.begin(nowNs);
        }

        @Override
        public void onGapFilled() {
            if (!cleared.isDone()) {
                failClearing();
            }
            inquiry.begin(nowNs);
        }

        @Override
        public void onLost(boolean wasReached, String why) {
            boolean isNew = !wasLetIn;
            inquiry.stop();
            if (!cleared.isDone()) {
                failClearing();
            }
            // What is not there yet may be starting.
            if (isNew && (wasReached || nowNs - startNs >= PATIENCE_NS)) {
                boolean isAboutNumbers = why.matches("(?is).*seq.*");
                refuse(isAboutNumbers ? why + "; reset of this venue says when both sides count from 1 again" : why);
            }
        }

        @Override
        public void onMessage(Fields message) {
            market.hear(message);
            try {
                read(message);
            } catch (MisfitException e) {
                cancelAll();
                refusal = new VenueRefusal(
                        door + ": message " + message.text(Tag.MSG_TYPE) + " about " + Listed.name(message) + ": "
                                + e.getMessage(),
                        e);
            }
        }

        private void read(Fields message) {
            switch (message.text(Tag.MSG_TYPE)) {
                case "8" -> report(message);
                case "9" -> orders.refuse(message);
                case "W" -> refresh(message, true);
                case "X" -> refresh(message, false);
                case "R" -> ask(message);
                case "f" -> market.setStatus(message);
                case "y" -> inquiry.tellListings(message);
                case "d" -> inquiry.add(message);
                case "AP" -> inquiry.tellPosition(message);
                case "AO" -> inquiry.tellPositions(message);
                case "r" -> {
                    if (message.is(Tag.MASS_CANCEL_RESPONSE, "0")) {
                        clearEach();
                    } else {
                        finishClearing();
                    }
                }
                case "3", "j" -> notUnderstood(message);
                default -> {
                    // Not asked for.
                }
            }
        }

        /** What was held back and comes again is older than what is known. */
        private void refresh(Fields message, boolean isFull) {
            if (!message.is(Tag.POSS_DUP_FLAG, "Y")) {
                market.refresh(message, inquiry.subject(message), isFull);
            }
        }

        /** One that comes again was asked long ago. */
        private void ask(Fields message) {
            if (!message.is(Tag.POSS_DUP_FLAG, "Y")) {
                market.ask(message);
            }
        }

        private void report(Fields message) {
            OrderId id = OrderId.of(message);
            if (id != null) {
                Listed instrument = market.byName(message);
                market.count(instrument, id, message);
                if (instrument != null) {
                    orders.tell(instrument, id, message);
                }
            }
            if (message.has(Tag.MASS_STATUS_REQ_ID)) {
                inquiry.tellOrder(message, id != null);
            }
        }

        private void notUnderstood(Fields message) {
            long number = message.whole(Tag.REF_SEQ_NUM, 0);
            if (orders.refuse(number)) {
                return;
            }
            if (number == clearNumber && !cleared.isDone()) {
                clearEach();
            } else {
                inquiry.refuse(number, message.text(Tag.TEXT));
            }
        }
    }
}
