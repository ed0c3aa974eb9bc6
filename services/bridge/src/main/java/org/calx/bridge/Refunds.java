package org.calx.bridge;

import java.util.Optional;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Order;
import org.calx.service.internal.recovery.LostNote;
import org.calx.service.internal.recovery.OpenItems;

/**
 * Sends deposits back. A signed refund stays valid for years, so each is noted in the log, and a store that has lost one issues the very
 * same order again, which the portal executes only once.
 */
record Refunds(Cash cash, Book book) {
    /** The order's id and deadline, and the deposit's request key. */
    static final String NOTE = "refund_order";

    /** With a deposit's request key, the fact that the store has lost its refund. */
    private static final String LOST = "refund of ";

    private record Lost(long id, long deadlineS) {}

    /**
     * Takes the book of the deposit's chain. A refund needs the large quorum, so that bouncing deposits can neither use up the daily limit
     * nor pass unseen.
     */
    Transfer issue(Transfer deposit, String note) {
        Transfer refund = new Transfer(Kind.REFUND, State.SENDING, 0);
        refund.large = true;
        refund.note = note;
        lost(deposit).ifPresentOrElse(lost -> restore(refund, deposit, lost), () -> new Orders(cash.settings(), cash)
                .payment(book, refund, deposit.address, deposit.micros));
        cash.runtime().recovery().note(book.sql(), NOTE, refund.id, refund.order.deadline(), deposit.requestKey);
        return refund;
    }

    private void restore(Transfer refund, Transfer deposit, Lost lost) {
        refund.id = lost.id;
        refund.chainId = book.chainId();
        refund.createdS = book.nowS();
        refund.address = deposit.address;
        refund.fixAmount(deposit.micros);
        refund.order = new Order(
                Order.Action.WITHDRAW, lost.id, deposit.address, Abi.hex(0), deposit.micros, 0, lost.deadlineS, "");
        book.save(refund);
    }

    /** Refunds a stored deposit that has waited for its item. */
    void reverse(Transfer deposit) {
        new Refunds(cash, book.on(deposit.chainId)).issue(deposit, "transfer " + deposit.id + " is reversed");
        book.move(deposit, State.REJECTED, "it goes back to its sender");
    }

    /** Takes the book of all chains. A deposit that the store lacks too is refunded when its message is read. */
    void onLost(LostNote note) {
        book.setFact(LOST + note.rest(3), new Lost(note.number(1), note.number(2)));
        OpenItems items = new OpenItems(book.sql());
        for (Transfer deposit : book.select("request_key = ?", note.rest(3))) {
            items.find(DoubtfulDeposits.KIND, "transfer " + deposit.id).ifPresent(item -> {
                reverse(deposit);
                items.close(item, "reversed");
            });
        }
    }

    /** Whether the store has lost this deposit's refund. */
    boolean isLost(Transfer deposit) {
        return lost(deposit).isPresent();
    }

    private Optional<Lost> lost(Transfer deposit) {
        Book all = book.on(Book.ALL_CHAINS);
        return all.fact(LOST + deposit.requestKey, Lost.class)
                .filter(lost -> all.find(lost.id).isEmpty());
    }
}
