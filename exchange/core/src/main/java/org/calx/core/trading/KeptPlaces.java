package org.calx.core.trading;

import org.calx.core.book.Orders;

/**
 * Places that entries keep for the exits that their fills will make: one from an entry's acceptance until its exit works, and again when
 * that has ended before it. So there is always room for what protects a position. Not part of a snapshot: the orders say it.
 */
final class KeptPlaces {
    private final Orders orders;
    private final RareTerms terms;
    private final int[] ofAccount;
    private int count;

    KeptPlaces(Orders orders, RareTerms terms, int maxAccounts) {
        this.orders = orders;
        this.terms = terms;
        ofAccount = new int[maxAccounts + 1];
    }

    int count() {
        return count;
    }

    int ofAccount(int accountId) {
        return ofAccount[accountId];
    }

    void keep(int accountId) {
        ofAccount[accountId]++;
        count++;
    }

    void giveBack(int accountId) {
        ofAccount[accountId]--;
        count--;
    }

    /** An order is there again after a restart. */
    void restore(int slot) {
        if (Brackets.isEntry(terms, slot) && terms.get(slot, RareTerms.EXIT_ORDER_ID) == 0) {
            keep(orders.accountId(slot));
        }
    }

    /** An order is about to give up its slot: the place of an entry may go on for an exit that is due, and that of an exit for the next. */
    void end(int slot) {
        int accountId = orders.accountId(slot);
        if (Brackets.isEntry(terms, slot)) {
            boolean hasExit = terms.get(slot, RareTerms.EXIT_ORDER_ID) != 0;
            boolean isExitDue = terms.get(slot, RareTerms.DUE_EXIT) != 0;
            if (isExitDue && hasExit) {
                keep(accountId);
            } else if (!isExitDue && !hasExit) {
                giveBack(accountId);
            }
        }
        int entry = orders.slotOf(terms.get(slot, RareTerms.ENTRY_ORDER_ID));
        if (entry != Orders.NONE && terms.get(entry, RareTerms.EXIT_ORDER_ID) == orders.orderId(slot)) {
            terms.set(entry, RareTerms.EXIT_ORDER_ID, 0);
            keep(accountId);
        }
    }
}
