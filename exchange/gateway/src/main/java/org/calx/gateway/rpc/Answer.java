package org.calx.gateway.rpc;

/**
 * The answer of a request.
 *
 * @param text JSON to send
 * @param isError whether it tells an error
 * @param then what to do when its turn to be written has come, before anyone can have read it
 */
public record Answer(String text, boolean isError, Runnable then) {}
