package org.calx.maker.deribit;

/** A request that was refused, or that has no answer because its connection is lost. */
final class RpcException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isLost;

    private RpcException(String message, boolean isLost) {
        super(message);
        this.isLost = isLost;
    }

    static RpcException refused(String method, String why) {
        return new RpcException(method + ": " + why, false);
    }

    static RpcException lost(String method) {
        return new RpcException(method + ": the connection is lost", true);
    }

    /** Whether nobody knows what became of the request. */
    boolean isLost() {
        return isLost;
    }
}
