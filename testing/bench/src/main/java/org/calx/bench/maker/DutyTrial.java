package org.calx.bench.maker;

import org.calx.model.MakerDuty;

/**
 * What a week asks of the maker otherwise than the demo, whose ten seconds for an answer are as long as a whole date here, so that none is ever missed.
 *
 * @param spreadTicks widest spread, whatever the price; 0 for the demo's
 * @param answerNs how soon a request is to be answered
 * @param shownNs how long the answer is to stand
 */
public record DutyTrial(long spreadTicks, long answerNs, long shownNs) {

    /** The demo's duty with these terms. */
    MakerDuty of(MakerDuty usual) {
        return new MakerDuty(
                usual.accountId(),
                usual.productId(),
                usual.options(),
                usual.months(),
                usual.strikes(),
                usual.leastSeries(),
                usual.minimumLots(),
                spreadTicks == 0 ? usual.spreadTicks() : spreadTicks,
                spreadTicks == 0 ? usual.spreadBps() : 0,
                usual.timeShareBps(),
                usual.answerShareBps(),
                answerNs,
                shownNs,
                usual.fillGraceNs(),
                usual.lastDaysFree(),
                usual.firstDay(),
                usual.tier());
    }
}
