package org.calx.gateway.session;

import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RpcException;

/** The WebSockets that are open: how many, and whose. Each address has its share of them, and so has each key. */
public final class ConnectionCount {
    private final Shares addresses;
    private final Shares keys;

    /** @param most how many may be open at a time */
    public ConnectionCount(int most) {
        addresses = new Shares(most);
        keys = new Shares(most);
    }

    /** Counts one more. @return its place, or null if the address has its share */
    Place enter(String address) {
        return addresses.take(address, 1) ? new Place(address) : null;
    }

    /** How many are open now. */
    public int open() {
        return (int) addresses.taken();
    }

    /** One open connection. */
    final class Place {
        private final String address;
        private String key;
        private boolean isLeft;

        private Place(String address) {
            this.address = address;
        }

        /** Counts it as the key's from now on. @throws RpcException {@link ErrorCode#BUSY} if the key has its share */
        synchronized void signIn(String newKey) {
            if (isLeft || newKey.equals(key)) {
                return;
            }
            if (!keys.take(newKey, 1)) {
                throw new RpcException(ErrorCode.BUSY, "the key has its share of the gateway's WebSockets");
            }
            signOut();
            key = newKey;
        }

        /** Counts it as no key's. */
        synchronized void signOut() {
            if (key != null) {
                keys.give(key, 1);
                key = null;
            }
        }

        /** It is closed. */
        synchronized void leave() {
            if (!isLeft) {
                isLeft = true;
                signOut();
                addresses.give(address, 1);
            }
        }
    }
}
