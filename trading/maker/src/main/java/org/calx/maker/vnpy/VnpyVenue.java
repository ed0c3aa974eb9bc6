package org.calx.maker.vnpy;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.connect.internal.vnpy.Message;
import org.calx.connect.internal.vnpy.SidecarAdapter;
import org.calx.maker.Decision;
import org.calx.maker.Flow;
import org.calx.maker.ListedInstrument;
import org.calx.maker.ListedMonths;
import org.calx.maker.Notices;
import org.calx.maker.Picture;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Port;
import org.calx.maker.port.Tap;
import org.calx.maker.port.Throttle;
import org.calx.model.Side;

/** A venue behind a vn.py gateway. After any loss a new sidecar cancels all quotes and reads the positions before the maker goes on. */
final class VnpyVenue implements Port, SidecarAdapter.Listener {
    private final VnpyAccess access;
    private final Notices notices = new Notices();
    private final Listings listings = new Listings();
    /** The contracts whose position the present sidecar has not reported yet. */
    private final Set<Listed> unconfirmed = new HashSet<>();

    private final SidecarAdapter venue;
    private final OwnOrders orders;
    private final ListedMonths months;
    private final TickFlow flow;
    private CompletableFuture<Void> cancelled = CompletableFuture.completedFuture(null);
    private Message.Funds funds = new Message.Funds(0, 0);
    private long equityMicros;
    private boolean isChecked;
    private long nowNs;
    private long heardNs;
    /** The newest time that a tick has had, and when it arrived. */
    private long tickMs;

    private long tickNs;

    VnpyVenue(VnpyAccess access, List<String> products, Tap tap) {
        this.access = access;
        venue = new SidecarAdapter(access.sidecar(), VnpyAccess.select(products), access.folder(), tap, notices, this);
        orders = new OwnOrders(venue, new Throttle(access.sidecar().rate()), notices, tap);
        months = new ListedMonths(products, this);
        flow = new TickFlow(this, orders);
    }

    /** @throws VenueRefusal if the first sidecar does not become ready */
    @Override
    public int poll(long newNowNs) {
        nowNs = newNowNs;
        orders.setTime(nowNs);
        notices.setTime(nowNs);
        int work = venue.poll(nowNs);
        if (!venue.loginFailure().isEmpty()) {
            throw new VenueRefusal(access + ": " + venue.loginFailure(), null);
        }
        if (venue.isReady() && !isChecked) {
            isChecked = true;
            check();
        }
        if (orders.isEmpty()) {
            cancelled.complete(null);
        }
        return work;
    }

    private void check() {
        listings.addForwards(access.sidecar().hedges());
        for (String symbol : access.sidecar().hedges().values()) {
            boolean isFuture =
                    listings.of(symbol) != null && !listings.of(symbol).isOption();
            notices.state("hedge " + symbol, isFuture ? "" : "hedges: the venue lists no future " + symbol);
        }
        months.check(listings.all(), notices);
        List<Listed> undated =
                listings.all().stream().filter(each -> each.expiryMs() == 0).toList();
        if (!undated.isEmpty()) {
            notices.state(
                    "undated",
                    undated.size() + " futures, such as " + undated.getFirst().symbol()
                            + ", are not quoted: their symbols name no month");
        }
    }

    @Override
    public void onMessage(Message message) {
        heardNs = nowNs;
        switch (message) {
            case Message.Contract contract -> {
                listings.add(contract);
                isChecked = false;
            }
            case Message.Tick tick
            when listings.of(tick.symbol()) != null -> {
                listings.of(tick.symbol()).setTick(tick);
                flow.add(listings.of(tick.symbol()), tick);
                if (tickMs == 0 || tick.timeMs() > venueMs()) {
                    tickMs = tick.timeMs();
                    tickNs = nowNs;
                }
            }
            case Message.Position(String symbol, long lots)
            when listings.of(symbol) instanceof Listed listed -> {
                if (unconfirmed.remove(listed)) {
                    orders.onMissedFill(listed, lots - listed.holding().lots());
                }
                listed.setPosition(lots);
            }
            case Message.Cancels budget
            when listings.of(budget.symbol()) != null -> setBudget(listings.of(budget.symbol()), budget);
            case Message.Stale _ -> {
                listings.all().forEach(each -> each.setTick(null));
                orders.cancelAll();
            }
            case Message.Funds newFunds -> setFunds(newFunds);
            case Message.Fill fill -> orders.onFill(fill);
            case Message.Report report -> orders.onReport(report);
            case Message.Ready _ -> orders.clear();
            default -> {
                // Only the broker and panic ask for the rest.
            }
        }
    }

    /** What is left of a future's budget hedges the present positions, so its options take on no more. */
    private void setBudget(Listed listed, Message.Cancels budget) {
        listed.pace.set(budget, nowNs);
        if (listed.pace.isUsedUp()) {
            notices.add(
                    "cancels " + listed.symbol(),
                    listed.symbol() + " has used up cancels-per-day; it and its options get no new quotes");
            orders.cancelIn(option -> listings.hedgeOf(option) == listed);
        }
    }

    /** Options are valued when the balance arrives, so that a premium and a hedge count on both sides or on neither. */
    private void setFunds(Message.Funds newFunds) {
        // Funds follow all positions. A contract that has expired between two sidecars gets none.
        unconfirmed.forEach(each -> each.setPosition(0));
        unconfirmed.clear();
        funds = newFunds;
        updateMarks();
        equityMicros = funds.balanceMicros();
        for (Listed each : listings.all()) {
            if (each.isOption()) {
                equityMicros += each.holding().lots() * each.markMicros() * each.unitsPerLot();
            }
        }
    }

    @Override
    public void onLost(String reason) {
        unconfirmed.addAll(listings.all());
        listings.all().forEach(each -> each.setTick(null));
    }

    private long venueMs() {
        return tickMs + TimeUnit.NANOSECONDS.toMillis(nowNs - tickNs);
    }

    private void updateMarks() {
        listings.all().stream().filter(each -> !each.isOption()).forEach(Listed::markFuture);
        for (Listed each : listings.all()) {
            if (each instanceof IndexForward forward) {
                forward.update(orders::areOthersBest, venueMs());
                String problem =
                        each.symbol() + " is not quoted until its hedge trades and others quote a call and its put";
                notices.state(each.symbol(), each.isOpen() ? "" : problem);
            }
        }
        listings.all().stream()
                .filter(Listed::isOption)
                .forEach(
                        each -> each.markOption(listings.of(each.underlying()), orders.areOthersBest(each), venueMs()));
    }

    private Picture picture(long ageNs, boolean quotesFutures) {
        updateMarks();
        long nowMs = tickMs == 0 ? 0 : venueMs();
        long profitMicros =
                listings.all().stream().mapToLong(Listed::profitMicros).sum();
        return new Picture(
                TimeUnit.MILLISECONDS.toNanos(nowMs),
                ageNs,
                (int) TimeUnit.MILLISECONDS.toDays(nowMs),
                equityMicros,
                0,
                equityMicros - profitMicros,
                quotesFutures ? months.futuresAt(nowMs, listings.all()) : months.at(nowMs, listings.all()),
                orders.replies.vitals(
                        funds.balanceMicros(), Math.max(0, funds.balanceMicros() - funds.availableMicros()), 0));
    }

    @Override
    public boolean begin(long newNowNs) {
        return venue.isReady();
    }

    @Override
    public void keepAlive(long newNowNs) {
        // The sidecar asks the venue by itself.
    }

    @Override
    public boolean isReady() {
        return venue.isReady();
    }

    @Override
    public long heardNs() {
        return heardNs;
    }

    @Override
    public Picture take(long ageNs) {
        return picture(ageNs, false);
    }

    @Override
    public Picture takeFutures(long ageNs) {
        return picture(ageNs, true);
    }

    @Override
    public void keepFlow() {
        flow.isOn = true;
    }

    @Override
    public List<Flow> flow() {
        return flow.drain();
    }

    @Override
    public ProtectionMirror protection() {
        return orders.protection;
    }

    @Override
    public ListedInstrument instrument(int instrumentId) {
        return listings.byId(instrumentId);
    }

    @Override
    public Picture.Quote quoted(int instrumentId, Side side) {
        return orders.quoted(instrumentId, side);
    }

    @Override
    public void quote(int instrumentId, Side side, long priceTicks, long lots) {
        Listed listed = listings.byId(instrumentId);
        Listed future = listings.hedgeOf(listed);
        orders.quote(listed, side, priceTicks, future != null && future.pace.isUsedUp() ? 0 : lots);
    }

    @Override
    public void take(Decision.Take decision) {
        orders.take(listings.byId(decision.instrumentId()), decision.side(), decision.limitTicks(), decision.lots());
    }

    @Override
    public CompletableFuture<?> cancelAll() {
        orders.cancelAll();
        cancelled = cancelled.isDone() ? new CompletableFuture<>() : cancelled;
        return cancelled;
    }

    @Override
    public List<String> notices() {
        return notices.drain();
    }

    @Override
    public void close() {
        venue.close();
    }
}
