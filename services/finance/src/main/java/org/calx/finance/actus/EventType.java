package org.calx.finance.actus;

/** The ACTUS event types of loans, in the order in which they apply at one time. */
public enum EventType {
    /** Initial exchange: the loan is paid out. */
    IED,
    /** Principal redemption. */
    PR,
    /** Principal increase: a further draw. */
    PI,
    /** Interest payment. */
    IP,
    /** Interest is added to the principal. */
    IPCI,
    /** The rate is reset to a fixed value. */
    RRF,
    /** The rate is reset from the market. */
    RR,
    /** An annuity's instalment is fixed. */
    PRF,
    /** Payments are scaled by an index. */
    SC,
    /** The amount on which interest accrues is fixed. */
    IPCB,
    /** The contract is bought. */
    PRD,
    /** The contract is sold or ended early. */
    TD,
    /** Maturity. */
    MD
}
