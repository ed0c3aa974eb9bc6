package org.calx.testkit.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.support.Money;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import tools.jackson.databind.JsonNode;

/** A real exchange with three funded accounts and one service, on one thread and a virtual clock. It can crash the service at every step. */
public final class ServiceVenue implements AutoCloseable {
    public static final int CUSTOMER = 1;
    public static final int COUNTERPARTY = 2;
    public static final int STRANGER = 3;
    public static final int SENDER = 20;
    public static final Instant START = Instant.parse("2027-01-15T12:00:00Z");

    /** Each account's cash at the start, and its allowance for the service. */
    static final long FUNDS_MICROS = 10_000 * Currency.MICROS;

    /** The id of the key with which accounts call. */
    static final String KEY = "key";

    private static final int GATEWAY = 21;
    private static final int MAX_CYCLES = 10_000;
    private static final Duration STEP = Duration.ofMillis(50);

    public final ClockedVenue clocked = new ClockedVenue(START, LocalDate.ofInstant(START, ZoneOffset.UTC));
    public final ExchangeClient gateway = clocked.exchange.client(GATEWAY, 1);
    public final VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);

    /** Every call that has succeeded. */
    final List<Call> calls = new ArrayList<>();

    HostedService hosted;
    boolean crashesAtEveryStep;
    int crashes;

    /** Null unless calls find the service behind. */
    LaggingReader lagging;

    /** Runs after each call that has succeeded, before the service has sent anything for it. */
    Runnable afterCall = () -> {};

    private final EventFeed feed = clocked.exchange.feed(0);
    private Instant now = START;
    private String outbox = "[]";

    record Call(String method, Caller caller, JsonNode params, JsonNode result) {}

    ServiceVenue() {
        done(clocked.operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        done(clocked.operator.registerSender(SENDER, SenderRole.SERVICE, 0));
        for (int account = CUSTOMER; account <= STRANGER; account++) {
            done(clocked.operator.openAccount(account, "account " + account));
            done(clocked.operator.deposit(account, Currency.USD, FUNDS_MICROS));
            allow(account, FUNDS_MICROS);
        }
    }

    /** The service's process. */
    public HostedService hosted() {
        return hosted;
    }

    /** The virtual time. */
    public Instant now() {
        return now;
    }

    /** Waits for a command of the operator or the gateway, which must be accepted. */
    public CommandOutcome done(CompletableFuture<CommandOutcome> command) {
        for (int cycle = 0; !command.isDone(); cycle++) {
            assertThat(cycle).as("cycles until the exchange answers").isLessThan(MAX_CYCLES);
            gateway.poll();
            clocked.operator.poll();
        }
        assertThat(command.join().reason()).isEqualTo(RejectReason.NONE);
        return command.join();
    }

    void allow(int accountId, long micros) {
        done(gateway.setAllowance(accountId, SENDER, micros, Currency.USD));
    }

    /** Calls a method as an account. @param params JSON, with single quotes, as a format for the arguments */
    public JsonNode call(int accountId, String method, String params, Object... arguments) {
        return call(Caller.account(accountId, KEY), method, params, arguments);
    }

    /** The same as any caller. */
    public JsonNode call(Caller caller, String method, String params, Object... arguments) {
        return call(
                caller,
                method,
                ApiJson.MAPPER.readTree(params.replace('\'', '"').formatted(arguments)));
    }

    /** Calls a method by its full name, and lets the service and the exchange finish what it begins. */
    public JsonNode call(Caller caller, String method, JsonNode params) {
        work();
        JsonNode result = lagging == null ? hosted.call(method, caller, params) : lagging.call(method, caller, params);
        calls.add(new Call(method, caller, params, result));
        afterCall.run();
        // Agents' frequent reports would multiply the restarts, and they move cash only through the outbox.
        if (hasMoved() || crashesAtEveryStep && !caller.equals(Caller.ANONYMOUS)) {
            crash();
        }
        work();
        return result;
    }

    /** Stops the service, and starts it again after some time. */
    void stopFor(Duration time) {
        hosted.close();
        now = now.plus(time);
        clocked.pass(time);
        hosted.restart();
        work();
    }

    /** Lets time pass at once. */
    public void pass(Duration time) {
        now = now.plus(time);
        clocked.pass(time);
        hosted.cycle(STEP);
        work();
    }

    /** Lets the service and the exchange finish what they have begun. */
    public void work() {
        for (int idle = 0, cycle = 0; idle < 2; cycle++) {
            assertThat(cycle).as("cycles until the service is idle").isLessThan(MAX_CYCLES);
            int work = hosted.cycle(hosted.runtime.isWorking() ? Duration.ZERO : STEP) + feed.poll(mirror, 1_000);
            if (hasMoved()) {
                crash();
            }
            idle = work == 0 && hosted.runtime.isWorking() ? idle + 1 : 0;
        }
    }

    /** A command has been committed to, sent or answered. */
    private boolean hasMoved() {
        String before = outbox;
        outbox = crashesAtEveryStep ? outbox().toString() : before;
        return !outbox.equals(before);
    }

    List<String> outbox() {
        return hosted.store == null
                ? List.of()
                : hosted.store.transact(sql -> sql.query(
                        "SELECT tag, sequence IS NULL FROM calx_outbox ORDER BY id",
                        row -> row.getString(1) + (row.getBoolean(2) ? " unsent" : " sent")));
    }

    private void crash() {
        crashes++;
        hosted.start();
    }

    /** How an account's cash has changed since the start. Held cash counts as gone. */
    public BigDecimal gain(int accountId) {
        return new Money(mirror.accounts().get(accountId).balanceMicros(Currency.USD) - FUNDS_MICROS).decimal();
    }

    /** What the exchange holds of an account for the service. */
    public long heldMicros(int accountId) {
        return mirror.obligations().holds(accountId).stream()
                .mapToLong(ExchangeEvent.HoldChanged::heldMicros)
                .sum();
    }

    @Override
    public void close() {
        hosted.close();
    }
}
