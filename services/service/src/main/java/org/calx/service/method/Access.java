package org.calx.service.method;

/** Who may call a method. The gateway enforces it. */
public enum Access {
    /** Anyone, without signing in. */
    PUBLIC(""),
    /** An API key with the read scope. */
    READ("account:read"),
    /** An API key with the trade scope. */
    TRADE("trade:read_write"),
    /** An API key with the withdraw scope. */
    WITHDRAW("wallet:read_write"),
    /** A WebSocket on which an operator has signed in with {@code public/calx.sign_in_operator}. */
    OPERATOR("operator");

    private final String scope;

    Access(String scope) {
        this.scope = scope;
    }

    /** The scope as {@code public/auth} spells it; empty for {@link #PUBLIC}. */
    public String scope() {
        return scope;
    }
}
