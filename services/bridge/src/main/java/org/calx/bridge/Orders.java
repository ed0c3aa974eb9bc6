package org.calx.bridge;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Message;
import org.calx.bridge.chain.Order;
import org.calx.bridge.chain.Order.Action;
import org.calx.grid.state.Amounts;
import org.calx.model.AccountStatus;
import org.calx.view.VenueMirror;
import org.web3j.utils.Numeric;

/** Issues orders to the chain, and books what its finalised blocks say. */
record Orders(Settings settings, Cash cash) {
    /** These have nothing to fall back on, so they wait for their signers for long. */
    private static final Set<Kind> LASTING = Set.of(Kind.REFUND, Kind.REVOCATION, Kind.PRICE);

    private static final long LONG_LIFETIME_S = Duration.ofDays(3_650).toSeconds();
    private static final System.Logger LOG = System.getLogger("org.calx.bridge");

    /** Stores a new transfer with its order. */
    Transfer issue(Book book, Transfer t, Action action, String subject, long amount, long timeS, String text) {
        // If a token's replacement expired, the asset would go back to an owner who may have sold the token.
        long lifetimeS = LASTING.contains(t.kind) || t.mintedAgain ? LONG_LIFETIME_S : settings.orderLifetimeS();
        t.order = new Order(
                action,
                book.nextId(),
                t.address == null ? Abi.ZERO : t.address,
                subject,
                amount,
                timeS,
                book.nowS() + lifetimeS,
                text);
        return book.add(t);
    }

    /** Stores a new transfer with an order like an earlier one, under a new id and deadline. */
    private Transfer reissue(Book book, Transfer t, Order old) {
        return issue(book, t, old.action(), old.subject(), old.amount(), old.time(), old.text());
    }

    Transfer payment(Book book, Transfer t, String address, long micros) {
        t.address = address;
        t.fixAmount(micros);
        return issue(book, t, Action.WITHDRAW, Abi.hex(0), micros, 0, "");
    }

    Feeds feeds() {
        return new Feeds(settings.feeds(), cash.runtime().venue().listings(), this);
    }

    /** Whether an order would take something out of an account that was restricted or has defaulted meanwhile. */
    boolean isWithheld(Transfer t) {
        return t.accountId != 0
                && !t.mintedAgain
                && (cash.status(t.accountId) != AccountStatus.ACTIVE || isInDefault(t.accountId));
    }

    private boolean isInDefault(int accountId) {
        VenueMirror venue = cash.runtime().venue();
        return venue.accounts().find(accountId).filter(venue::isInDefault).isPresent();
    }

    /** Orders an anchor, if the log has grown. @param checkpoint in the tlog-checkpoint format: origin, size and root on a line each */
    void anchor(Book book, String checkpoint) {
        List<String> lines = checkpoint.lines().toList();
        long size = lines.size() < 3 ? 0 : Long.parseLong(lines.get(1));
        if (size > book.fact("anchored size", Long.class).orElse(0L)) {
            issue(
                    book,
                    new Transfer(Kind.ANCHOR, State.SENDING, 0),
                    Action.ANCHOR,
                    Numeric.toHexString(Base64.getDecoder().decode(lines.get(2))),
                    size,
                    0,
                    checkpoint);
            book.setFact("anchored size", size);
            book.setFact("anchored at", book.nowS());
        }
    }

    /**
     * Books verified, finalised messages that follow the cursor, and moves it. One that contradicts the store halts the bridge.
     *
     * @param lost executed orders that a restored store lacks, by their messages' numbers
     */
    void book(Book book, List<Message> messages, Map<Long, Order> lost) {
        Book.Cursor at = book.cursor();
        for (Message message : messages) {
            Transfer subject = book.find(message.subject()).orElse(null);
            // An earlier one of these messages may have brought a lost refund back.
            Order lostOrder = AfterLoss.isUnknown(book, message) ? lost.get(message.number()) : null;
            long changeMicros = 0;
            if (message.kind() == Message.Kind.DEPOSITED) {
                deposit(book, message, at.reserveMicros());
                changeMicros = message.micros();
            } else if (lostOrder != null && movesNoAsset(lostOrder, book.nowS())) {
                adopt(book, lostOrder);
            } else if (lostOrder != null && adoptRefund(book, lostOrder)) {
                changeMicros = -lostOrder.amount();
            } else if (lostOrder != null && new LostOrders(cash, book).adopt(lostOrder)) {
                changeMicros = lostOrder.action() == Action.WITHDRAW ? -lostOrder.amount() : 0;
            } else if (message.kind() == Message.Kind.EXECUTED && subject != null && subject.state == State.SENDING) {
                if (!subject.order.hash().equals(message.orderHash())) {
                    book.haltAllChains("message " + message.number() + " is about order " + message.subject()
                            + ", which differs from the order that this bridge has issued under that id");
                    break;
                }
                executed(book, subject);
                changeMicros = -subject.micros;
            } else if (message.kind() == Message.Kind.REDEEMED && subject != null) {
                redeemed(book, subject, message);
            } else {

                book.haltAllChains("message " + message.number() + " is about order " + message.subject()
                        + ", which this bridge has not issued");
                break;
            }
            at = new Book.Cursor(
                    at.portal(),
                    at.block(),
                    message.number(),
                    message.digest(at.digest()),
                    at.reserveMicros() + changeMicros);
        }
        book.setCursor(at);
    }

    /**
     * What customers may still deposit; empty without a limit. Coins that wait for their refund are their senders' risk, and take no room.
     *
     * @param reserveMicros what the vault must hold
     */
    Optional<Long> roomMicros(Book book, long reserveMicros) {
        return settings.maxVaultMicros().map(maxMicros -> {
            long refundsMicros =
                    book.open(Kind.REFUND).stream().mapToLong(t -> t.micros).sum();
            return Math.max(0, maxMicros - (reserveMicros - refundsMicros));
        });
    }

    private void deposit(Book book, Message message, long reserveMicros) {
        Transfer t = new Transfer(Kind.DEPOSIT, State.HOLDING, (int) message.accountId());
        t.fixAmount(message.micros());
        t.address = message.sender();
        t.requestKey = book.qualified("message " + message.number());
        Refunds refunds = new Refunds(cash, book);
        if (!refunds.isLost(t) && new LostTransfers(cash, book).adoptDeposit(t)) {
            return;
        }
        if (cash.status(message.accountId()) == AccountStatus.CLOSED) {
            refund(book, message, t, "names no open account: " + message.accountId());
            return;
        }
        if (refunds.isLost(t)) {
            reject(book, message, t, "was rejected before the venue lost data");
            return;
        }
        if (t.accountId == settings.accountId()) {
            book.move(book.add(t), State.DONE, "fills the vault");
            return;
        }
        long roomMicros = roomMicros(book, reserveMicros).orElse(Long.MAX_VALUE);
        DoubtfulDeposits doubts = new DoubtfulDeposits(cash, book);
        boolean fits = t.micros <= roomMicros;
        if (fits && !doubts.mayBeStranger(message)) {
            cash.start(book, book.add(t), State.HOLDING);
            return;
        }
        // Dust must not bury the operator in items.
        if (fits && t.micros >= settings.minWithdrawalMicros()) {
            doubts.report(t);
            return;
        }
        String reason = fits
                ? "comes from no destination of the account"
                : "exceeds the vault's room of " + Amounts.decimal(roomMicros);
        reject(book, message, t, reason);
    }

    private void reject(Book book, Message message, Transfer t, String reason) {
        long refundId = refund(book, message, t, reason).id;
        book.move(
                book.add(t),
                State.REJECTED,
                "it " + reason + ", and goes back to its sender when the signers approve order " + refundId);
    }

    private Transfer refund(Book book, Message message, Transfer deposit, String reason) {
        return new Refunds(cash, book).issue(deposit, "deposit " + message.number() + " " + reason);
    }

    private void executed(Book book, Transfer t) {
        switch (t.kind) {
            case WITHDRAWAL -> {
                if (t.accountId == settings.accountId()) {
                    book.move(t, State.DONE, "drains the vault");
                } else {
                    cash.start(book, t, State.PAYING);
                }
            }
            case LEASE, TITLE -> book.move(t, State.LOCKED, null);
            case PRICE -> {
                book.move(t, State.DONE, null);
                endRoundsUpTo(book, t.order);
            }
            default -> book.move(t, State.DONE, t.note);
        }
    }

    private static void endRoundsUpTo(Book book, Order round) {
        book.open(Kind.PRICE).stream()
                .filter(other -> other.order.text().equals(round.text())
                        && Long.decode(other.order.subject()) <= Long.decode(round.subject()))
                .forEach(other -> book.move(other, State.EXPIRED, "a later round has reached the feed first"));
    }

    /** An anchor, or a round of a day that has begun in some time zone. A later round is forged, and would silence its feed. */
    private static boolean movesNoAsset(Order order, long nowS) {
        BigInteger tomorrow = BigInteger.valueOf(Duration.ofSeconds(nowS).toDays() + 1);
        boolean hasBegun = Numeric.toBigInt(order.subject()).compareTo(tomorrow) <= 0;
        return order.action() == Action.ANCHOR || order.action() == Action.PRICE && hasBegun;
    }

    /** Books a round or an anchor from before a restore, so that neither its id nor what the chain now rejects is issued again. */
    private void adopt(Book book, Order order) {
        Transfer t = new Transfer(order.action() == Action.PRICE ? Kind.PRICE : Kind.ANCHOR, State.DONE, 0);
        t.id = order.id();
        t.chainId = book.chainId();
        t.createdS = book.nowS();
        t.order = order;
        if (book.on(Book.ALL_CHAINS).find(t.id).isEmpty()) {
            book.save(t);
        }
        book.find(t.id).filter(open -> open.state == State.SENDING).ifPresent(open -> displace(book, open));
        if (t.kind == Kind.PRICE) {
            book.raiseFact("feed " + order.text(), Long.decode(order.subject()));
            endRoundsUpTo(book, order);
        } else {
            book.raiseFact("anchored size", order.amount());
            book.open(Kind.ANCHOR).stream()
                    .filter(open -> open.order.amount() <= order.amount())
                    .forEach(open -> book.move(open, State.EXPIRED, "the chain has this anchor or a later one"));
        }
        String warning = "the restored store lacked " + t.kind + " " + t.id + " of chain " + t.chainId;
        book.sql().afterCommit(() -> LOG.log(System.Logger.Level.WARNING, warning));
    }

    /**
     * Ends a refund that a restored store has issued again, if this lost order has paid it. Once orders leave again, or if it has a
     * signature, it might still be executed, so that is left to the operator.
     */
    private static boolean adoptRefund(Book book, Order paid) {
        if (AfterLoss.unchecked(book, List.of(book.chainId())).isEmpty()) {
            return false;
        }
        Optional<Transfer> repeated = book.open(Kind.REFUND).stream()
                .filter(t -> paid.action() == Action.WITHDRAW
                        && t.micros == paid.amount()
                        && t.address.equalsIgnoreCase(paid.to())
                        && t.signatures.isEmpty())
                .findFirst();
        repeated.ifPresent(
                t -> book.move(t, State.DONE, t.note + "; order " + paid.id() + " paid it before a restore"));
        return repeated.isPresent();
    }

    /** Ends an order that can never be executed, since a final block has used its id. What is owed to a holder gets a new id. */
    private void displace(Book book, Transfer t) {
        String note = "an order from before a restore has used its number";
        if (t.kind != Kind.REFUND && !t.mintedAgain) {
            giveUp(book, t, note);
            return;
        }
        Transfer copy = book.find(t.id).orElseThrow();
        copy.signatures.clear();
        book.move(t, State.EXPIRED, note + "; it is now order " + reissue(book, copy, t.order).id);
    }

    private void redeemed(Book book, Transfer t, Message message) {
        if (t.state != State.LOCKED) {
            return; // The lease has ended, or the token was revoked, before the redemption became final.
        }
        boolean isOpen =
                cash.status(message.accountId()) != AccountStatus.CLOSED && message.accountId() != settings.accountId();
        if (isOpen && !new DoubtfulDeposits(cash, book).mayBeStranger(message)) {
            t.toAccountId = (int) message.accountId();
            book.move(t, State.PAYING, null);
            return;
        }
        Transfer again = new Transfer(t.kind, State.SENDING, t.accountId);
        again.mintedAgain = true;
        again.address = message.sender();
        again.assetId = t.assetId;
        again.expiresS = t.expiresS;
        reissue(book, again, t.order);
        String cause = isOpen ? "from no destination of its account" : "for no open account";
        book.move(t, State.DONE, "redeemed " + cause + ", and minted again as token " + again.id);
    }

    /** Gives up orders that can no longer be executed. Call it only when all messages up to a finalised block of this time are booked. */
    void expire(Book book, long finalisedTimeS) {
        for (Transfer t : book.in(State.SENDING)) {
            boolean leaseIsOver = t.kind == Kind.LEASE && t.expiresS <= finalisedTimeS;
            if (t.order.deadline() < finalisedTimeS || leaseIsOver) {
                giveUp(book, t, "the chain has not executed it in time");
            }
        }
    }

    private void giveUp(Book book, Transfer t, String note) {
        t.note = note;
        if (t.kind == Kind.WITHDRAWAL && t.accountId != settings.accountId()) {
            cash.start(book, t, State.RETURNING);
        } else {
            book.move(t, t.kind == Kind.LEASE || t.kind == Kind.TITLE ? State.RETURNING : State.EXPIRED, note);
            repeat(book, t);
        }
    }

    /** The chain must still learn what the bridge's own orders say. Older releases gave rounds and revocations a short deadline. */
    private void repeat(Book book, Transfer expired) {
        Order order = expired.order;
        if (expired.kind == Kind.PRICE || expired.kind == Kind.REVOCATION) {
            reissue(book, new Transfer(expired.kind, State.SENDING, 0), order);
        } else if (expired.kind == Kind.ANCHOR
                && book.fact("anchored size", Long.class).orElse(0L) == order.amount()) {
            book.setFact("anchored size", order.amount() - 1);
        }
    }
}
