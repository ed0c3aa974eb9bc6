package org.calx.risk.daily;

import org.calx.model.Rating;
import org.calx.support.Money;
import org.calx.view.ProductView;

/**
 * A new value of a risk parameter, on its way from a proposal through a notice to being in force.
 *
 * @param subject the code of a product, the symbol of an instrument, or a currency; empty for a rating
 * @param accountId whose it is; 0 for a change that concerns everybody
 * @param market after whose settlement it takes effect; empty for any
 * @param before in the unit of its kind
 * @param dueNs venue time; it takes effect at the first run from then on
 * @param changedNs venue time of its last change of state
 * @param decidedBy who has approved or rejected it; empty if it needed no approval
 */
record Change(
        long id,
        Kind kind,
        String subject,
        int accountId,
        String market,
        long before,
        long after,
        String reason,
        State state,
        long dueNs,
        long changedNs,
        String decidedBy) {
    /** What changes. */
    enum Kind {
        /** In basis points of the mark. */
        SCAN_RANGE,
        /** Of one month, in days. */
        CLOSE_OUT_DAYS,
        /** The lots above which the concentration add-on applies. */
        VOLUME_THRESHOLD,
        /** The lots above which special margin applies. */
        OPEN_INTEREST_THRESHOLD,
        /** In micros. */
        FUND_CONTRIBUTION,
        /** The ordinal of a {@link Rating}. */
        RATING,
        /** One account's shortfall in stress margin when it was announced, in micros. */
        STRESS_CALL;

        /** A value as people read it. */
        String text(long value) {
            return switch (this) {
                case SCAN_RANGE -> Figures.share(value).toPlainString();
                case FUND_CONTRIBUTION, STRESS_CALL -> new Money(value).toString();
                case RATING -> Rating.values()[(int) value].name();
                default -> Long.toString(value);
            };
        }
    }

    /** How far it is. */
    enum State {
        PROPOSED,
        ANNOUNCED,
        IN_FORCE,
        REJECTED,
        ENDED
    }

    /** What a series of changes is about. */
    record Key(Kind kind, String subject, int accountId) {
        static Key of(Kind kind, ProductView product) {
            return new Key(kind, product.spec.code(), 0);
        }
    }

    Key key() {
        return new Key(kind, subject, accountId);
    }

    Change to(State next, long nowNs) {
        return new Change(id, kind, subject, accountId, market, before, after, reason, next, dueNs, nowNs, decidedBy);
    }

    Change decided(State next, long nextDueNs, long nowNs, String caller) {
        return new Change(id, kind, subject, accountId, market, before, after, reason, next, nextDueNs, nowNs, caller);
    }
}
