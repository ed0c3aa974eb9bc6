package org.calx.broker.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.hash.Hashes;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.HostPort;
import org.calx.broker.client.BookView;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.ClientProtocol;
import org.calx.broker.client.Confirmation;
import org.calx.broker.client.Execution;
import org.calx.broker.client.Instrument;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.client.Payment;
import org.calx.broker.client.Series;
import org.calx.broker.core.Checkpoint;
import org.calx.broker.core.Input;
import org.calx.broker.core.Reports;
import org.calx.broker.http.HttpApi;
import org.calx.broker.http.Office;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.Directory;
import org.calx.broker.internal.Exercise;
import org.calx.broker.internal.office.OfficeRules;
import org.calx.broker.internal.office.OfficeStore;
import org.calx.broker.journal.FileJournal;
import org.calx.broker.setup.Setup;

/** An active broker with its venues and client protocols. */
public final class RunningBroker implements ClientPort, Office, AutoCloseable {
    private static final Feeds.Source<Execution> EXECUTIONS =
            new Feeds.Source<>(Checkpoint.Feed::executions, Execution::sequence, item -> item.order()
                    .client());
    private static final Feeds.Source<Confirmation> CONFIRMATIONS =
            new Feeds.Source<>(Checkpoint.Feed::confirmations, Confirmation::sequence, Confirmation::account);
    private static final Feeds.Source<Payment> PAYMENTS =
            new Feeds.Source<>(Checkpoint.Feed::payments, Payment::sequence, Payment::client);

    private final BrokerConfig config;
    private final Map<String, HostPort> addresses = new LinkedHashMap<>();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final RateLimits limits;
    private BrokerLoop loop;
    private OfficeStore store;

    private RunningBroker(BrokerConfig config, LongSupplier clockNs) {
        limits = new RateLimits(config.rate(), clockNs);
        this.config = config;
    }

    /** Starts without a web page, once no other broker has the data folder. */
    public static RunningBroker start(Path config) {
        return start(BrokerConfig.read(config), Optional.empty(), () -> false, () -> {})
                .orElseThrow();
    }

    /**
     * Waits as the standby while another broker has the data folder, and then starts.
     *
     * @param webPage the folder of the built web pages
     * @param onStandby called once if it has to wait
     * @return empty if it was stopped while waiting
     * @throws UserError if the journal cannot be used, or a port is taken
     */
    public static Optional<RunningBroker> start(
            BrokerConfig config, Optional<Path> webPage, BooleanSupplier stopped, Runnable onStandby) {
        long originNs = Duration.between(Instant.EPOCH, Environment.now()).toNanos() - Environment.nanoTime();
        return start(config, webPage, stopped, onStandby, () -> originNs + Environment.nanoTime());
    }

    static Optional<RunningBroker> start(
            BrokerConfig config,
            Optional<Path> webPage,
            BooleanSupplier stopped,
            Runnable onStandby,
            LongSupplier clockNs) {
        RunningBroker broker = new RunningBroker(config, clockNs);
        boolean started = false;
        try {
            Standby standby = new Standby(config.folder());
            broker.parts.push(standby);
            if (standby.awaitTurn(stopped, onStandby)) {
                broker.activate(standby, webPage, clockNs);
                started = true;
            }
            return started ? Optional.of(broker) : Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            throw new UserError(ExitCode.FAILED, "cannot use the data folder: " + e.getMessage(), e);
        } catch (BrokerException e) {
            throw new UserError(ExitCode.CONFLICT, "the configuration does not fit the journal: " + e.getMessage(), e);
        } finally {
            if (!started) {
                broker.close();
            }
        }
    }

    private void activate(Standby standby, Optional<Path> webPage, LongSupplier clockNs) throws IOException {
        FileJournal journal = new FileJournal(config.folder(), standby.reader(), config.syncs());
        parts.push(journal);
        loop = new BrokerLoop(config, standby.broker(), journal, clockNs);
        store = new OfficeStore(config.folder(), OfficeRules.read(config.file()), loop::directory, clockNs);
        parts.push(store);
        loop.start();
        parts.push(loop::stop);
        HttpApi http = HttpApi.start(config.http(), this, this, webPage);
        parts.push(http);
        addresses.put(
                config.http().scheme(), new HostPort(config.http().address().host(), http.port()));
        for (ClientProtocol protocol : config.protocols()) {
            Path folder =
                    Files.createDirectories(config.folder().resolve("protocols").resolve(protocol.name()));
            parts.push(protocol.start(this, config.file(), "protocols." + protocol.name(), folder, addresses));
        }
    }

    public ClientPort port() {
        return this;
    }

    /** Where it listens, by protocol. */
    public Map<String, HostPort> addresses() {
        return Collections.unmodifiableMap(addresses);
    }

    /** Completes when it has stopped, exceptionally if it has failed. */
    public CompletableFuture<Void> ended() {
        return loop.ended;
    }

    @Override
    public CompletableFuture<OrderView> request(Input.Request request) {
        return loop.request(request);
    }

    @Override
    public <T> CompletableFuture<T> read(String user, Function<Reports, T> query) {
        return limits.call(user, RateLimits.Kind.QUERIES, () -> read(query));
    }

    @Override
    public <T> CompletableFuture<T> read(Function<Reports, T> query) {
        return loop.read(query);
    }

    @Override
    public Optional<OfficeStore> store() {
        return Optional.of(store);
    }

    @Override
    public boolean isOperator(String name, String secret) {
        return isStaff(name) && hasSecret(name, secret);
    }

    @Override
    public boolean authenticate(String client, String secret) {
        return !isStaff(client) && hasSecret(client, secret);
    }

    private boolean isStaff(String name) {
        return BrokerConfig.OPERATOR.equals(name)
                || login(name).filter(Directory.Login::isStaff).isPresent();
    }

    private Optional<Directory.Login> login(String name) {
        return Optional.ofNullable(name).map(loop.directory().logins()::get).filter(login -> login.fileHash()
                .equals(fileHash(name)));
    }

    private String fileHash(String name) {
        return name != null && config.secrets().containsKey(name)
                ? hash(config.secrets().get(name))
                : "";
    }

    private static String hash(String secret) {
        return Hashes.sha256Hex(secret);
    }

    private boolean hasSecret(String name, String secret) {
        String expected = login(name).map(Directory.Login::hash).orElseGet(() -> fileHash(name));
        return secret != null
                && MessageDigest.isEqual(
                        hash(secret).getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public CompletableFuture<?> setSecret(String name, boolean isStaff, String secret) {
        return request(new Input.Extended(new Change.SetLogin(
                name, new Directory.Login(isStaff, secret.isEmpty() ? "" : hash(secret), fileHash(name)))));
    }

    @Override
    public CompletableFuture<List<Exercise>> exercise(Change.ExerciseOption request) {
        return limits.call(request.client(), RateLimits.Kind.ORDERS, () -> request(new Input.Extended(request)))
                .thenCompose(_ -> read(reports -> reports.exercises(request.client()).stream()
                        .filter(part -> part.reference().equals(request.reference()))
                        .toList()));
    }

    @Override
    public Optional<Series> series(String instrument) {
        return Optional.ofNullable(loop.directory().series().get(instrument));
    }

    @Override
    public CompletableFuture<List<Execution>> executionsAfter(String client, long afterSequence) {
        return read(reports -> reports.executionsAfter(client, afterSequence));
    }

    @Override
    public CompletableFuture<Optional<OrderRequest>> submitted(long orderId) {
        return read(reports -> reports.submitted(orderId));
    }

    @Override
    public List<Instrument> instruments() {
        return loop.directory().setup().products().stream()
                .map(Setup.Product::instrument)
                .toList();
    }

    @Override
    public CompletableFuture<OrderView> submit(String client, OrderRequest request) {
        return limits.call(client, RateLimits.Kind.ORDERS, () -> request(new Input.Submit(client, request)));
    }

    @Override
    public CompletableFuture<OrderView> cancel(String client, String clientOrderId) {
        return limits.call(client, RateLimits.Kind.CANCELS, () -> request(new Input.Cancel(client, clientOrderId)));
    }

    @Override
    public CompletableFuture<OrderView> replace(
            String client, String clientOrderId, String newClientOrderId, long lots, long limitPriceMicros) {
        return limits.call(
                client,
                RateLimits.Kind.ORDERS,
                () -> request(new Input.Replace(client, clientOrderId, newClientOrderId, lots, limitPriceMicros)));
    }

    @Override
    public CompletableFuture<OrderView> status(String client, String clientOrderId) {
        return read(reports -> reports.order(client, clientOrderId));
    }

    @Override
    public Subscription executions(String client, long afterSequence, Consumer<Execution> listener) {
        return loop.feeds.follow(EXECUTIONS, client, afterSequence, listener);
    }

    @Override
    public Subscription confirmations(String client, long afterSequence, Consumer<Confirmation> listener) {
        return loop.feeds.follow(CONFIRMATIONS, client, afterSequence, listener);
    }

    @Override
    public Subscription payments(String client, long afterSequence, Consumer<Payment> listener) {
        return loop.feeds.follow(PAYMENTS, client, afterSequence, listener);
    }

    @Override
    public Subscription books(Consumer<BookView> listener) {
        return loop.feeds.books(listener);
    }

    /** Resting children stay at their venues; the next broker takes them over. */
    @Override
    public void close() {
        while (!parts.isEmpty()) {
            CloseHelper.quietClose(parts.pop());
        }
    }
}
