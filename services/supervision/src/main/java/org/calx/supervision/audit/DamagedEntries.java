package org.calx.supervision.audit;

import org.calx.app.ExitCode;
import org.calx.app.UserError;

/** Stored entries that cannot be read, as the cause of a {@link UserError}. */
final class DamagedEntries extends Exception {
    final long firstLeaf;
    final long lastLeaf;

    private DamagedEntries(long firstLeaf, long lastLeaf, String reason, Throwable cause) {
        super(reason, cause);
        this.firstLeaf = firstLeaf;
        this.lastLeaf = lastLeaf;
    }

    static UserError error(long firstLeaf, long endLeaf, String reason, Throwable cause) {
        return new UserError(
                ExitCode.FAILED,
                "entries %d to %d of the audit log cannot be read: %s".formatted(firstLeaf, endLeaf - 1, reason),
                new DamagedEntries(firstLeaf, endLeaf - 1, reason, cause));
    }
}
