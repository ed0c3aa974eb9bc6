package org.calx.maker.fix;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Tag;
import org.calx.maker.Decision;
import org.calx.maker.ListedInstrument;
import org.calx.maker.ListedMonths;
import org.calx.maker.Notices;
import org.calx.maker.Picture;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.OrderPolicy;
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
    private final Clearing clearing;
    private final OrderPolicy policy;
    private final Notices notices = new Notices();
    private boolean wasLetIn;
    private VenueRefusal refusal;
    private long nowNs;
    private long startNs;
    private long askedNs;

    /** One that has sent nothing. @param products whose options are looked at */
    FixVenue(FixDoor door, List<String> products, Tap tap) {
        this.door = door;
        journal = new Journal(tap.folder(door.sequence().folder()));
        long life = tap.keep("life", journal.life());
        Messages messages = new Messages();
        try {
            session = new FixSession(door.endpoint(), tap, notices, messages);
        } catch (VenueRefusal e) {
            // One who takes over tries again.
            journal.close();
            throw e;
        }
        policy = door.policy().under(tap);
        orders = new OwnOrders(session, door, life, this::byId, tap);
        market = new Market(products, journal, door.dialect(), notices);
        months = new ListedMonths(products, orders);
        inquiry = new Inquiry(door, life, session, market, orders, messages, tap);
        clearing = new Clearing(session, orders, inquiry::nextId, tap.isLegacy());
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
        notices.setTime(nowNs);
        inquiry.setTime(nowNs);
        int work = session.poll(nowNs);
        if (refusal != null) {
            throw refusal;
        }
        if (session.isLoggedOn()) {
            inquiry.work();
            wasLetIn |= inquiry.isDone();
            clearing.work();
        }
        return work;
    }

    /** Who was let in once tries again: the venue may be starting. */
    private void refuse(String why) {
        if (wasLetIn) {
            session.lose(why);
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
        if (inquiry.isDone() && clearing.hasFailed()) {
            cancelAll();
        }
        if (newNowNs - Math.max(session.heardNs(), askedNs) >= ASK_AFTER_NS) {
            askedNs = newNowNs;
            session.ask();
        }
    }

    @Override
    public boolean isReady() {
        return session.isLoggedOn() && inquiry.isDone() && clearing.hasSucceeded();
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
        session.send(byId(id).quote(request.id(), quoted(id, Side.BUY), quoted(id, Side.SELL))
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
        return clearing.begin(policy.cancelsAll());
    }

    @Override
    public List<String> notices() {
        return notices.drain();
    }

    @Override
    public void close() {
        session.close();
        journal.close();
    }

    private final class Messages implements FixSession.Reader, Inquiry.Listener {
        @Override
        public void onLogon() {
            if (wasLetIn) {
                notices.add("reconnected", "reconnected to the venue");
            }
            inquiry.begin();
        }

        @Override
        public void onGapFilled() {
            clearing.fail();
            inquiry.begin();
        }

        @Override
        public void onRefused(String why) {
            refuse(why);
        }

        @Override
        public void onListed() {
            months.check(market.all(), notices);
        }

        @Override
        public void onLost(boolean wasReached, String why) {
            boolean isNew = !wasLetIn;
            inquiry.stop();
            clearing.fail();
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
                // The maker ends without knowing its own orders, so only a mass cancel is sure to remove them.
                clearing.begin(true);
                refusal = new VenueRefusal(
                        door + ": message " + message.text(Tag.MSG_TYPE) + " about " + Listed.name(message) + ": "
                                + e.getMessage(),
                        e);
            }
        }

        private void read(Fields message) {
            switch (message.text(Tag.MSG_TYPE)) {
                case "8" -> report(message);
                case "W" -> refresh(message, true);
                case "X" -> refresh(message, false);
                case "R" -> ask(message);
                case "f" -> market.setStatus(message);
                case "y" -> inquiry.tellListings(message);
                case "d" -> inquiry.add(message);
                case "AP", "AO" -> inquiry.tellPositions(message);
                case "Y" -> rejectMarketData(message.text(Tag.MD_REQ_ID), message);
                case "AI" -> {
                    if (message.is(Tag.QUOTE_STATUS, "5")) {
                        Rejects.report(notices, "Quote (S) in " + Listed.name(message), message);
                    }
                }
                case "r" -> {
                    if (message.is(Tag.MASS_CANCEL_RESPONSE, "0")) {
                        rejectMassCancel(message);
                    } else {
                        clearing.finish();
                    }
                }
                case "9", "3", "j" -> reject(message);
                default -> {
                    // Not asked for.
                }
            }
        }

        /** What was held back and comes again is older than what is known. */
        private void refresh(Fields message, boolean isFull) {
            if (!message.is(Tag.POSS_DUP_FLAG, "Y")) {
                market.refresh(message, inquiry.subscriptions.subject(message.text(Tag.MD_REQ_ID)), isFull);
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
                if (message.is(Tag.EXEC_TYPE, "8")) {
                    Rejects.report(notices, "order in " + Listed.name(message), message);
                } else if (message.is(Tag.EXEC_TYPE, "4")
                        && message.has(Tag.TEXT)
                        && id.rests()
                        && !message.has(Tag.ORIG_CL_ORD_ID)) {
                    notices.add(
                            "cancelled",
                            "order in " + Listed.name(message) + " cancelled by the venue: " + message.text(Tag.TEXT));
                }
                if (instrument != null) {
                    orders.tell(instrument, id, message);
                }
            }
            if (message.has(Tag.MASS_STATUS_REQ_ID)) {
                inquiry.tellOrder(message, id != null);
            }
        }

        private void reject(Fields message) {
            Listed instrument = orders.refuse(message);
            if (instrument != null) {
                Rejects.report(notices, "order request in " + instrument.symbol(), message);
            } else if (clearing.isAbout(message)) {
                rejectMassCancel(message);
            } else if (message.is(Tag.REF_MSG_TYPE, "V")) {
                rejectMarketData(message.text(Tag.BUSINESS_REJECT_REF_ID), message);
            } else if (!inquiry.refuse(message)) {
                String type = message.text(Tag.REF_MSG_TYPE);
                Rejects.report(notices, type.isEmpty() ? "a request" : "a request of MsgType " + type, message);
            }
        }

        private void rejectMassCancel(Fields message) {
            Rejects.report(notices, "OrderMassCancelRequest (q)", message);
            clearing.cancelOneByOne();
        }

        private void rejectMarketData(String requestId, Fields message) {
            Listed instrument = inquiry.subscriptions.reject(requestId);
            String subject = instrument == null ? "" : instrument.symbol() + " is not quoted: ";
            Rejects.report(notices, subject + "MarketDataRequest (V)", message);
        }
    }
}
