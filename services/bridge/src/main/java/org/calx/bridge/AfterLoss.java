package org.calx.bridge;

import java.util.List;
import java.util.Optional;
import org.calx.bridge.chain.Message;
import org.calx.service.store.Transaction;

/**
 * A restored store may lack a payment or a mint that a chain has executed. Only that chain can show it, so nothing leaves on any chain
 * until all have been read.
 */
final class AfterLoss {
    private static final String LOSS = "loss";
    private static final String CHECKED = "checked";

    /** When all chains had been read after the last loss, in seconds. A store that was never restored has no such fact. */
    private static final String RECOVERED = "recovered at";

    /** How far beyond the store's last id a lost one may lie. It keeps a forged id from using up all others. */
    private static final long MAX_LOST_IDS = 10_000_000;

    private AfterLoss() {}

    /** Works on every version of the store. */
    static void begin(Transaction sql) {
        new Book(sql, 0).setFact(RECOVERED, Long.MAX_VALUE);
        waitForChains(sql);
    }

    /** Lets nothing leave until all chains have been read again. */
    static void waitForChains(Transaction sql) {
        sql.update("DELETE FROM fact WHERE name LIKE ?", "%:" + CHECKED);
        new Book(sql, 0).setFact(LOSS, true);
    }

    /** When all chains had been read after the last restore: {@code Long.MAX_VALUE} until then, and empty without a restore. */
    static Optional<Long> recoveredS(Book book) {
        return book.on(Book.ALL_CHAINS).fact(RECOVERED, Long.class);
    }

    /** The messages about orders that the store lacks, under ids that the lost store could have reached. */
    static List<Message> unknown(Book chain, List<Message> messages) {
        long maxId = chain.nextId() + MAX_LOST_IDS;
        return messages.stream()
                .filter(message -> isUnknown(chain, message) && message.subject() > 0)
                .filter(message -> message.subject() < maxId || message.subject() >= Refunds.FIRST_ID)
                .toList();
    }

    static boolean isUnknown(Book chain, Message message) {
        return message.kind() == Message.Kind.EXECUTED
                && chain.find(message.subject())
                        .filter(t -> t.order != null && t.order.hash().equals(message.orderHash()))
                        .isEmpty();
    }

    /** The chains for which the bridge waits; none in normal operation. */
    static List<Long> unchecked(Book book, List<Long> chainIds) {
        return book.on(Book.ALL_CHAINS).fact(LOSS, Boolean.class).isEmpty()
                ? List.of()
                : chainIds.stream()
                        .filter(id -> book.on(id).fact(CHECKED, Boolean.class).isEmpty())
                        .toList();
    }

    /**
     * Notes that a chain's final messages are booked. An unknown order in a later block keeps it unchecked until that block is final.
     *
     * @return whether orders may be issued and sent
     */
    static boolean check(Book chain, Round.Sight sight, List<Long> chainIds) {
        if (chain.on(Book.ALL_CHAINS).fact(LOSS, Boolean.class).isEmpty()) {
            return true;
        }
        if (sight.pending().stream().noneMatch(message -> isUnknown(chain, message))) {
            chain.setFact(CHECKED, true);
        }
        if (!unchecked(chain, chainIds).isEmpty()) {
            return false;
        }
        recoveredS(chain)
                .ifPresent(timeS -> chain.on(Book.ALL_CHAINS).setFact(RECOVERED, Math.min(timeS, chain.nowS())));
        return chain.sql().update("DELETE FROM fact WHERE name = ?", LOSS) > 0;
    }
}
