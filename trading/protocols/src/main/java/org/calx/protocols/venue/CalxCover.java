package org.calx.protocols.venue;

import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.broker.internal.VenueNews;
import org.calx.connect.internal.Micros;
import org.calx.connect.internal.rpc.RpcAdapter;
import tools.jackson.databind.JsonNode;

/** Reads the cover of the broker's own account at a Calx venue, and its part of the default fund. It runs on the polling thread. */
final class CalxCover {
    private static final long COVER_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long FUND_NS = TimeUnit.SECONDS.toNanos(5);

    private final RpcAdapter venue;
    private final String currency;
    private final Reading cover = new Reading("private/get_account_summary", COVER_NS);
    private final Reading fund = new Reading("private/risk.get_notices", FUND_NS);

    /** A repeated question. After a failure, as at a venue without the risk service, the last answer stands. */
    private final class Reading {
        private final String method;
        private final long intervalNs;
        private CompletableFuture<?> pending = CompletableFuture.completedFuture(null);
        private VenueNews reported;
        private long dueNs;

        Reading(String method, long intervalNs) {
            this.method = method;
            this.intervalNs = intervalNs;
        }

        void poll(
                long nowNs,
                Map<String, Object> params,
                Function<JsonNode, VenueNews> reader,
                Consumer<VenueNews> listener) {
            if (pending.isDone() && nowNs >= dueNs) {
                dueNs = nowNs + intervalNs;
                pending = venue.call(method, params).thenApply(reader).thenAccept(news -> {
                    if (!news.equals(reported)) {
                        reported = news;
                        listener.accept(news);
                    }
                });
            }
        }
    }

    CalxCover(RpcAdapter venue, String currency) {
        this.venue = venue;
        this.currency = currency;
    }

    /** Makes it report the next answers, changed or not. */
    void reset() {
        cover.reported = null;
        fund.reported = null;
    }

    /** Asks what is due, and reports what has changed. */
    void poll(long nowNs, Consumer<VenueNews> listener) {
        cover.poll(nowNs, Map.of("currency", currency), CalxCover::readCover, listener);
        fund.poll(nowNs, Map.of(), notices -> readFund(notices, currency), listener);
    }

    private static VenueNews readCover(JsonNode summary) {
        long guaranteedMicros = summary.has("guaranteed") ? RpcRows.micros(summary, "guaranteed") : 0;
        return new VenueNews.Cover(RpcRows.micros(summary, "margin_balance") + guaranteedMicros);
    }

    private static VenueNews readFund(JsonNode notices, String currency) {
        long requiredMicros = 0;
        long paidMicros = 0;
        for (JsonNode row : notices.path("contributions")) {
            if (currency.equals(row.path("currency").asString())) {
                requiredMicros = RpcRows.micros(row, "required");
                paidMicros = RpcRows.micros(row, "paid");
            }
        }
        long announcedMicros = requiredMicros;
        for (JsonNode row : notices.path("announced")) {
            if ("fund_contribution".equals(row.path("kind").asString())
                    && currency.equals(row.path("subject").asString())) {
                announcedMicros = Micros.of(new BigDecimal(row.path("after").asString()));
            }
        }
        return new VenueNews.DefaultFund(requiredMicros, paidMicros, announcedMicros);
    }
}
