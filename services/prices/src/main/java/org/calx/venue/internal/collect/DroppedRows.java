package org.calx.venue.internal.collect;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.index.internal.rows.RejectedRow;

/** The rows of one collection that are not stored, by cause. */
final class DroppedRows {
    /** Rows that the index's reader rejects by design. */
    private static final Set<String> EXPECTED_CAUSES = Set.of("stale", "serverless", "forward", "wash trade");

    private static final int MAX_EXAMPLE_CHARS = 160;

    private record Cause(int rows, String example) {}

    private final Map<String, Cause> causes = new TreeMap<>();
    private int unreadable;

    /** Counts a row that is understood, and left out on purpose. */
    void skip(String cause, String example) {
        String line = example.substring(0, Math.min(example.length(), MAX_EXAMPLE_CHARS))
                .replaceAll("\\p{Cc}", " ");
        causes.merge(cause, new Cause(1, line), (first, _) -> new Cause(first.rows() + 1, first.example()));
    }

    /**
     * Counts a row that the index's reader has rejected.
     *
     * @param isCatalogue whether the table also lists machines that are no GPU offers
     */
    void reject(String place, RejectedRow row, boolean isCatalogue) {
        if (isCatalogue
                && row.cell().filter(cell -> isNoOffer(row.cause(), cell)).isPresent()) {
            skip("no whole GPU or no price", place);
        } else if (EXPECTED_CAUSES.contains(row.cause())) {
            skip(row.cause(), place);
        } else {
            skipUnreadable(place, row.cause(), row.detail());
        }
    }

    /** Counts a row with a field that is not understood. */
    void skipUnreadable(String place, String field, String detail) {
        unreadable++;
        skip("unreadable " + field, place + ": " + detail);
    }

    /** Catalogues also list machines without a GPU, parts of one, and machines that are sold only as spot. */
    private static boolean isNoOffer(String cause, String cell) {
        return switch (cause) {
            case "model" -> cell.isEmpty();
            case "gpu count" -> cell.matches("0(\\.\\d+)?");
            case "price" -> cell.matches("(0(\\.0+)?)?");
            default -> false;
        };
    }

    int count() {
        return causes.values().stream().mapToInt(Cause::rows).sum();
    }

    /** The rows that were not understood, which suggests that the source has changed its form. */
    int unreadable() {
        return unreadable;
    }

    /** A line for each cause, with its first row. */
    List<String> lines() {
        return causes.entrySet().stream()
                .map(cause -> "dropped " + cause.getValue().rows() + ": " + cause.getKey() + " ("
                        + cause.getValue().example() + ")")
                .toList();
    }
}
