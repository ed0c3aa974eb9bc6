package org.calx.gateway.internal.binary;

import org.calx.api.event.ExchangeEvent;

/** What the log says about one of an account's sessions. A gateway is named by its sender and epoch in one number. */
final class SessionState {
    private static final long NOBODY = 0;
    private static final int ANY_SERIAL = -1;

    final int key;

    /** The highest request that has an answer in the log. */
    long lastRequest;

    /** The report sequence at which request numbers last started again. */
    long resetSequence;

    /** This gateway's connection that has or wants it, or null. */
    OrderPeer peer;

    private boolean isHolderKnown;
    private long holder = NOBODY;
    private int holderSerial;
    private long claimant = NOBODY;
    private int claimantSerial;
    private int lastSerial;

    SessionState(int key) {
        this.key = key;
    }

    static long gateway(ExchangeEvent.CommandResult result) {
        return (long) result.senderId() << Integer.SIZE | result.epoch();
    }

    int nextSerial() {
        lastSerial = (lastSerial + 1) % Note.SERIALS;
        return lastSerial;
    }

    void claim(long gateway, int serial) {
        claimant = gateway;
        claimantSerial = serial;
    }

    /** @return false if another connection has claimed it since */
    boolean take(long gateway, int serial) {
        if (claimant != NOBODY && (claimant != gateway || claimantSerial != serial)) {
            return false;
        }
        hold(gateway, serial);
        return true;
    }

    void release(long gateway, int serial) {
        if (holder == gateway && (holderSerial == serial || holderSerial == ANY_SERIAL)) {
            holder = NOBODY;
        }
    }

    /** Whether requests from this gateway count. A gateway that started late learns the holder from them. */
    boolean acceptsRequestsOf(long gateway) {
        if (!isHolderKnown) {
            hold(gateway, ANY_SERIAL);
        }
        return holder == gateway;
    }

    /** Whether another gateway may still have requests on their way. This sender's own came before its claim, or are fenced by its epoch. */
    boolean isHeldElsewhere(int senderId, boolean resumes) {
        return isHolderKnown ? holder != NOBODY && holder >>> Integer.SIZE != senderId : resumes;
    }

    private void hold(long gateway, int serial) {
        isHolderKnown = true;
        holder = gateway;
        holderSerial = serial;
    }
}
