package org.calx.index;

import org.calx.table.TableFault;

/** A price file that is refused; the message names the file, the line and what is allowed there. */
public final class PriceFileException extends RuntimeException {

    PriceFileException(String file, long line, String reason) {
        super(file + ", line " + line + ": " + reason);
    }

    /** A file that is no table; the fault's message names file and line. */
    PriceFileException(TableFault fault) {
        super(fault.getMessage(), fault);
    }

    PriceFileException(String file, String reason, Throwable cause) {
        super(file + ": " + reason, cause);
    }
}
