package org.calx.core.settlement;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand.PayInterest;

/**
 * An interest payment on its way through the accounts. Rate and balances are those of its first step, so cash that moves to an account
 * further on does not earn twice.
 */
final class InterestRun {
    final PayInterest terms;
    final int rateMillionths;

    /** By account id. */
    final long[] balanceMicros;

    int nextAccountId = 1;

    InterestRun(PayInterest terms, int rateMillionths, int highestAccountId) {
        this.terms = terms;
        this.rateMillionths = rateMillionths;
        balanceMicros = new long[highestAccountId + 1];
    }

    int accountsLeft() {
        return balanceMicros.length - nextAccountId;
    }

    void writeTo(SnapshotWriter writer) {
        writer.writeInt(terms.businessDay());
        writer.writeInt(terms.untilDay());
        writer.writeInt(rateMillionths);
        writer.writeInt(balanceMicros.length - 1);
        writer.writeInt(nextAccountId);
        for (int id = nextAccountId; id < balanceMicros.length; id++) {
            writer.writeLong(balanceMicros[id]);
        }
    }

    static InterestRun read(SnapshotReader reader, Currency currency) {
        PayInterest terms = new PayInterest(currency, reader.readInt(), reader.readInt());
        InterestRun run = new InterestRun(terms, reader.readInt(), reader.readInt());
        run.nextAccountId = reader.readInt();
        for (int id = run.nextAccountId; id < run.balanceMicros.length; id++) {
            run.balanceMicros[id] = reader.readLong();
        }
        return run;
    }
}
