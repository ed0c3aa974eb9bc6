package org.calx.supervision.market.internal;

/** What has fields that must survive a restart. */
public interface Stateful {
    /** Passes every such field through, and keeps what comes back. When state is restored, this object is new. */
    void transfer(StateTransfer state);
}
