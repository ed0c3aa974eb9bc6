package org.calx.connect.internal.vnpy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.maker.Notices;
import org.calx.maker.port.Link;
import org.calx.maker.port.Reconnect;
import org.calx.maker.port.Tap;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps one sidecar running, and starts another when it ends or falls silent. Each one cancels the orders that it finds before it is ready, and
 * no request is ever repeated to it. Not thread-safe.
 */
public final class SidecarAdapter implements AutoCloseable {
    /** Longer than the sidecar's own limit on its start. */
    private static final long START_NS = TimeUnit.MINUTES.toNanos(3);

    private static final long EXIT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Counters lock an account after a few wrong passwords. */
    private static final long FIRST_LOGIN_RETRY_NS = TimeUnit.MINUTES.toNanos(10);

    private static final int MAX_MESSAGES_PER_POLL = 1_000;

    /** Called from {@link #poll}. */
    public interface Listener {
        /** Takes every message but logs and the end. */
        void onMessage(Message message);

        /** The sidecar has ended or is ending. The state of its open orders is unknown. */
        void onLost(String reason);
    }

    /**
     * Whose order it is.
     *
     * @param client empty for the account's holder
     * @param closes whether it only reduces that client's position
     */
    public record Owner(String client, boolean closes) {
        static final Owner ACCOUNT = new Owner("", false);
    }

    private final Sidecar sidecar;
    private final List<String> options;
    private final Path folder;
    private final Tap tap;
    private final Notices notices;
    private final Listener listener;
    private final Reconnect reconnect;
    private Link link;
    private boolean isReady;
    private boolean wasReady;
    private boolean hasFailedLogin;
    private String endReason = "";
    private String lastLog = "";
    private long heardNs;

    /**
     * Starts nothing before the first poll.
     *
     * @param options of the sidecar's command, which select its contracts
     * @param folder its working directory
     */
    public SidecarAdapter(
            Sidecar sidecar, List<String> options, Path folder, Tap tap, Notices notices, Listener listener) {
        this.sidecar = sidecar;
        this.options = List.copyOf(options);
        this.folder = folder;
        this.tap = tap;
        this.notices = notices;
        this.listener = listener;
        reconnect = new Reconnect(tap, notices);
    }

    /**
     * Hands over what has arrived.
     *
     * @param nowNs by a clock that never goes back
     * @return the number of messages
     */
    public int poll(long nowNs) {
        boolean mayStart = !hasFailedLogin || nowNs - heardNs >= FIRST_LOGIN_RETRY_NS;
        if (link == null && mayStart && reconnect.tryAttempt(nowNs)) {
            // The sidecar has masked the secrets, which this process never sees.
            link = tap.connect(message -> message, () -> new ProcessLink(sidecar.command(options), folder));
            heardNs = nowNs;
            endReason = "";
            lastLog = "";
        }
        int work = 0;
        while (link != null && work < MAX_MESSAGES_PER_POLL) {
            Link.Told told = link.poll();
            if (told == null) {
                break;
            }
            work++;
            heardNs = nowNs;
            if (told.news() == Link.News.HEARD) {
                onLine(told.text(), nowNs);
            } else if (told.news() == Link.News.LOST) {
                lose(told.text(), nowNs);
            }
        }
        long silenceNs =
                endReason.isEmpty() && !isReady ? START_NS : sidecar.timeout().toNanos() + EXIT_NS;
        if (link != null && nowNs - heardNs > silenceNs) {
            lose("the sidecar does not answer", nowNs);
        }
        return work;
    }

    private void onLine(String line, long nowNs) {
        Message message;
        try {
            message = MessageReader.read(line);
        } catch (IllegalArgumentException e) {
            lose("the sidecar sent a bad message, and may be of another release: " + e.getMessage(), nowNs);
            return;
        }
        switch (message) {
            case Message.Log(String text) -> {
                lastLog = text;
                notices.add(text.replaceAll("\\w*\\d\\w*", ""), "gateway: " + text);
            }
            case Message.End(String reason) -> {
                endReason = reason;
                isReady = false;
                listener.onLost(reason);
            }
            case Message.Ready _ -> {
                if (wasReady) {
                    notices.add("reconnected", "reconnected to the venue");
                }
                isReady = true;
                wasReady = true;
                hasFailedLogin = false;
                listener.onMessage(message);
            }
            default -> listener.onMessage(message);
        }
    }

    private void lose(String cause, long nowNs) {
        link.abort();
        link = null;
        isReady = false;
        hasFailedLogin = !wasReady;
        heardNs = nowNs;
        endReason = (endReason.isEmpty() ? cause : endReason)
                + (wasReady || lastLog.isEmpty() ? "" : "; its last line was: " + lastLog);
        if (wasReady) {
            reconnect.onLost(nowNs, endReason);
        } else {
            notices.add("first login", "the first login failed: " + endReason);
        }
        listener.onLost(endReason);
    }

    /** Whether orders may be sent. */
    public boolean isReady() {
        return isReady;
    }

    /** Why no sidecar has become ready so far, once one has failed; else empty. The next one starts ten minutes later. */
    public String loginFailure() {
        return hasFailedLogin && link == null ? endReason : "";
    }

    /**
     * Sends a limit order for the day, or an immediate-or-cancel one.
     *
     * @param ref positive, and never used before
     */
    public void order(long ref, String symbol, boolean isBuy, long priceMicros, long lots, boolean isImmediate) {
        order(ref, symbol, isBuy, priceMicros, lots, isImmediate, Owner.ACCOUNT);
    }

    /** The same for an owner with a share of the day's cancels. */
    public void order(
            long ref, String symbol, boolean isBuy, long priceMicros, long lots, boolean isImmediate, Owner owner) {
        ObjectNode request = request("order")
                .put("ref", ref)
                .put("symbol", symbol)
                .put("buy", isBuy)
                .put("price", priceMicros)
                .put("lots", lots)
                .put("ioc", isImmediate);
        send(
                owner.client.isEmpty()
                        ? request
                        : request.put("client", owner.client).put("closes", owner.closes));
    }

    /** The sidecar repeats the cancel until the order has ended. */
    public void cancel(long ref) {
        send(request("cancel").put("ref", ref));
    }

    /** Asks for a {@link Message.Answer}. The sidecar may forget old orders that are not among these. */
    public void query(long id, List<Long> refs) {
        ObjectNode request = request("query").put("id", id);
        refs.forEach(request.putArray("refs")::add);
        send(request);
    }

    private static ObjectNode request(String op) {
        return JsonMapper.shared().createObjectNode().put("op", op);
    }

    private void send(ObjectNode request) {
        if (isReady) {
            link.send(request.toString());
        }
    }

    /** Waits while the sidecar cancels its orders. */
    @Override
    public void close() {
        if (link != null) {
            link.close();
            link = null;
        }
        isReady = false;
    }
}
