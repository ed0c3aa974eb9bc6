package org.calx.service;

/** Something that a venue's folder knows and writes into a service's configuration; see {@link ServiceProvider#factKeys}. */
public enum VenueFact {
    /** The URL of a gateway, where it is known. A typed one replaces it. */
    GATEWAY_URL,

    /** The numbers of the house market maker's and the services' own accounts. Typed ones are added. */
    HOUSE_ACCOUNTS,

    /** The numbers of the accounts that hold assets for others, such as the bridge's. Typed ones are added. */
    CUSTODY_ACCOUNTS,
    /** The numbers of the services' own accounts, such as those of investment funds. Typed ones are added. */
    SERVICE_ACCOUNTS,
    /** Each product's {@code margin.scan-range}, by its code. */
    SCAN_RANGES,
    /** A free TCP address on loopback for the compute market's relay. A typed one replaces it. */
    RELAY_ADDRESS,
    /** The closes of the markets whose contracts expire at the close, as in a gateway's file. Typed ones replace them. */
    MARKET_CLOSES,
    /** The account and limits of the house maker in futures, if it is enabled. */
    HOUSE_MAKER
}
