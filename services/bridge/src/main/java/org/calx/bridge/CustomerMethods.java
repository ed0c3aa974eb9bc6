package org.calx.bridge;

import static org.calx.bridge.BridgeErrors.NOT_ALLOWED;
import static org.calx.bridge.BridgeErrors.NOT_FOUND;
import static org.calx.bridge.BridgeErrors.WRONG_STATE;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.calx.api.internal.hash.Hashes;
import org.calx.bridge.api.ChainShapes.Destination;
import org.calx.bridge.api.ChainShapes.DestinationName;
import org.calx.bridge.api.ChainShapes.PendingDeposit;
import org.calx.bridge.api.ChainShapes.TransferView;
import org.calx.bridge.api.ChainShapes.Withdraw;
import org.calx.bridge.api.Shapes.Claim;
import org.calx.bridge.api.Shapes.Health;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.Lock;
import org.calx.bridge.api.Shapes.State;
import org.calx.bridge.api.Shapes.TransferFilter;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Message;
import org.calx.grid.state.Amounts;
import org.calx.model.AccountStatus;
import org.calx.service.Requests;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/** The methods of an account: destinations, withdrawals and locks. */
record CustomerMethods(Bridge bridge, ServiceMethods<Book> methods) {
    /** For the examples. */
    static final String ADDRESS = "0x70997970c51812dc3a010c7d01b50e0d17dc79c8";

    static final long NOW_S = 1_800_000_000;

    private static final String DESTINATION = "destination";
    private static final int MAX_DESTINATIONS = 32;
    private static final int MAX_OPEN = 16;
    private static final long DAY_S = 86_400;
    private static final long MAX_LOCK_S = 30 * DAY_S;
    private static final String HEX = "0x" + "11".repeat(32);

    void declare() {
        bridge.runtime
                .makers()
                .endWithMaker(
                        DESTINATION,
                        (sql, made) -> sql.update(
                                "DELETE FROM destination WHERE account = ? AND destination = ?",
                                made.accountId(),
                                OneChainStore.destination(
                                        new Book(sql, bridge.nowS()), made.id().split(" ")[1])));
        Destination destination = new Destination(ADDRESS, NOW_S, Optional.empty());
        methods.stored(
                command(
                                "add_destination",
                                Access.WITHDRAW,
                                "Allows withdrawals to an address, or locks for an account, after a waiting time.",
                                new DestinationName(ADDRESS, Optional.empty()),
                                destination)
                        .errors(NOT_ALLOWED),
                this::addDestination);
        methods.stored(
                command(
                        "remove_destination",
                        Access.WITHDRAW,
                        "Removes a destination at once.",
                        new DestinationName(ADDRESS, Optional.empty()),
                        "ok"),
                (book, caller, request) -> {
                    book.sql()
                            .update(
                                    "DELETE FROM destination WHERE account = ? AND destination = ?",
                                    caller.accountId(),
                                    name(book, request));
                    bridge.runtime
                            .makers()
                            .revoke(book.sql(), DESTINATION, caller.accountId() + " " + name(book, request));
                    return "ok";
                });
        methods.stored(
                list("get_destinations", Access.READ, "Lists the account's destinations.", new NoParams(), destination),
                (book, caller, _) -> destinations(book, caller));
        transfers();
        locks();
    }

    private void transfers() {
        Transfer example = new Transfer(Kind.WITHDRAWAL, State.HOLDING, 1);
        example.fixAmount(10_000_000);
        methods.stored(
                command(
                                "withdraw",
                                Access.WITHDRAW,
                                "Holds cash, which needs an allowance, and pays it out in the stablecoin.",
                                new Withdraw("w-1", ADDRESS, BigDecimal.TEN, Optional.empty()),
                                example.view())
                        .errors(NOT_ALLOWED, WRONG_STATE),
                (book, caller, request) -> once(
                        book,
                        caller,
                        Kind.WITHDRAWAL,
                        request.requestId(),
                        t -> withdraw(book, bridge.link(request.chainId()), t, request)));
        methods.stored(
                list(
                        "get_transfers",
                        Access.READ,
                        "Lists the account's transfers, and locks from and for it, newest first.",
                        new TransferFilter(Optional.empty(), 100),
                        example.view()),
                (book, caller, filter) -> book
                        .select(
                                "(account = ? OR to_account = ?) AND id < ? ORDER BY id DESC LIMIT ?",
                                caller.accountId(),
                                caller.accountId(),
                                filter.below().orElse(Long.MAX_VALUE),
                                filter.count())
                        .stream()
                        .map(t -> bridge.view(book, t))
                        .toList());
        methods.stored(
                list(
                        "get_pending_deposits",
                        Access.READ,
                        "Lists deposits in blocks that are not final. They may still disappear.",
                        new NoParams(),
                        new PendingDeposit(ADDRESS, BigDecimal.TEN, 100, Optional.empty())),
                this::pending);
    }

    private void locks() {
        Transfer example = new Transfer(Kind.LOCK, State.HOLDING, 1);
        example.fixAmount(10_000_000);
        methods.stored(
                command(
                                "lock",
                                Access.WITHDRAW,
                                "Holds cash for another account until a secret is shown or the time is up. It needs an allowance.",
                                new Lock("l-1", 12, BigDecimal.TEN, HEX, NOW_S),
                                example.view())
                        .errors(NOT_ALLOWED),
                (book, caller, request) ->
                        once(book, caller, Kind.LOCK, request.requestId(), t -> lock(book, t, request)));
        methods.stored(
                command(
                                "claim",
                                Access.TRADE,
                                "Pays a lock to its recipient, and shows the secret to its sender.",
                                new Claim(7, HEX),
                                example.view())
                        .errors(NOT_FOUND, WRONG_STATE),
                this::claim);
    }

    private List<PendingDeposit> pending(Book book, Caller caller, NoParams none) {
        return bridge.links.stream()
                .flatMap(link -> {
                    long booked = book.on(link.chainId()).cursor().number();
                    return link.sight().stream()
                            .flatMap(sight -> sight.pending().stream())
                            .filter(m -> m.kind() == Message.Kind.DEPOSITED
                                    && m.accountId() == caller.accountId()
                                    && m.number() > booked)
                            .map(m -> new PendingDeposit(
                                    m.sender(), Amounts.decimal(m.micros()), m.block(), Optional.of(link.chainId())));
                })
                .toList();
    }

    private Destination addDestination(Book book, Caller caller, DestinationName request) {
        String name = name(book, request);
        bridge.link(request.chainId());
        book.sql()
                .update(
                        "INSERT INTO destination VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                        caller.accountId(),
                        name,
                        book.nowS() + bridge.settings.destinationWaitS());
        bridge.runtime.makers().record(book.sql(), caller, DESTINATION, caller.accountId() + " " + name);
        List<Destination> all = destinations(book, caller);
        if (all.size() > MAX_DESTINATIONS) {
            throw NOT_ALLOWED.because("an account has at most " + MAX_DESTINATIONS + " destinations");
        }
        return all.stream()
                .filter(each -> each.equals(destination(name, each.usableS())))
                .findFirst()
                .orElseThrow();
    }

    private static List<Destination> destinations(Book book, Caller caller) {
        return book.sql()
                .query(
                        "SELECT destination, usable_s FROM destination WHERE account = ? ORDER BY usable_s, destination",
                        row -> destination(row.getString(1), row.getLong(2)),
                        caller.accountId());
    }

    private static Destination destination(String name, long usableS) {
        String[] parts = name.split(":");
        return parts.length == 1
                ? new Destination(name, usableS, Optional.empty())
                : new Destination(parts[1], usableS, Optional.of(Long.parseLong(parts[0])));
    }

    /** An address is a destination on one chain, since a contract wallet may not exist on another, or have another owner there. */
    private String name(Book book, DestinationName request) {
        if (!request.destination().matches("[1-9]\\d{0,8}")) {
            long chainId = request.chainId().orElseGet(bridge.links.getFirst()::chainId);
            return book.on(chainId).qualified(address("destination", request.destination()));
        }
        if (request.chainId().isPresent()) {
            throw ApiException.invalid("chain_id", "is only for an address, not for an account");
        }
        return request.destination();
    }

    private String address(String param, String text) {
        try {
            String address = Abi.address(text);
            if (bridge.links.stream()
                    .anyMatch(link -> address.equals(link.settings.portal().address())
                            || link.sight()
                                    .filter(sight ->
                                            address.equals(sight.contracts().stablecoin()))
                                    .isPresent())) {
                throw new IllegalArgumentException("is a contract of the bridge, where the money would be lost");
            }
            return address;
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(param, e.getMessage());
        }
    }

    /** Starts a transfer, unless the request is a repeat. */
    private TransferView once(Book book, Caller caller, Kind kind, String requestId, UnaryOperator<Transfer> start) {
        String key = kind + " " + caller.accountId() + " " + Hashes.sha256Hex(requestId);
        long id = Requests.once(book.sql(), caller.accountId(), key, kind.name(), () -> {
            if (bridge.cash.status(caller.accountId()) != AccountStatus.ACTIVE) {
                throw NOT_ALLOWED.because("no money leaves a restricted account");
            }
            if (book.open(kind).stream()
                            .filter(t -> t.accountId == caller.accountId())
                            .count()
                    >= MAX_OPEN) {
                throw NOT_ALLOWED.because("an account has at most " + MAX_OPEN + " open transfers of a kind");
            }
            Transfer t = start.apply(new Transfer(kind, State.HOLDING, caller.accountId()));
            if (kind == Kind.WITHDRAWAL) {
                bridge.runtime.recovery().note(book.sql(), BridgeRecovery.REQUEST_NOTE, t.accountId, t.id, key);
            }
            return t.id;
        });
        return book.find(id)
                .filter(t -> t.accountId == caller.accountId())
                .orElseThrow(
                        () -> WRONG_STATE.because(
                                "this request is transfer " + id
                                        + ", whose record the venue has lost; it may still be paid, so ask the operator before you withdraw again"))
                .view();
    }

    private static void requireDestination(Book book, Transfer t, String name) {
        long usableS = book.sql()
                .number("SELECT usable_s FROM destination WHERE account = ? AND destination = ?", t.accountId, name);
        if (usableS == 0 || usableS > book.nowS()) {
            Destination wanted = destination(name, usableS);
            throw NOT_ALLOWED.because(wanted.destination()
                    + wanted.chainId().map(id -> " on chain " + id).orElse("")
                    + (usableS == 0
                            ? " is no destination of the account; call add_destination"
                            : " can be used from " + Instant.ofEpochSecond(usableS)));
        }
    }

    private Transfer withdraw(Book book, Link link, Transfer t, Withdraw request) {
        Settings settings = link.settings;
        Book chain = book.on(link.chainId());
        String address = address("address", request.address());
        long micros = Amounts.micros("amount", request.amount());
        long minMicros = Math.max(1, settings.minWithdrawalMicros());
        if (micros < minMicros) {
            throw ApiException.invalid("amount", "must be at least " + Amounts.decimal(minMicros));
        }
        requireDestination(book, t, chain.qualified(address));
        if (link.health(book) != Health.RUNNING) {
            throw WRONG_STATE.because("the bridge is "
                    + link.health(book).name().toLowerCase(Locale.ROOT) + alternatives(book, link, micros));
        }
        List<List<Integer>> lostPayers = new LostOrders(bridge.cash, book).possiblePayers();
        if (lostPayers.stream().anyMatch(accounts -> accounts.contains(t.accountId))) {
            throw WRONG_STATE.because("the venue must first book a payout to your address from before its restore");
        }
        if (micros > chain.availableMicros()) {
            throw NOT_ALLOWED.because("the vault can pay at most " + Amounts.decimal(chain.availableMicros())
                    + alternatives(book, link, micros));
        }
        List<Transfer> recent = book
                .select(
                        "kind = 'WITHDRAWAL' AND created_s > ? AND state NOT IN ('REJECTED', 'RETURNED')",
                        book.nowS() - DAY_S)
                .stream()
                .filter(other -> !other.large)
                .toList();
        long ownMicros = recent.stream()
                .filter(other -> other.accountId == t.accountId)
                .mapToLong(other -> other.micros)
                .sum();
        long vaultMicros = recent.stream()
                .filter(other -> other.chainId == link.chainId())
                .mapToLong(other -> other.micros)
                .sum();
        boolean isOwnAccount = t.accountId == settings.accountId();
        t.large = isOwnAccount
                || lostPayers.contains(List.of())
                || ownMicros + micros > settings.accountLimitMicros()
                || vaultMicros + micros > link.sight().orElseThrow().rules().dailyLimitMicros();
        link.orders.payment(chain, t, address, micros);
        return isOwnAccount ? book.move(t, State.SENDING, null) : bridge.cash.start(book, t, State.HOLDING);
    }

    /** The end of a refusal: its chain, and the chains that could pay instead. Empty for a bridge with one chain. */
    private String alternatives(Book book, Link refusing, long micros) {
        List<Long> able = bridge.links.stream()
                .filter(link -> link.health(book) == Health.RUNNING)
                .map(Link::chainId)
                .filter(chainId -> book.on(chainId).availableMicros() >= micros)
                .toList();
        return (bridge.links.size() == 1 ? "" : " on chain " + refusing.chainId())
                + (able.isEmpty() ? "" : "; these chains can pay it: " + able);
    }

    private Transfer lock(Book book, Transfer t, Lock request) {
        t.fixAmount(Amounts.micros("amount", request.amount()));
        t.hashlock = bytes32("hashlock", request.hashlock());
        t.toAccountId = request.toAccount();
        t.expiresS = request.expiresS();
        if (t.micros == 0) {
            throw ApiException.invalid("amount", "must be above 0");
        }
        if (t.expiresS <= book.nowS() || t.expiresS > book.nowS() + MAX_LOCK_S) {
            throw ApiException.invalid("expires_s", "must be within the next 30 days");
        }
        if (t.toAccountId == t.accountId || bridge.cash.status(t.toAccountId) == AccountStatus.CLOSED) {
            throw ApiException.invalid("to_account", "must be another open account");
        }
        requireDestination(book, t, Integer.toString(t.toAccountId));
        return bridge.cash.start(book, book.add(t), State.HOLDING);
    }

    /** Works also while the bridge is halted, since the other leg of a swap does not stop, and until the refund has begun. */
    private TransferView claim(Book book, Caller caller, Claim request) {
        Transfer t = book.find(request.transferId())
                .filter(found -> found.kind == Kind.LOCK && found.toAccountId == caller.accountId())
                .orElseThrow(() -> NOT_FOUND.because("there is no lock " + request.transferId() + " for this account"));
        String secret = bytes32("secret", request.secret());
        if (!Numeric.toHexString(Hash.sha256(Numeric.hexStringToByteArray(secret)))
                .equals(t.hashlock)) {
            throw ApiException.invalid("secret", "does not hash to the lock's hashlock");
        }
        if (t.secret != null) {
            return t.view();
        }
        if (t.state != State.LOCKED) {
            throw WRONG_STATE.because("lock " + t.id
                    + (t.state == State.HOLDING ? " is not funded yet" : " has expired or was never funded"));
        }
        t.secret = secret;
        return bridge.cash.start(book, t, State.PAYING).view();
    }

    private static String bytes32(String param, String text) {
        if (!text.matches("0x[0-9a-fA-F]{64}")) {
            throw ApiException.invalid(param, "must be 0x and 64 hex digits");
        }
        return text.toLowerCase(Locale.ROOT);
    }
}
