package org.calx.maker.port;

import java.util.Optional;

/**
 * How a connector may use the account.
 *
 * @param cancelsAll whether start and shutdown cancel every order of the account, not only the maker's own
 * @param rate limit on new orders, amendments and cancels together; empty for the one that the venue reports
 */
public record OrderPolicy(boolean cancelsAll, Optional<RateLimit> rate) {
    /** Own orders only, at the venue's rate. */
    public static final OrderPolicy DEFAULT = new OrderPolicy(false, Optional.empty());

    private static final OrderPolicy LEGACY = new OrderPolicy(true, Optional.of(RateLimit.NONE));

    /** Returns this policy, or the one that a {@link Tap#isLegacy legacy} session was recorded with. */
    public OrderPolicy under(Tap tap) {
        return tap.isLegacy() ? LEGACY : this;
    }
}
