package org.calx.fix.message;

import java.util.Locale;
import org.calx.model.RejectReason;
import tools.jackson.databind.JsonNode;

/** Why a request is not carried out. Its message is the Text of the reject: a name for programs, a colon, and words for people. */
public final class Rejection extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String name;
    private final boolean isAccountLimit;

    /** @param name the name of a {@link RejectReason}, or of an error of the gateway */
    public Rejection(String name, String text) {
        this(name, text, false);
    }

    private Rejection(String name, String text, boolean isAccountLimit) {
        super(name + ": " + text, null, false, false);
        this.isAccountLimit = isAccountLimit;
        this.name = name;
    }

    public Rejection(RejectReason reason, String text) {
        this(reason.name(), text);
    }

    /** @param reason null for one that this version does not know */
    public static Rejection of(RejectReason reason) {
        return reason == null
                ? new Rejection("UNKNOWN_REASON", "the exchange rejected it")
                : new Rejection(reason, reason.text());
    }

    /** The gateway's error object of JSON-RPC. */
    public static Rejection of(JsonNode error) {
        return new Rejection(
                error.path("message").asString().toUpperCase(Locale.ROOT),
                error.path("data").path("reason").asString(""),
                error.path("data").path("account_limit").asBoolean(false));
    }

    /** A field that is missing or has a value that cannot be used. */
    public static Rejection invalid(int tag, String problem) {
        return new Rejection(RejectReason.INVALID_PARAMETER, "tag " + tag + " " + problem);
    }

    public String name() {
        return name;
    }

    /** Returns whether the account has used up its own share, which waiting does not cure. */
    public boolean isAccountLimit() {
        return isAccountLimit;
    }

    public boolean is(RejectReason reason) {
        return name.equals(reason.name());
    }
}
