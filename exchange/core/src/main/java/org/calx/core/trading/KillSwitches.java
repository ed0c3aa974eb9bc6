package org.calx.core.trading;

import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;

/**
 * Which accounts take no orders, and who has stopped them. The account and the venue each pull the switch for themselves: it stays
 * pulled until both have lifted it.
 */
public final class KillSwitches {
    private static final int BY_ACCOUNT = 1;
    private static final int BY_VENUE = 2;
    private static final int END = 0;

    private final byte[] pulled;
    private final ExchangeEvents events;

    KillSwitches(int maxAccounts, ExchangeEvents events) {
        pulled = new byte[maxAccounts + 1];
        this.events = events;
    }

    /** Whether an account that exists takes no orders. */
    public boolean isPulled(int accountId) {
        return pulled[accountId] != 0;
    }

    /** Whether the venue has stopped the account, or the account itself. */
    public boolean isPulledBy(boolean venue, int accountId) {
        return (pulled[accountId] & (venue ? BY_VENUE : BY_ACCOUNT)) != 0;
    }

    /** Pulls the switch for the venue or the account, or lifts what that has pulled. */
    public void set(int accountId, boolean venue, boolean isPulled) {
        int own = venue ? BY_VENUE : BY_ACCOUNT;
        pulled[accountId] = (byte) (isPulled ? pulled[accountId] | own : pulled[accountId] & ~own);
        tell(accountId);
    }

    private void tell(int accountId) {
        events.killSwitchSet(accountId, isPulledBy(false, accountId), isPulledBy(true, accountId));
    }

    /** Tells a switch that is pulled. @return how many rows */
    public int tellOf(int accountId) {
        if (!isPulled(accountId)) {
            return 0;
        }
        tell(accountId);
        return 1;
    }

    /** Writes those that are pulled. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("killSwitches");
        for (int accountId = 1; accountId < pulled.length; accountId++) {
            if (isPulled(accountId)) {
                writer.writeInt(accountId);
                writer.writeInt(pulled[accountId]);
            }
        }
        writer.writeInt(END);
    }

    /** Reads them; none is pulled yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("killSwitches");
        for (int accountId = reader.readInt(); accountId != END; accountId = reader.readInt()) {
            pulled[accountId] = (byte) reader.readInt();
        }
    }
}
