package org.calx.service.method;

/**
 * Who makes a call, as authenticated by the gateway.
 *
 * @param accountId the account of the API key; 0 in a public or operator method
 * @param keyId the API key's client id; empty in a public or operator method
 * @param operatorId the operator's sender id; 0 except in an {@link Access#OPERATOR} method
 * @param operatorRole the operator's role in lower case, such as {@code operator}; empty except in an operator method
 */
public record Caller(int accountId, String keyId, int operatorId, String operatorRole) {
    /** The caller of a public method, whether signed in or not. */
    public static final Caller ANONYMOUS = new Caller(0, "", 0, "");

    /** A customer, by API key. */
    public static Caller account(int accountId, String keyId) {
        return new Caller(accountId, keyId, 0, "");
    }

    /** An operator, by signing key. */
    public static Caller operator(int senderId, String role) {
        return new Caller(0, "", senderId, role);
    }
}
