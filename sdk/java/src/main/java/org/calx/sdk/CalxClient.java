package org.calx.sdk;

import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.calx.sdk.api.AccountApi;
import org.calx.sdk.api.Changes;
import org.calx.sdk.api.ExtendedSummary;
import org.calx.sdk.api.Instrument;
import org.calx.sdk.api.MarketDataApi;
import org.calx.sdk.api.MarketMakingApi;
import org.calx.sdk.api.MassQuoteResult;
import org.calx.sdk.api.Order;
import org.calx.sdk.api.OrderByOrderBook;
import org.calx.sdk.api.OrderResult;
import org.calx.sdk.api.Position;
import org.calx.sdk.api.Ticker;
import org.calx.sdk.api.TradingApi;
import org.calx.sdk.api.Transaction;
import org.calx.sdk.api.TwoSidedQuote;
import org.calx.sdk.api.UserTrade;
import org.calx.sdk.api.WhatIf;
import org.calx.sdk.api.grid.GridApi;
import org.calx.sdk.api.grid.LeaseView;
import org.calx.sdk.api.grid.Quote;
import tools.jackson.databind.JsonNode;

/**
 * A client of one gateway. It is thread-safe, and its calls block.
 *
 * <p>Every call throws {@link RejectedException} if the venue rejects it, {@link OutcomeUnknownException} if it got no answer, and
 * {@link CalxException} if the gateway cannot be reached. A request that was not executed, as at a rate limit, is sent again with
 * backoff. After a lost answer only queries and idempotent requests are.
 */
public final class CalxClient implements AutoCloseable {
    private static final int PAGE_SIZE = 1_000;

    private final HttpTransport transport;
    private final Streams streams;
    private final Duration subscribeTimeout;

    /** Counts from a random start, since the exchange stores consecutive ids in less memory. */
    private final AtomicLong lastOrderId = new AtomicLong(HexFormat.fromHexDigitsToLong(Credentials.randomId()));

    /** A client of the public methods, for a gateway such as {@code https://HOST:PORT}. */
    public CalxClient(String url) {
        this(builder(url));
    }

    /** A client that signs with an API key. The clock must be within 60 s of the gateway's. */
    public CalxClient(String url, String clientId, String clientSecret) {
        this(builder(url).credentials(Credentials.secret(clientId, clientSecret)));
    }

    private CalxClient(Builder builder) {
        HttpClient http = builder.http != null
                ? builder.http
                : HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Duration.ofSeconds(10))
                        .build();
        transport = new HttpTransport(http, builder.gateway, builder.credentials, builder.retryFor);
        streams = new Streams(http, builder.gateway, builder.credentials);
        subscribeTimeout = builder.retryFor.plus(HttpTransport.ANSWER_TIMEOUT);
    }

    /** @throws IllegalArgumentException unless the URL is like {@code https://HOST:PORT} */
    public static Builder builder(String url) {
        return new Builder(url);
    }

    /**
     * Calls any method and returns its JSON result.
     *
     * @param params a record, a map or a JSON object, or null; names become snake case, and absent values are left out
     */
    public JsonNode call(String method, Object params) {
        return call(method, params, JsonNode.class);
    }

    /** Calls any method and reads its result as a record of the caller's. Fields that the record lacks are skipped. */
    public <R> R call(String method, Object params, Class<R> result) {
        return send(Request.of(method, result).withAll(params));
    }

    /** Calls a method whose result is a list. */
    public <R> List<R> callList(String method, Object params, Class<R> element) {
        return Json.MAPPER.readerForListOf(element).readValue(call(method, params));
    }

    /** Calls a method that is safe to repeat, such as one that takes an id of the caller's. A lost answer is retried too. */
    public <R> R callIdempotent(String method, Object params, Class<R> result) {
        return Json.MAPPER.treeToValue(transport.call(method, Json.params(params), true), result);
    }

    /** Sends a request from {@link org.calx.sdk.api}. */
    public <R> R send(Request<R> request) {
        return request.read(transport.call(request.method, request.params, request.isIdempotent()));
    }

    /** The rows of a paged method. Each page is fetched when it is needed. */
    public <T> Stream<T> history(Request<?> firstPage, Class<T> row) {
        Iterator<JsonNode> rows = new Pages(firstPage.params, params -> transport.call(firstPage.method, params, true));
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(rows, Spliterator.ORDERED), false)
                .map(json -> Json.MAPPER.treeToValue(json, row));
    }

    /** All live instruments. */
    public List<Instrument> instruments() {
        return send(MarketDataApi.getInstruments());
    }

    /** Best prices, mark, index and price band. */
    public Ticker ticker(String name) {
        return send(MarketDataApi.ticker(name));
    }

    /** Buys at this price or better. @throws IllegalArgumentException if it is null, as the best price of an empty side is */
    public OrderResult buyLimit(String name, long lots, BigDecimal price) {
        return buy(name, lots, requirePrice(name, price));
    }

    /** Sells at this price or better. @throws IllegalArgumentException if it is null */
    public OrderResult sellLimit(String name, long lots, BigDecimal price) {
        return sell(name, lots, requirePrice(name, price));
    }

    /** Buys at the market. */
    public OrderResult buyMarket(String name, long lots) {
        return place(TradingApi.buy(name).with("amount", lots).with("type", "market"));
    }

    /** Sells at the market. */
    public OrderResult sellMarket(String name, long lots) {
        return place(TradingApi.sell(name).with("amount", lots).with("type", "market"));
    }

    private static BigDecimal requirePrice(String name, BigDecimal price) {
        if (price == null) {
            throw new IllegalArgumentException("a limit order in " + name + " needs a price, not null");
        }
        return price;
    }

    /** Buys at a limit. A price of null buys at the market, which is deprecated and logs a warning. */
    public OrderResult buy(String name, long lots, BigDecimal price) {
        return place(TradingApi.buy(name).with("amount", lots).with("price", price));
    }

    /** Sells at a limit. A price of null sells at the market, which is deprecated and logs a warning. */
    public OrderResult sell(String name, long lots, BigDecimal price) {
        return place(TradingApi.sell(name).with("amount", lots).with("price", price));
    }

    /** Enters an order with any terms. It gets a {@code client_order_id} unless it has one, so it is never entered twice. */
    public OrderResult place(Request<OrderResult> order) {
        if (!order.params.has("price") && !order.params.has("type")) {
            System.getLogger("org.calx.sdk")
                    .log(
                            System.Logger.Level.WARNING,
                            "an order without a price or a type trades at the market, which is deprecated: call buyLimit, sellLimit, buyMarket or sellMarket");
        }
        return send(order.with("type", order.params.has("price") ? "limit" : "market")
                .with("client_order_id", HexFormat.of().toHexDigits(lastOrderId.incrementAndGet()))
                .withAll(order.params));
    }

    /** A {@code valid_until} so long from now by the venue's clock, which it asks for. */
    public long deadline(Duration within) {
        return call("public/get_time", null).asLong() + within.toMillis();
    }

    /** Amends an order. The lots include what is already filled. */
    public OrderResult edit(String orderId, long lots, BigDecimal price) {
        return send(TradingApi.edit(orderId).with("amount", lots).with("price", price));
    }

    public Order cancel(String orderId) {
        return send(TradingApi.cancel(orderId));
    }

    /** Cancels all orders and returns their number. */
    public long cancelAll() {
        return send(TradingApi.cancelAll());
    }

    /** Replaces quotes in a group made with {@code set_mmp_config}. */
    public MassQuoteResult quote(String group, List<TwoSidedQuote> quotes) {
        return send(MarketMakingApi.massQuote(group).with("quotes", quotes).with("detailed", true));
    }

    public List<Order> openOrders() {
        return send(TradingApi.getOpenOrders());
    }

    public List<Position> positions() {
        return send(AccountApi.getPositions());
    }

    /** Balance, equity and margin in a settlement currency. */
    public ExtendedSummary account(String currency) {
        return send(AccountApi.getAccountSummary(currency));
    }

    /** The account's margin with further positions, in lots by instrument name. */
    public WhatIf whatIf(Map<String, Long> positions) {
        return send(AccountApi.whatIf().with("simulated_positions", positions));
    }

    /**
     * Rents GPUs from now on, and allows the service to hold their cost.
     *
     * @param maxPrice per GPU-hour
     * @return the lease; its state is {@code rejected} if the cash could not be held
     */
    public LeaseView rent(String model, long gpus, BigDecimal hours, BigDecimal maxPrice) {
        return rent(GridApi.getQuote(model, gpus, hours).with("max_price", maxPrice));
    }

    /** Rents the best match for a demand with any terms, at no more than its quoted price. */
    public LeaseView rent(Request<Quote> demand) {
        return Renting.rent(this, demand);
    }

    /** All changes of cash and positions, newest first. */
    public Stream<Transaction> transactions() {
        return history(
                AccountApi.getTransactionLog().with("currency", "any").with("count", PAGE_SIZE), Transaction.class);
    }

    /** The account's trades, oldest first. */
    public Stream<UserTrade> trades() {
        return history(
                TradingApi.getUserTradesByCurrency().with("sorting", "asc").with("count", PAGE_SIZE), UserTrade.class);
    }

    /**
     * Follows a channel, also across reconnections, and returns once the gateway has accepted it.
     *
     * @param type of a message's data; an array type such as {@code Trade[]} if that is a list
     */
    public <T> Subscription subscribe(String channel, Class<T> type, Listener<T> listener) {
        return streams.subscribe(channel, new TypedListener<>(type, listener), subscribeTimeout);
    }

    /**
     * Keeps an instrument's book, and resynchronises it after a gap, a wrong digest or a reconnection.
     *
     * @param onChange is a {@link Listener}; it must copy what other threads are to read
     */
    public Subscription watchBook(String name, Consumer<LocalBook> onChange) {
        Instrument instrument = send(MarketDataApi.getInstrument(name));
        String channel = "calx.orders." + instrument.instrumentName();
        LocalBook book = new LocalBook(instrument.tickSize());
        BookListener listener = new BookListener(book, () -> streams.resubscribe(channel), onChange);
        boolean isShared = streams.has(channel);
        Subscription subscription = subscribe(channel, OrderByOrderBook.class, listener);
        if (isShared) {
            // Only a new subscription starts with a snapshot.
            streams.resubscribe(channel);
        }
        return subscription;
    }

    /** Reports changed orders, new trades and all positions from now on. Each trade comes once, even across a reconnection. */
    public Subscription watchAccount(Consumer<Changes> onChanges) {
        return watchAccount(send(TradingApi.getChanges(Long.MAX_VALUE)).sequence(), onChanges);
    }

    /** The same, after the {@code sequence} of an earlier report. */
    public Subscription watchAccount(long since, Consumer<Changes> onChanges) {
        AccountListener listener = new AccountListener(this, since, onChanges);
        Subscription subscription = streams.subscribe("user.changes.any.any.100ms", listener, subscribeTimeout);
        streams.deliver(listener::onGap);
        return subscription;
    }

    /** Ends the subscriptions. */
    @Override
    public void close() {
        streams.close();
    }

    /** The settings of a client. */
    public static final class Builder {
        private final URI gateway;
        private Credentials credentials;
        private Duration retryFor = Duration.ofSeconds(30);
        private HttpClient http;

        private Builder(String url) {
            gateway = URI.create(Objects.requireNonNull(url, "the URL is null; it must be like https://HOST:PORT"));
            if (gateway.getHost() == null || !List.of("http", "https").contains(String.valueOf(gateway.getScheme()))) {
                throw new IllegalArgumentException("the URL must be like https://HOST:PORT, not " + url);
            }
        }

        public Builder credentials(Credentials key) {
            credentials = key;
            return this;
        }

        /** How long a call is retried; 30 s by default. Zero sends each request once. */
        public Builder retryFor(Duration duration) {
            retryFor = duration;
            return this;
        }

        /** An HTTP client of the caller's, for a proxy or a private certificate authority. */
        public Builder httpClient(HttpClient client) {
            http = client;
            return this;
        }

        public CalxClient build() {
            return new CalxClient(this);
        }
    }
}
