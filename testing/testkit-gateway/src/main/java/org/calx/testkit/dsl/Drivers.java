package org.calx.testkit.dsl;

/** Makes the drivers of one route. */
interface Drivers extends AutoCloseable {

    /** A driver for the owner of an account that exists. */
    TraderDriver trader(int accountId, String name);

    MarketDataDriver marketData();

    @Override
    void close();
}
