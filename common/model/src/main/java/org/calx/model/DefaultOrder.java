package org.calx.model;

/** What is ordered about an account's default towards all its creditors. */
public sealed interface DefaultOrder extends ClearingOrder.OfDefault {
    /**
     * Puts an account in default towards all its creditors, until {@link SettleDefault} ends that.
     *
     * @param finish whether creditors are paid now, without waiting for the remaining assets
     */
    record DeclareDefault(int accountId, boolean finish) implements DefaultOrder {
        @Override
        public Privilege privilege() {
            return Privilege.CLOSE_DEFAULT;
        }
    }

    /**
     * Turns a declared defaulter's assets into cash, and repays those who have paid in the default waterfall.
     *
     * @param claimedMicros what its other creditors claim
     * @param end whether the default then ends
     */
    record SettleDefault(int accountId, Currency currency, long claimedMicros, boolean end) implements DefaultOrder {
        @Override
        public Privilege privilege() {
            return Privilege.COLLECT_DEBTS;
        }
    }
}
