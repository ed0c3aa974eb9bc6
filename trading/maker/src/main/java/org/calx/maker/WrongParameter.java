package org.calx.maker;

/** A parameter that a maker cannot work with. The message is its key and what is wrong. */
public final class WrongParameter extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String key;

    /** @param what goes on after the key: "must be ..." */
    public WrongParameter(String key, String what) {
        super(key + " " + what);
        this.key = key;
    }

    public String key() {
        return key;
    }

    public String what() {
        return getMessage().substring(key.length() + 1);
    }
}
