package org.calx.finance.pool;

import java.util.ArrayList;
import java.util.List;
import org.calx.finance.api.Investing.PoolReport;
import org.calx.finance.api.Investing.PoolTerms;
import org.calx.finance.api.Investing.PoolView;
import org.calx.finance.state.Document;
import org.calx.finance.state.Pot;

/** Loans whose payments go to tranches. Its account is the sponsor. */
public final class Pool extends Document {
    public PoolTerms terms;
    public List<Long> loanIds;

    /** The classes' securities, senior first. */
    public List<Long> securityIds = new ArrayList<>();

    public long createdS;
    public Waterfall waterfall;

    /** What the loans have paid since the last payment date. */
    public Pot collected = new Pot();

    /** One for its creation and one for each month since. */
    public List<PoolReport> reports = new ArrayList<>();

    public boolean ended;

    @Override
    public boolean isOpen() {
        return !ended;
    }

    /** What investors see. */
    public PoolView view() {
        return new PoolView(id, accountId, loanIds, terms, ended, reports.getLast());
    }
}
