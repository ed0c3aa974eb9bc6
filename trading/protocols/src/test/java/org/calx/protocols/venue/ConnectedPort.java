package org.calx.protocols.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.calx.app.config.ConfigFile;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.ChildReport.Status;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueCorrection;
import org.calx.broker.venue.VenueFactory;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.broker.venue.VenueState;
import org.calx.model.Side;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Connects a port to a real gateway, and keeps what the port reports. */
abstract class ConnectedPort implements VenueListener {
    static final String SYMBOL = SmallVenue.SYMBOL;

    @TempDir
    Path folder;

    final Map<Long, ChildReport> reports = new HashMap<>();
    final Map<String, VenueFill> fills = new LinkedHashMap<>();
    final Map<Long, VenueState> states = new HashMap<>();
    final List<String> breaks = new ArrayList<>();
    final Map<String, Long> corrections = new HashMap<>();
    final List<VenueNews.Reduced> cuts = new ArrayList<>();
    AcceptorVenue venue;
    Cable cable;
    Cable orderCable;
    VenuePort port;
    VenueBook book;
    long tradedLots;
    int connections;
    long aheadNs;
    private long lastRequest;

    void open(String type) throws IOException {
        if (venue == null) {
            venue = new AcceptorVenue(folder.resolve("gateway"));
            cable = new Cable(type.startsWith("fix") ? venue.acceptor.address().port() : venue.gateway.port());
            orderCable =
                    type.endsWith("binary") ? new Cable(venue.binary.address().port()) : cable;
        }
        String keys = type.startsWith("fix")
                ? "address = \"127.0.0.1:%d\", sender = B, account = 12, target = CALX, user = %s, password = %s, heartbeat = 60s, version = \""
                        + (type.contains("50") ? "5.0SP2" : "4.4") + "\", reset-on-logon = " + type.contains("reset")
                : "url = \"http://127.0.0.1:%d\", key = %s, secret = %s, cancel-on-disconnect = false";
        keys += type.endsWith("binary") ? ", binary = \"127.0.0.1:" + orderCable.port() + '"' : "";
        Path file = Files.writeString(
                folder.resolve("v.conf"),
                "v { " + keys.formatted(cable.port(), SmallVenue.KEY, SmallVenue.SECRET) + " }");
        VenueFactory factory = ServiceLoader.load(VenueFactory.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(each -> type.startsWith(each.type()))
                .findFirst()
                .orElseThrow();
        port = factory.create(ConfigFile.readWithAnyKeys(file), "v", folder.resolve("port"));
        port.start(Set.of(SYMBOL, "NOT-LISTED"), this);
        book = null;
        int before = connections;
        until("the port has a book", () -> connections > before && book != null);
    }

    @AfterEach
    void close() throws IOException {
        port.close();
        cable.close();
        orderCable.close();
        venue.close();
    }

    long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + aheadNs;
    }

    void until(String what, BooleanSupplier condition) {
        Poll.until(what, () -> {
            port.poll(nowNs());
            return condition.getAsBoolean();
        });
    }

    ChildOrder buy(long id, long lots, long priceMicros, ChildOrder.Type type) {
        ChildOrder order = new ChildOrder(id, SYMBOL, Side.BUY, lots, priceMicros, type, 0, 0, "", nowNs());
        port.send(order);
        return order;
    }

    boolean has(long id, Status status) {
        return reports.containsKey(id) && reports.get(id).status() == status;
    }

    VenueState reconcile(ChildOrder... orders) {
        states.clear();
        until("the venue has answered", () -> {
            if (states.isEmpty()) {
                port.reconcile(++lastRequest, List.of(orders));
            }
            return !states.isEmpty();
        });
        return states.values().iterator().next();
    }

    @Override
    public void onCorrection(VenueCorrection correction) {
        corrections.put(correction.executionId(), correction.priceMicros());
    }

    @Override
    public void onBreak(String subject, String text) {
        breaks.add(text);
    }

    @Override
    public void onConnected() {
        connections++;
    }

    @Override
    public void onDisconnected(String reason) {
        book = null;
    }

    @Override
    public void onBook(VenueBook levels) {
        book = levels;
    }

    @Override
    public void onGap(String symbol) {}

    @Override
    public void onTrade(String symbol, long priceMicros, long lots) {
        tradedLots += lots;
    }

    @Override
    public void onMark(String symbol, long priceMicros) {}

    @Override
    public void onReport(ChildReport report) {
        reports.merge(report.childId(), report, (old, next) -> old.status() == Status.WORKING ? next : old);
    }

    @Override
    public void onFill(VenueFill fill) {
        fills.put(fill.childId() + " " + fill.executionId(), fill);
    }

    @Override
    public void onQuote(long requestId, String quoteId, long priceMicros, long lots) {}

    @Override
    public void onReconciled(long requestId, VenueState state) {
        states.put(requestId, state);
    }

    @Override
    public void onNews(VenueNews news) {
        if (news instanceof VenueNews.Reduced reduced) {
            cuts.add(reduced);
        }
    }
}
