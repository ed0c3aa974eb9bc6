package org.calx.service.account;

import org.calx.service.method.Caller;
import org.calx.service.store.Transaction;

/** A kind of thing that holds money or work, and so waits for an admin's decision when its maker has gone. */
public interface Orphans {
    /** What an admin knows it by, such as a job's name. */
    String label(Transaction sql, Made thing);

    /**
     * Its maker has gone: stops it from starting or paying anything new. It must not throw.
     *
     * @return false if it is over already, so that there is nothing to decide
     */
    boolean hold(Transaction sql, Made thing);

    /**
     * Lets it go on. The admin becomes its maker.
     *
     * @throws org.calx.service.method.ApiException if this caller may not keep it
     */
    void keep(Transaction sql, Made thing, Caller admin);

    /** False if a kept one has no maker from then on. */
    default boolean outlivesDecision() {
        return true;
    }

    /** Ends it, as its maker could have. */
    void end(Transaction sql, Made thing);
}
