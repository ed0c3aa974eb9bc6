package org.calx.app.index;

import java.nio.file.Path;
import java.util.List;
import org.calx.index.input.FirstNotices;
import org.calx.index.input.RowLog;

/** Tells on standard error which rows of observations take no part, with line and reason, for commands that write no log of them. */
final class LeftOutRows implements RowLog.Teller {
    private final FirstNotices notices = new FirstNotices(IndexInputs::tell);
    private RowLog log;

    private LeftOutRows() {}

    /** A log that tells the first 20. */
    static RowLog log(List<Path> inputs) {
        LeftOutRows teller = new LeftOutRows();
        teller.log = RowLog.telling(inputs, teller).warningTo(IndexInputs::tell);
        return teller.log;
    }

    @Override
    public void tell(boolean refused, int file, long row, String reason) {
        if (refused) {
            notices.accept(log.place(file, row) + ": left out: " + reason);
        }
    }
}
