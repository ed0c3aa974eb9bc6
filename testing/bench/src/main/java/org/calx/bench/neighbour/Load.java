package org.calx.bench.neighbour;

/** What many well-behaved programs ask of the door. */
public enum Load {
    SUBSCRIBERS("one gateway", 1),
    TWO_GATEWAYS("two gateways in the exchange's process, half of the subscribers at each", 2),
    SUBSCRIBERS_AND_ONE_WHO_READS_NOTHING(Neighbour.READS_NOTHING.does(), 1),
    ORDERS_OF_ONE_CONNECTION("one connection", 1),
    ORDERS_IN_TOTAL("eight connections", 8);

    private final String with;
    private final int number;

    Load(String with, int number) {
        this.with = with;
        this.number = number;
    }

    /** What it is measured with, in words. */
    public String with() {
        return with;
    }

    /** How many gateways, or connections that orders come over. */
    public int number() {
        return number;
    }

    /** Whether orders are counted, rather than subscribers' messages timed. */
    public boolean isOfOrders() {
        return this == ORDERS_OF_ONE_CONNECTION || this == ORDERS_IN_TOTAL;
    }
}
