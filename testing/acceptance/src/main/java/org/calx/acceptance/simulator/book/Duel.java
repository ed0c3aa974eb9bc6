package org.calx.acceptance.simulator.book;

import org.calx.acceptance.simulator.Defect;

/** The judged book and the naive one are told the same. What they say is compared at once, how they look at intervals. */
final class Duel {
    private final Desk judged;
    private final Desk naive;
    private final int interval;
    private int count;
    private long digest;

    /**
     * Both without orders.
     *
     * @param mostNumber largest number of an order
     * @param interval commands from one comparison of the whole books to the next
     */
    Duel(Pieces pieces, int mostNumber, int interval) {
        judged = new Desk(pieces, mostNumber);
        naive = new Desk(new NaivePieces(), mostNumber);
        this.interval = interval;
    }

    /** @throws Defect if the judged book does not say what the naive one says, or fails */
    void carryOut(BookCommand command) {
        naive.carryOut(command);
        try {
            judged.carryOut(command);
        } catch (RuntimeException failure) {
            throw new Defect(command + ": " + failure, failure);
        }
        if (!judged.notes().areSame(naive.notes())) {
            throw new Defect(command + ": the book says " + judged.notes() + ", not " + naive.notes());
        }
        if (++count % interval == 0) {
            compare();
        }
    }

    /** Compares the whole books. @return a digest of all that they have looked like */
    long compare() {
        if (judged.digest() != naive.digest()) {
            throw new Defect("after " + count + " commands the book looks different");
        }
        digest = BookDigest.with(digest, naive.digest());
        return digest;
    }

    /** What the next command should look at. */
    Desk naive() {
        return naive;
    }
}
