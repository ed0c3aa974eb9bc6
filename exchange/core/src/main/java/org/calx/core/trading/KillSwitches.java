package org.calx.core.trading;

import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.AccountStatus;
import org.calx.model.RejectReason;

/**
 * Which accounts take no orders, and who has stopped them. The account and the venue each pull the switch for themselves: it stays
 * pulled until both have lifted it. An account's status shares the byte, so that the order path reads one value.
 */
public final class KillSwitches {
    private static final int BY_ACCOUNT = 1;
    private static final int BY_VENUE = 2;
    private static final int SWITCHES = BY_ACCOUNT | BY_VENUE;
    private static final int STATUS_SHIFT = 2;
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

    /** Why an account that exists may not trade, or {@link RejectReason#NONE}. @param reducesOnly whether it would only reduce a position */
    public RejectReason check(int accountId, boolean reducesOnly) {
        if (pulled[accountId] == 0) {
            return RejectReason.NONE;
        }
        AccountStatus status = status(accountId);
        if (status != AccountStatus.ACTIVE && !(reducesOnly && status == AccountStatus.RESTRICTED)) {
            return RejectReason.ACCOUNT_FROZEN;
        }
        return (pulled[accountId] & SWITCHES) == 0 ? RejectReason.NONE : RejectReason.KILL_SWITCH;
    }

    /** The status of an account that exists. */
    public AccountStatus status(int accountId) {
        return AccountStatus.of(pulled[accountId] >> STATUS_SHIFT);
    }

    /** Sets and emits it. */
    public void setStatus(int accountId, AccountStatus status) {
        pulled[accountId] = (byte) (pulled[accountId] & SWITCHES | status.ordinal() << STATUS_SHIFT);
        events.accountStatusSet(accountId, status);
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
        int rows = 0;
        if ((pulled[accountId] & SWITCHES) != 0) {
            tell(accountId);
            rows++;
        }
        if (status(accountId) != AccountStatus.ACTIVE) {
            events.accountStatusSet(accountId, status(accountId));
            rows++;
        }
        return rows;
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
