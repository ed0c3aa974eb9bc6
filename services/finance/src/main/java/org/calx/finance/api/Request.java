package org.calx.finance.api;

/** The parameters of a command that is safe to repeat. */
public interface Request {
    /** The caller's id of the request. */
    String requestId();
}
