package org.calx.index.input;

import java.util.Optional;
import org.calx.index.internal.rows.RejectedRow;

/** Why a row takes no part: a short cause, the same words for the same fault, and what was found. */
final class RowFault extends Exception {
    private final String cause;

    /** Null unless a name or number cannot be read. */
    private final String cell;

    RowFault(String cause, String detail) {
        this(cause, null, detail);
    }

    private RowFault(String cause, String cell, String detail) {
        super(detail, null, false, false);
        this.cause = cause;
        this.cell = cell;
    }

    static RowFault ofCell(String cause, String cell, String expected) {
        return new RowFault(cause, cell, "'" + cell + "' is not " + expected);
    }

    RejectedRow at(long row) {
        return new RejectedRow(row, cause, Optional.ofNullable(cell), getMessage());
    }

    String faultCause() {
        return cause;
    }
}
