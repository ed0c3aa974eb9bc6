package org.calx.finance.claims.standing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.finance.claims.standing.ClaimsApi.ClaimKind;
import org.calx.finance.claims.standing.ClaimsApi.DefaultStage;
import org.calx.finance.state.Books;
import org.calx.finance.state.Document;

/** One account's default towards all its creditors. */
public final class DefaultCase extends Document {
    public DefaultStage stage = DefaultStage.OCCURRED;

    /** Null if operators have declared it for a reason of their own. */
    public ClaimKind cause;

    /** When its stage began. */
    public long sinceS;

    /** Whether a debt outside the clearing house is overdue. */
    public boolean isUnpaid;

    /** Everybody who may see it, with the last stage of which they were notified. */
    public TreeMap<Integer, DefaultStage> notified = new TreeMap<>();

    public List<Debt> debts = new ArrayList<>();
    public List<String> waitingFor = List.of();

    /** Whether it waits for the account's positions, orders or deliveries. */
    public boolean awaitsPositions;

    /** Whether it waits for an auction or for funds, which an operator may give up. */
    public boolean awaitsSale;

    /** When the exchange last raised cash for it. */
    public long raisedS;

    /** Whether the exchange has yet to answer a command. */
    public boolean isWaiting;

    /** Whether the defaulter cannot pay what is overdue, so that all its deals are closed out. */
    public boolean isClosingOut;

    /** Whether the compute market's last report was made after it had learnt that. */
    public boolean isCloseOutShared;

    /** One creditor's claim. */
    public static final class Debt {
        public ClaimKind kind;

        /** The loan or receivable; otherwise 0. */
        public long documentId;

        /** 0 for the clearing house or a pool. */
        public int holderId;

        public long unpaidMicros;
        public long dividendMicros;
    }

    @Override
    public boolean isOpen() {
        return stage.compareTo(DefaultStage.DECLARED) <= 0;
    }

    /** All that is owed. */
    public long unpaidMicros() {
        return debts.stream().mapToLong(debt -> debt.unpaidMicros).sum();
    }

    /** An account's open default. */
    public static Optional<DefaultCase> of(Books books, int accountId) {
        return books.owned(DefaultCase.class, accountId).stream()
                .filter(DefaultCase::isOpen)
                .findFirst();
    }
}
