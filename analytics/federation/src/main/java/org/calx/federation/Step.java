package org.calx.federation;

/** The steps of a round, after Bonawitz and others, Practical Secure Aggregation (CCS 2017). Each provider sends one message in each. */
public enum Step {
    /** Two fresh public keys: one for encrypting shares, one for pairwise masks. */
    KEYS,
    /** For each provider, an encrypted share of the sender's mask key and mask seeds. */
    SHARES,
    /** The sender's vector under its masks. */
    INPUT,
    /** Only a signature, which shows that all saw the same inputs. */
    CONFIRM,
    /** Shares that remove the pairwise masks of dropouts, and unmask how many providers sell each product. */
    COUNTS,
    /** Shares that unmask the sums of the products with enough sellers. */
    SUMS
}
