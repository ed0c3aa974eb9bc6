package org.calx.bridge.internal.swap;

/** How a swap has ended for one party, in final blocks. */
public enum Outcome {
    SWAPPED("The swap is complete."),
    CANCELLED("The swap is cancelled, and you have what you offered."),
    LEASE_OVER("The swap is cancelled. Your lease ended or was revoked while it was locked."),
    NOT_REDEEMED("You got the lease, but it ended or was revoked before it was redeemed."),
    LOST("Your lock was claimed, and the other lock can no longer be claimed.");

    private final String text;

    Outcome(String text) {
        this.text = text;
    }

    /** Returns the outcome as a sentence for the party. */
    public String text() {
        return text;
    }
}
