package org.calx.bridge;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.bridge.api.Shapes.Contracts;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.Inbox;
import org.calx.bridge.chain.Message;
import org.calx.bridge.chain.Nodes;
import org.calx.bridge.chain.Order;
import org.calx.bridge.chain.Portal;
import org.calx.bridge.chain.Portal.Block;
import org.calx.bridge.chain.Relayer;
import org.calx.bridge.chain.Rules;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.state.Amounts;
import org.web3j.abi.datatypes.Utf8String;
import tools.jackson.databind.JsonNode;

/** One round of work with the chain and the other services. It blocks, and may be cut off anywhere: the next one starts from the store. */
final class Round {
    private static final int HEAD_LAG_BLOCKS = 3;

    private final Settings settings;
    private final Nodes nodes;
    private final Books books;
    private final Orders orders;
    private final Portal portal;
    private final List<String> problems = new ArrayList<>();

    /**
     * What a round has seen.
     *
     * @param claims on the vault, with all messages up to that block booked
     * @param pending messages of blocks that are not final, which may yet disappear
     */
    record Sight(
            Block finalised,
            Rules rules,
            Contracts contracts,
            boolean paused,
            long vaultMicros,
            Supplies.Claims claims,
            List<Message> pending) {

        /** Whether an order is executed in a block that is not final. */
        boolean isMined(long orderId) {
            return pending.stream()
                    .anyMatch(message -> message.kind() == Message.Kind.EXECUTED && message.subject() == orderId);
        }
    }

    Round(Settings settings, Nodes nodes, Books books, Orders orders) {
        this.settings = settings;
        this.nodes = nodes;
        this.books = books;
        this.orders = orders;
        portal = settings.portal();
    }

    /** What has failed without ending the round. */
    List<String> problems() {
        return problems;
    }

    /** Books what is final. @param known from an earlier round, or null @return empty if the bridge is halted */
    Optional<Sight> read(Sight known) {
        if (isHalted()) {
            return Optional.empty();
        }
        long chainId = nodes.agreed("the chain's id", node -> node.quantity("eth_chainId"));
        if (chainId != portal.chainId()) {
            throw new ChainException("the nodes serve chain " + chainId + ", not " + portal.chainId(), true);
        }
        Block finalised = block(nodes.reached(
                "a finalised block", node -> Block.read(node, "finalized").number()));
        Inbox inbox = new Inbox(nodes, portal, finalised.number());
        Optional<String> contradiction = contradiction(books.get(Book::cursor), finalised, inbox);
        if (contradiction.isPresent()) {
            books.run(book -> book.halt(contradiction.get()));
            return Optional.empty();
        }
        if (!drain(inbox, finalised)) {
            return Optional.empty();
        }
        long vaultMicros = word(finalised.number(), "reserveMicros()")
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
        Book.Cursor cursor = books.get(book -> {
            orders.expire(book, finalised.timeS());
            if (vaultMicros < book.cursor().reserveMicros()) {
                book.halt("the vault holds " + Amounts.decimal(vaultMicros) + " and should hold "
                        + Amounts.decimal(book.cursor().reserveMicros()));
            }
            return book.cursor();
        });
        return isHalted() ? Optional.empty() : Optional.of(look(finalised, cursor, vaultMicros, known));
    }

    private Optional<String> contradiction(Book.Cursor cursor, Block finalised, Inbox inbox) {
        if (cursor.portal() != null && !cursor.portal().equals(portal)) {
            return Optional.of("the store belongs to portal " + cursor.portal().address() + " on chain "
                    + cursor.portal().chainId());
        }
        Block last = cursor.block();
        if (last != null) {
            String hash = block(last.number()).hash();
            if (!hash.equals(last.hash())) {
                return Optional.of(
                        "finalised block " + last.number() + " has changed from " + last.hash() + " to " + hash);
            }
            if (finalised.number() < last.number()) {
                throw new ChainException("the nodes are behind finalised block " + last.number(), true);
            }
        }
        return inbox.digest(cursor.number()).equals(cursor.digest())
                ? Optional.empty()
                : Optional.of("the " + cursor.number() + " booked messages are not those on the chain");
    }

    /** @return whether all messages are booked */
    private boolean drain(Inbox inbox, Block finalised) {
        Book.Cursor cursor = books.get(book -> {
            Book.Cursor old = book.cursor();
            book.setCursor(new Book.Cursor(portal, finalised, old.number(), old.digest(), old.reserveMicros()));
            return old;
        });
        while (!isHalted()) {
            List<Message> page = inbox.after(cursor.number(), cursor.digest());
            if (page.isEmpty()) {
                return true;
            }
            Map<Long, Order> lost = lostOrders(inbox, page);
            cursor = books.get(book -> {
                if (book.halted().isEmpty()) {
                    orders.book(book, page, lost);
                }
                return book.cursor();
            });
        }
        return false;
    }

    /**
     * The executed orders that a restore may explain, by their messages' numbers. One that was sent just before the loss can be mined
     * after it, so blocks count for an order's lifetime beyond the recovery.
     */
    private Map<Long, Order> lostOrders(Inbox inbox, List<Message> page) {
        Optional<Long> recoveredS = books.get(AfterLoss::recoveredS);
        if (recoveredS.isEmpty()) {
            return Map.of();
        }
        try {
            return books.get(book -> AfterLoss.unknown(book, page)).stream()
                    .filter(message -> block(message.block()).timeS() - settings.orderLifetimeS() <= recoveredS.get())
                    .collect(Collectors.toMap(Message::number, inbox::order));
        } catch (ChainException e) {
            books.run(book -> AfterLoss.waitForChains(book.sql())); // It may be a payment.
            throw e;
        }
    }

    /** Behind a load balancer, the node that gets a call may lack the head that another has announced. An older block does as well. */
    private Sight look(Block finalised, Book.Cursor cursor, long vaultMicros, Sight known) {
        long head = nodes.reached("the newest block", node -> node.quantity("eth_blockNumber"));
        for (long block : List.of(head, head - 1, head - HEAD_LAG_BLOCKS)) {
            try {
                return lookAt(Math.max(block, finalised.number()), finalised, cursor, vaultMicros, known);
            } catch (ChainException e) {
                // The last attempt reports the cause.
            }
        }
        return lookAt(finalised.number(), finalised, cursor, vaultMicros, known);
    }

    private Sight lookAt(long head, Block finalised, Book.Cursor cursor, long vaultMicros, Sight known) {
        Rules rules = nodes.agreed("the rules", node -> portal.rules(node, Abi.hex(head)));
        boolean paused = word(head, "paused()").signum() != 0;
        Map<String, String> feeds =
                new TreeMap<>(known == null ? Map.of() : known.contracts().feeds());
        for (String name : settings.feeds()) {
            feeds.computeIfAbsent(
                    name, _ -> Optional.of(Abi.address(word(finalised.number(), "feeds(string)", new Utf8String(name))))
                            .filter(address -> !Abi.ZERO.equals(address))
                            .orElse(null));
        }
        Contracts old = known == null
                ? new Contracts(address(head, "token()"), address(head, "leases()"), address(head, "titles()"), feeds)
                : known.contracts();
        List<Message> pending = new Inbox(nodes, portal, head)
                .allAfter(cursor.number(), cursor.digest(), known == null ? List.of() : known.pending());
        return new Sight(
                finalised,
                rules,
                new Contracts(old.stablecoin(), old.leases(), old.titles(), feeds),
                paused,
                vaultMicros,
                books.get(Supplies.Claims::of),
                pending);
    }

    /** Orders what is due: rounds, mints and anchors. A service that is down holds up only its own part. @param venue null for none */
    void order(Rpc venue, Stocks stocks) {
        books.get(book -> orders.feeds().publish(book))
                .forEach(name -> problems.add("feeds: the venue has no index " + name));
        for (Registry registry : settings.registries()) {
            attempt(
                    registry.name().toLowerCase(Locale.ROOT),
                    () -> stocks.reconcile(new Custody(registry, venue, books, orders)));
        }
        if (settings.anchorIntervalS() > 0
                && books.get(book ->
                        book.nowS() >= book.fact("anchored at", Long.class).orElse(0L) + settings.anchorIntervalS())) {
            attempt("anchors", () -> {
                String checkpoint = venue.call("public/supervision.get_checkpoint", Map.of(), JsonNode.class)
                        .path("checkpoint")
                        .asString("");
                books.run(book -> orders.anchor(book, checkpoint));
            });
        }
    }

    /** Sends the orders that have enough signatures, except those that take something out of an account that was restricted meanwhile. */
    void relay(Relayer relayer, Sight sight, long nowS) {
        List<Transfer> sending = books.get(book -> book.halted().isPresent()
                ? List.of()
                : book.in(State.SENDING).stream()
                        .filter(t -> !orders.isWithheld(t) && !book.isFrozen(t))
                        .toList());
        List<Relayer.Ready> ready = sending.stream()
                .filter(t ->
                        !sight.paused() && !sight.isMined(t.id) && settings.missingSignatures(t, sight.rules()) == 0)
                // A feed takes its rounds in order only, and one that was issued again has a later id.
                .sorted(Comparator.comparingLong(t -> t.kind == Kind.PRICE ? Long.decode(t.order.subject()) : 0))
                .map(t -> new Relayer.Ready(t.id, () -> t.order.call(settings.signatures(t, sight.rules()))))
                .toList();
        relayer.relay(nodes, ready, nowS);
    }

    private void attempt(String what, Runnable work) {
        try {
            work.run();
        } catch (RpcException e) {
            problems.add(what + ": " + e.getMessage());
        }
    }

    private boolean isHalted() {
        return books.get(Book::halted).isPresent();
    }

    private Block block(long number) {
        return nodes.agreed("block " + number, node -> Block.read(node, Abi.hex(number)));
    }

    private BigInteger word(long block, String signature, Object... arguments) {
        return nodes.agreed(signature, node -> portal.word(node, Abi.hex(block), signature, arguments));
    }

    private String address(long block, String signature) {
        return Abi.address(word(block, signature));
    }
}
