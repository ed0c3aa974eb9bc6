package org.calx.core.book;

import java.util.Arrays;

/**
 * The two lists that an order stands in, its queue and its account's, as rings through one array of links.
 *
 * <p>A node is where its two links stand, to the next and to the previous one. An order's two nodes lie side by side, so that one miss
 * of the cache fetches both; after the orders come the heads. The ring of an empty list is its head alone. So linking and unlinking
 * take no decision, and branches that no processor can foresee, first or last, alone or not, do not exist.
 */
final class Rings {

    private static final int PREVIOUS = 1;
    private static final int ORDER_BITS = 2;

    private final int firstHead;
    private int[] links;

    /** Of so many orders, and heads 0 to {@code heads} - 1 of empty lists. */
    Rings(int capacity, int heads) {
        firstHead = capacity << ORDER_BITS;
        links = new int[head(heads)];
        empty(firstHead);
    }

    /** Adds heads of empty lists, until there are so many. */
    void grow(int heads) {
        int old = links.length;
        links = Arrays.copyOf(links, head(heads));
        empty(old);
    }

    private void empty(int from) {
        for (int node = from; node < links.length; node += 2) {
            links[node] = node;
            links[node + PREVIOUS] = node;
        }
    }

    /** The node of a head. */
    int head(int number) {
        return firstHead + (number << 1);
    }

    /** The node of an order in its queue. */
    static int inQueue(int slot) {
        return slot << ORDER_BITS;
    }

    /** The node of an order among those of its account. */
    static int ofAccount(int slot) {
        return (slot << ORDER_BITS) + 2;
    }

    /** Slot of the order after a node, or {@link Orders#NONE} at the end of the list. */
    int slotAfter(int node) {
        int next = links[node];
        return next < firstHead ? next >> ORDER_BITS : Orders.NONE;
    }

    void append(int head, int node) {
        int last = links[head + PREVIOUS];
        links[head + PREVIOUS] = node;
        links[node] = head;
        links[node + PREVIOUS] = last;
        links[last] = node;
    }

    /** Unlinks a node. @return 1 if its list is empty now, as both neighbours were the head; else 0 */
    long remove(int node) {
        int next = links[node];
        int previous = links[node + PREVIOUS];
        links[previous] = next;
        links[next + PREVIOUS] = previous;
        return (next ^ previous) - 1L >>> 63;
    }
}
