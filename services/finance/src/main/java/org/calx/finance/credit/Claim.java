package org.calx.finance.credit;

import org.calx.finance.api.Lending.ClaimView;
import org.calx.finance.state.Money;

/** A debt, in micros. */
public final class Claim {
    public long drawn;
    public long repaid;
    public long writtenOff;
    public long outstanding;
    public long interestPaid;
    public long interestDue;

    /** The part of what is outstanding that has fallen due. */
    public long principalDue;

    /** Daily interest that falls due with the next instalment. */
    public long accrued;

    void draw(long micros) {
        drawn += micros;
        outstanding += micros;
    }

    /** What has fallen due and is not paid. */
    public long due() {
        return interestDue + principalDue;
    }

    long owed() {
        return outstanding + interestDue + accrued;
    }

    /** Makes an instalment or a prepayment due. */
    void bill(long interestMicros, long principalMicros) {
        interestDue += interestMicros;
        principalDue += principalMicros;
    }

    /** Makes up to this much more of the outstanding principal due. */
    void callIn(long micros) {
        principalDue = Math.min(outstanding, principalDue + Math.max(0, micros));
    }

    void accrue(long interestMicros) {
        accrued += interestMicros;
    }

    void billAccrued() {
        interestDue += accrued;
        accrued = 0;
    }

    void onInterestPaid(long micros) {
        interestDue -= micros;
        interestPaid += micros;
    }

    void onPrincipalPaid(long micros) {
        principalDue -= micros;
        outstanding -= micros;
        repaid += micros;
    }

    void writeOff() {
        writtenOff += outstanding;
        outstanding = 0;
        principalDue = 0;
        interestDue = 0;
        accrued = 0;
    }

    ClaimView view() {
        return new ClaimView(
                Money.decimal(drawn),
                Money.decimal(repaid),
                Money.decimal(writtenOff),
                Money.decimal(outstanding),
                Money.decimal(interestPaid),
                Money.decimal(due()));
    }
}
