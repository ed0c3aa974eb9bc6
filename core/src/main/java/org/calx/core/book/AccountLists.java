package org.calx.core.book;

/**
 * Each account's live orders, oldest first, as rings of links: a node below the capacity of the pool is an order, one
 * above is an account, and the ring of an account without orders is the account alone. A link is where its node's links stand.
 */
final class AccountLists {

    private static final int PREVIOUS = 1;

    /** The node of account 0. */
    private final int firstAccount;

    private final int[] links;

    AccountLists(int capacity, int accountCapacity) {
        firstAccount = capacity << 1;
        links = new int[head(accountCapacity)];
        for (int node = firstAccount; node < links.length; node += 2) {
            links[node] = node;
            links[node + PREVIOUS] = node;
        }
    }

    void append(int accountId, int slot) {
        int node = slot << 1;
        int head = head(accountId);
        int last = links[head + PREVIOUS];
        links[head + PREVIOUS] = node;
        links[node] = head;
        links[node + PREVIOUS] = last;
        links[last] = node;
    }

    void remove(int slot) {
        int next = links[slot << 1];
        int previous = links[(slot << 1) + PREVIOUS];
        links[previous] = next;
        links[next + PREVIOUS] = previous;
    }

    int first(int accountId) {
        return slotOf(links[head(accountId)]);
    }

    int next(int slot) {
        return slotOf(links[slot << 1]);
    }

    private int slotOf(int node) {
        return node < firstAccount ? node >> 1 : Orders.NONE;
    }

    private int head(int accountId) {
        return firstAccount + (accountId << 1);
    }
}
