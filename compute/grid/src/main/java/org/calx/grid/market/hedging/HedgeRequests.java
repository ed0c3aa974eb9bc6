package org.calx.grid.market.hedging;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.methods.api.HedgeRequestApi.HedgeRequestState;
import org.calx.grid.methods.api.HedgeRequestApi.RequestHedge;
import org.calx.grid.methods.api.HedgeRequestApi.WantedMonth;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.HedgeRequest;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Notifier;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.ServiceRuntime;
import org.calx.service.account.Notice;
import org.calx.service.method.ApiException;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;

/** Keeps hedgers' requests for prices, and notifies both sides. Answers are ordinary orders, so no money moves here. */
public final class HedgeRequests {
    private static final int MAX_REQUESTS_A_DAY = 10;
    private static final long DAY_S = 24 * Amounts.HOUR_S;
    private static final long NOTICE_INTERVAL_S = Amounts.HOUR_S;
    private static final long ANSWER_NOTICE_INTERVAL_S = 600;

    /** A tenth of the value is less than the usual margin, so an account that can pay for a hedge can ask for it. */
    private static final int VALUE_PER_EQUITY = 10;

    public final HedgeRequestViews views;
    private final Transactions transactions;
    private final GridClock clock;
    private final ServiceRuntime runtime;
    private final Customers customers;
    private final Notifier notifier;
    private final Table<Cluster> clusters;
    private final Table<HedgeRequest> hedgeRequests;
    private final Map<String, Long> announcedRealS = new HashMap<>();

    public HedgeRequests(
            Transactions transactions,
            GridClock clock,
            ServiceRuntime runtime,
            Customers customers,
            Notifier notifier,
            Table<Cluster> clusters,
            Table<HedgeRequest> hedgeRequests) {
        this.transactions = transactions;
        this.clock = clock;
        this.runtime = runtime;
        this.customers = customers;
        this.notifier = notifier;
        this.clusters = clusters;
        this.hedgeRequests = hedgeRequests;
        views = new HedgeRequestViews(clock, runtime);
    }

    /** Stores a new request, within a transaction. */
    public HedgeRequest open(int accountId, RequestHedge asked) {
        ProductView product = future(asked.months().getFirst()).product;
        HedgeRequest request = new HedgeRequest();
        request.accountId = accountId;
        request.requestId = asked.requestId();
        request.product = product.spec.code();
        request.currency = product.spec.currency();
        request.side = asked.side();
        request.limitMicros = asked.limitPrice()
                .map(price -> Amounts.micros("limit_price", price))
                .orElse(null);
        if (request.limitMicros != null && request.limitMicros <= 0) {
            throw ApiException.invalid("limit_price", "must be positive");
        }
        request.months = new ArrayList<>();
        for (WantedMonth wanted : asked.months()) {
            InstrumentView future = future(wanted);
            String symbol = future.spec.symbol();
            if (future.product != product
                    || request.months.stream().anyMatch(month -> month.symbol().equals(symbol))) {
                throw ApiException.invalid("months", "must be different months of one product");
            }
            if (wanted.lots() > product.parameters().maxOrderLots()) {
                throw ApiException.invalid(
                        "months", "may have at most " + product.parameters().maxOrderLots() + " lots each");
            }
            request.months.add(new HedgeRequest.Month(
                    symbol, wanted.lots(), views.positionLots(accountId, future), wanted.lots()));
            request.equityMicros +=
                    Math.multiplyExact(future.valuationMicros(), (long) wanted.lots() * future.spec.unitsPerLot())
                            / VALUE_PER_EQUITY;
        }
        request.createdRealS = clock.realS();
        request.expiresS = views.nowS() + asked.hours() * Amounts.HOUR_S;
        request.knownOfferedLots = views.offeredLots(request);
        checkLimits(request);
        return hedgeRequests.add(request);
    }

    private InstrumentView future(WantedMonth wanted) {
        return views.future(wanted.instrumentName())
                .orElseThrow(() ->
                        ApiException.invalid("months", "must name listed, cash-settled month futures on compute"));
    }

    private void checkLimits(HedgeRequest request) {
        if (hedgeRequests.open().stream()
                .anyMatch(other -> other.accountId == request.accountId && other.product.equals(request.product))) {
            throw GridErrors.LIMIT_REACHED.because(
                    "you have an open request for " + request.product + "; cancel it first");
        }
        List<HedgeRequest> latest = latest(request.accountId, MAX_REQUESTS_A_DAY);
        if (latest.size() == MAX_REQUESTS_A_DAY && latest.getLast().createdRealS > request.createdRealS - DAY_S) {
            throw GridErrors.LIMIT_REACHED.because(
                    "an account can make " + MAX_REQUESTS_A_DAY + " hedge requests in 24 hours");
        }
        if (!isFunded(request)) {
            throw GridErrors.WRONG_STATE.because(
                    "this request needs equity of %s %s, a tenth of its value; deposit more, or ask for less"
                            .formatted(
                                    Amounts.decimal(request.equityMicros).setScale(2, RoundingMode.UP),
                                    request.currency));
        }
    }

    /** An account's requests, newest first, within a transaction. */
    public List<HedgeRequest> latest(int accountId, int count) {
        return hedgeRequests.ofOwner(accountId, new Paging(count, Optional.empty()));
    }

    private boolean isFunded(HedgeRequest request) {
        return customers.mayTrade(request.accountId)
                && runtime.venue()
                        .accounts()
                        .find(request.accountId)
                        .filter(account -> account.coverMicros(request.currency) >= request.equityMicros)
                        .isPresent();
    }

    /** Ends a request unless it has ended, within a transaction. */
    public HedgeRequest end(HedgeRequest request, HedgeRequestState state) {
        if (request.isOpen()) {
            request.months = request.months.stream()
                    .map(month -> new HedgeRequest.Month(
                            month.symbol(),
                            month.lots(),
                            month.startLots(),
                            views.month(request, month).remainingLots()))
                    .toList();
            request.state = state;
        }
        return request;
    }

    /** Ends the requests that are over, and sends the notifications that are due. */
    public void doWork() {
        for (HedgeRequest request : List.copyOf(hedgeRequests.open())) {
            HedgeRequestState state = currentState(request);
            if (state == HedgeRequestState.OPEN) {
                followAnswers(request);
            } else {
                transactions.transact(() -> {
                    if (state != HedgeRequestState.FILLED) {
                        send(request.accountId, request, state.name());
                    }
                    return end(request, state);
                });
            }
        }
        hedgeRequests.open().stream()
                .filter(request -> !request.isAnnounced
                        && clock.realS() >= announcedRealS.getOrDefault(request.product, 0L) + NOTICE_INTERVAL_S)
                .collect(Collectors.groupingBy(request -> request.product))
                .values()
                .forEach(this::announce);
    }

    private HedgeRequestState currentState(HedgeRequest request) {
        if (views.view(request).months().stream().allMatch(month -> month.remainingLots() == 0)) {
            return HedgeRequestState.FILLED;
        }
        if (views.nowS() >= request.expiresS
                || request.months.stream()
                        .anyMatch(month -> views.future(month.symbol()).isEmpty())) {
            return HedgeRequestState.EXPIRED;
        }
        return isFunded(request) ? HedgeRequestState.OPEN : HedgeRequestState.UNFUNDED;
    }

    private void followAnswers(HedgeRequest request) {
        long offeredLots = views.offeredLots(request);
        boolean isNews = offeredLots > request.knownOfferedLots && clock.realS() >= request.quietUntilRealS;
        if (isNews || offeredLots < request.knownOfferedLots) {
            transactions.transact(() -> {
                request.knownOfferedLots = offeredLots;
                if (isNews) {
                    request.quietUntilRealS = clock.realS() + ANSWER_NOTICE_INTERVAL_S;
                    send(request.accountId, request, "answered");
                }
                return null;
            });
        }
    }

    /** One notification stands for all new requests of a product, so more accounts neither flood providers nor crowd a request out. */
    private void announce(List<HedgeRequest> requests) {
        List<Integer> providers = clusters.open().stream()
                .map(cluster -> cluster.accountId)
                .distinct()
                .filter(provider -> requests.stream().anyMatch(request -> request.accountId != provider))
                .toList();
        if (providers.isEmpty()) {
            return;
        }
        transactions.transact(() -> {
            requests.forEach(request -> request.isAnnounced = true);
            providers.forEach(provider -> send(provider, requests.getFirst(), "new"));
            return null;
        });
        announcedRealS.put(requests.getFirst().product, clock.realS());
    }

    private void send(int accountId, HedgeRequest request, String state) {
        String name = "hedge request " + request.id + " " + state + " " + accountId + " " + clock.realS();
        notifier.add(
                accountId,
                name,
                Notice.of(Notice.Topic.HEDGE_REQUEST).about(request.product).inState(state));
    }
}
