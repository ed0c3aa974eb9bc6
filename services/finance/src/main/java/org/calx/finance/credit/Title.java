package org.calx.finance.credit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.finance.api.Lending.TitleView;
import org.calx.finance.state.Document;

/** The ownership of one graded node's GPUs. */
public final class Title extends Document {
    public String model;
    public String grade;
    public long gradeExpiresS;
    public List<String> uuids;
    public boolean simulated;

    /** The loan that it secures; 0 for none. */
    public long loanId;

    /** The previous owner; 0 for none. */
    public int fromAccount;

    public String reference;

    /** The id of the last transfer request of each account that gave one. */
    public Map<Integer, String> transferRequests = new TreeMap<>();

    int gpus() {
        return uuids.size();
    }

    void transfer(int toAccount, String text) {
        fromAccount = accountId;
        accountId = toAccount;
        reference = text;
        loanId = 0;
    }

    /** What its owner sees. */
    public TitleView view() {
        return new TitleView(
                id,
                model,
                gpus(),
                grade,
                uuids,
                simulated,
                Optional.of(loanId).filter(loan -> loan != 0),
                Optional.of(fromAccount).filter(account -> account != 0),
                Optional.ofNullable(reference));
    }
}
