package org.calx.connect.fix;

/** A value of a venue that cannot be taken in exactly. The message names the field. */
public final class MisfitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public MisfitException(Tag tag, String value, String why) {
        super(value.isEmpty() ? tag + " is missing" : tag + " is " + value + ", " + why);
    }

    public MisfitException(String message) {
        super(message);
    }
}
