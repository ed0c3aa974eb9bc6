package org.calx.bridge;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Message;
import org.calx.bridge.chain.Order;
import org.calx.bridge.chain.Order.Action;
import org.calx.model.AccountStatus;
import org.calx.model.FixingStatus;
import org.calx.view.PublishedFixing;
import org.web3j.utils.Numeric;

/** Issues orders to the chain, and books what its finalised blocks say. */
record Orders(Settings settings, Cash cash) {
    /** A refund has no cash to fall back on, so it waits for its signers for long. */
    private static final long REFUND_LIFETIME_S = Duration.ofDays(3_650).toSeconds();

    private static final int PRICE_PER_MICRO = 100;
    private static final int MAX_MISSED_FIXINGS = 32;

    /** Stores a new transfer with its order. */
    Transfer issue(Book book, Transfer t, Action action, String subject, long amount, long timeS, String text) {
        long lifetimeS = t.kind == Kind.REFUND ? REFUND_LIFETIME_S : settings.orderLifetimeS();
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

    Transfer payment(Book book, Transfer t, String address, long micros) {
        t.address = address;
        t.micros = micros;
        return issue(book, t, Action.WITHDRAW, Abi.hex(0), micros, 0, "");
    }

    /** Orders a round for each new final fixing. A new feed begins with the latest. */
    void publishFixings(Book book) {
        for (String feed : settings.feeds()) {
            List<PublishedFixing> finals = cash.runtime().venue().listings().productByCode(feed).stream()
                    .flatMap(product -> product.fixings.latest(MAX_MISSED_FIXINGS).stream())
                    .filter(each -> each.fixing().status() == FixingStatus.FINAL)
                    .toList();
            if (finals.isEmpty()) {
                continue;
            }
            int lastDay = book.fact("feed " + feed, Integer.class)
                    .orElse(finals.getLast().fixing().day() - 1);
            finals.stream().filter(each -> each.fixing().day() > lastDay).forEach(each -> {
                issue(
                        book,
                        new Transfer(Kind.PRICE, State.SENDING, 0),
                        Action.PRICE,
                        Abi.hex(each.fixing().day()),
                        Math.multiplyExact(each.fixing().priceMicros(), PRICE_PER_MICRO),
                        TimeUnit.NANOSECONDS.toSeconds(each.timestampNs()),
                        feed);
                book.setFact("feed " + feed, each.fixing().day());
            });
        }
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

    /** Books verified, finalised messages that follow the cursor, and moves it. One that contradicts the store halts the bridge. */
    void book(Book book, List<Message> messages) {
        Book.Cursor at = book.cursor();
        for (Message message : messages) {
            Transfer subject = book.find(message.subject()).orElse(null);
            long changeMicros = 0;
            if (message.kind() == Message.Kind.DEPOSITED) {
                deposit(book, message);
                changeMicros = message.micros();
            } else if (message.kind() == Message.Kind.EXECUTED && subject != null && subject.state == State.SENDING) {
                if (!subject.order.hash().equals(message.orderHash())) {
                    book.halt("message " + message.number() + " is about order " + message.subject()
                            + ", which differs from the order that this bridge has issued under that id");
                    break;
                }
                executed(book, subject);
                changeMicros = -subject.micros;
            } else if (message.kind() == Message.Kind.REDEEMED && subject != null) {
                redeemed(book, subject, message);
            } else {
                book.halt("message " + message.number() + " is about order " + message.subject()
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

    private void deposit(Book book, Message message) {
        if (cash.status(message.accountId()) == AccountStatus.CLOSED) {
            // With the large quorum, so that bouncing deposits can neither use up the daily limit nor pass unseen.
            Transfer refund = new Transfer(Kind.REFUND, State.SENDING, 0);
            refund.large = true;
            refund.note = "deposit " + message.number() + " names no open account: " + message.accountId();
            payment(book, refund, message.sender(), message.micros());
            return;
        }
        Transfer t = new Transfer(Kind.DEPOSIT, State.HOLDING, (int) message.accountId());
        t.micros = message.micros();
        t.address = message.sender();
        t.requestKey = "message " + message.number();
        if (t.accountId == settings.accountId()) {
            book.move(book.add(t), State.DONE, "fills the vault");
        } else {
            cash.start(book, book.add(t), State.HOLDING);
        }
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
            default -> book.move(t, State.DONE, t.note);
        }
    }

    private void redeemed(Book book, Transfer t, Message message) {
        if (t.state != State.LOCKED) {
            return; // The lease has ended, or the token was revoked, before the redemption became final.
        }
        if (cash.status(message.accountId()) != AccountStatus.CLOSED && message.accountId() != settings.accountId()) {
            t.toAccountId = (int) message.accountId();
            book.move(t, State.PAYING, null);
            return;
        }
        Transfer again = new Transfer(t.kind, State.SENDING, t.accountId);
        again.mintedAgain = true;
        again.address = message.sender();
        again.assetId = t.assetId;
        again.expiresS = t.expiresS;
        // If it expired, the asset would go back to an owner who may have sold the token.
        again.order = new Order(
                t.order.action(),
                book.nextId(),
                again.address,
                t.order.subject(),
                t.order.amount(),
                t.order.time(),
                book.nowS() + REFUND_LIFETIME_S,
                t.order.text());
        book.move(t, State.DONE, "redeemed for no open account, and minted again as token " + book.add(again).id);
    }

    /** Gives up orders that can no longer be executed. Call it only when all messages up to a finalised block of this time are booked. */
    void expire(Book book, long finalisedTimeS) {
        for (Transfer t : book.in(State.SENDING)) {
            boolean leaseIsOver = t.kind == Kind.LEASE && t.expiresS <= finalisedTimeS;
            if (t.order.deadline() < finalisedTimeS || leaseIsOver) {
                t.note = "the chain has not executed it in time";
                if (t.kind == Kind.WITHDRAWAL && t.accountId != settings.accountId()) {
                    cash.start(book, t, State.RETURNING);
                } else {
                    book.move(
                            t, t.kind == Kind.LEASE || t.kind == Kind.TITLE ? State.RETURNING : State.EXPIRED, t.note);
                }
            }
        }
    }
}
