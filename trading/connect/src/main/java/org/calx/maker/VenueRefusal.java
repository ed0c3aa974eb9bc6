package org.calx.maker;

/** A venue does not let the maker in. The message is for its user: where, as whom and why. */
public final class VenueRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** With what the venue has said. */
    public VenueRefusal(String message, Throwable cause) {
        super(message, cause);
    }
}
