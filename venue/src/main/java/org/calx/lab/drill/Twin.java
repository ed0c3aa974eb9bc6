package org.calx.lab.drill;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent.DeliveryChanged;
import org.calx.cluster.InProcessExchange;
import org.calx.core.engine.TwinAccess;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.DeliveryStatus;
import org.calx.model.OperatorCommand;
import org.calx.service.Connection;
import org.calx.support.Money;
import org.calx.support.Rounding;
import org.calx.view.AccountView;
import org.calx.view.Detail;
import org.calx.view.PositionView;
import org.calx.view.VenueMirror;

/** A private copy of a venue in virtual time, with an operator, a gateway and a mirror of its events. */
final class Twin {
    /** The first protocol version with every command that a drill sends. */
    static final int MIN_PROTOCOL = 10;

    final int sourceProtocol;
    final VenueMirror mirror = new VenueMirror(Detail.ORDERS);
    final ExchangeClient operator;
    final ExchangeClient gateway;
    final Currency currency;
    private final InProcessExchange exchange = new InProcessExchange(this::nowNs);
    private long nowNs;

    Twin(Consumer<SnapshotWriter> state, Currency currency) {
        this.currency = currency;
        TwinAccess access = exchange.copy(state);
        nowNs = access.nowNs();
        operator = exchange.client(access.operatorId(), 1);
        gateway = exchange.client(access.gatewayId(), 1);
        operator.addReader(mirror);
        while (!mirror.isReady()) {
            require("read the state", operator.requestImage());
        }
        sourceProtocol = mirror.venue().protocolVersion();
        upgrade(MIN_PROTOCOL);
        // Deadlines are in venue time, which may run faster than the log or not at all.
        require(
                "set the clock",
                operator.order(new OperatorCommand.SetVenueClock(mirror.venue().venueTimeNs(nowNs), nowNs, 1, 1)));
    }

    /** Raises the protocol to at least this version. */
    void upgrade(int wanted) {
        for (int version = mirror.venue().protocolVersion() + 1; version <= wanted; version++) {
            require("upgrade the protocol", operator.setProtocolVersion(version));
        }
    }

    /** For a service that runs beside the twin. */
    Connection connection() {
        return Connection.of(exchange, exchange::feed);
    }

    long nowNs() {
        return nowNs;
    }

    /** Lets time pass, and the exchange finish all that is due by then. */
    void pass(long durationNs) {
        nowNs += durationNs;
        while (exchange.poll() + operator.poll() + gateway.poll() > 0) {
            // Until nothing is due.
        }
    }

    /** Waits for a command that the exchange may reject. */
    CommandOutcome send(CompletableFuture<CommandOutcome> command) {
        pass(0);
        if (!command.isDone()) {
            throw new IllegalStateException("the exchange ignored a command");
        }
        return command.join();
    }

    CommandOutcome order(OperatorCommand command) {
        return send(operator.order(command));
    }

    /** @throws IllegalStateException if the exchange rejects the command */
    void require(String purpose, CompletableFuture<CommandOutcome> command) {
        CommandOutcome outcome = send(command);
        if (!outcome.accepted()) {
            throw new IllegalStateException("cannot " + purpose + ": " + outcome.reason());
        }
    }

    void audit() {
        exchange.audit();
    }

    List<AccountView> accounts() {
        return mirror.accounts().all().stream()
                .sorted(Comparator.comparingInt(account -> account.accountId))
                .toList();
    }

    /** Open positions in the drill's currency. */
    List<PositionView> positions(AccountView account) {
        return account.positions().stream()
                .filter(held ->
                        held.lots() != 0 && held.instrument().product.spec.currency() == currency)
                .toList();
    }

    List<DeliveryChanged> deliveries() {
        return mirror.obligations().deliveries().values().stream()
                .filter(delivery -> delivery.status() == DeliveryStatus.RUNNING)
                .toList();
    }

    /** What the account must pay in to cover both its margin and its debt; negative for what it could withdraw. */
    long deficitMicros(AccountView account) {
        return account.cover().missingMicros(currency);
    }

    /** Equity, options and default fund contribution. */
    long wealthMicros(AccountView account) {
        return account.equityMicros(currency) + account.optionValueMicros(currency) + account.fundPartMicros(currency);
    }

    static long valueMicros(PositionView held) {
        return Math.multiplyExact(held.units(), held.instrument().valuationMicros());
    }

    /** So many millionths of an amount, rounded towards zero. */
    static long share(long micros, long ppm) {
        return new Money(micros).share(ppm, Currency.MICROS, Rounding.DOWN).micros();
    }
}
