package org.calx.gateway.rpc;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A part of a history that is told newest first, and where the next part goes on: behind the last row told, whatever has come since.
 *
 * @param count most rows
 * @param before numbers of rows are below this
 */
record Continuation(int count, long before) {
    private static final int MOST = 1_000;
    private static final String NAME = "continuation";

    /** What an answer says in words when nothing follows; asked for again, nothing does. */
    static final String NONE = "none";

    /** Reads {@code count} and {@code continuation}. */
    static Continuation of(Params params, int defaultCount) {
        long before =
                hasEnded(params) ? Long.MIN_VALUE : params.optionalWhole(NAME).orElse(Long.MAX_VALUE);
        return new Continuation(params.count("count", defaultCount, MOST), before);
    }

    /** Whether the call passes back the continuation of a last page. */
    static boolean hasEnded(Params params) {
        return params.optionalText(NAME).filter(NONE::equals).isPresent();
    }

    /** The rows of this part. @param number of a row, lower the older it is */
    <T> Rows<T> of(Iterator<T> newestFirst, Predicate<T> wanted, ToLongFunction<T> number) {
        List<T> rows = new ArrayList<>();
        while (newestFirst.hasNext()) {
            T row = newestFirst.next();
            if (number.applyAsLong(row) < before && wanted.test(row)) {
                if (rows.size() == count) {
                    return new Rows<>(rows, number.applyAsLong(rows.getLast()));
                }
                rows.add(row);
            }
        }
        return new Rows<>(rows, null);
    }

    /** Rows, and the continuation that tells those after them; null if there are none. */
    record Rows<T>(List<T> rows, Long next) {}
}
