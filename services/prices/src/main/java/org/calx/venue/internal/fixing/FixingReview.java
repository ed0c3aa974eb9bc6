package org.calx.venue.internal.fixing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.Fixing;
import org.calx.support.AtomicFile;
import org.calx.view.Listings;
import org.calx.view.ProductView;

/** Decides which fixings are published, held or made final, and keeps the open ones in a file across restarts. For one thread. */
public final class FixingReview {
    private final FixingRules.Review rules;
    private final Path file;
    /** By product code and date. */
    private final Map<String, Map<LocalDate, OpenFixing>> open = new TreeMap<>();

    private String stored;
    private boolean hasResumed;
    private List<String> holds = List.of();

    /**
     * Continues from the file, if it exists.
     *
     * @throws UserError if it cannot be read
     */
    public FixingReview(FixingRules.Review rules, Path file) {
        this.rules = rules;
        this.file = file;
        try {
            stored = StrictFiles.exists(file) ? Files.readString(file) : "";
            stored.lines().map(line -> line.split("\t")).forEach(cells -> openOf(cells[0])
                    .put(LocalDate.parse(cells[1]), OpenFixing.parse(cells[2])));
        } catch (IOException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | NoSuchElementException
                | DateTimeException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    file
                            + " cannot be read; restore it, or delete it and repeat the corrections of fixings that are not final",
                    e);
        }
    }

    /**
     * What to publish, each product's newest first.
     *
     * @param now venue time
     * @throws IOException if the file cannot be written; nothing may be published then
     */
    public List<Fixing> due(SourceValues sources, Listings listings, Instant now) throws IOException {
        if (!hasResumed) {
            hasResumed = true;
            open.values().forEach(days -> days.values().forEach(one -> one.resume(now)));
        }
        List<Fixing> due = new ArrayList<>();
        List<String> held = new ArrayList<>();
        for (ProductView product : listings.products()) {
            ProductReview review = new ProductReview(rules, sources, product, openOf(product.spec.code()), now);
            due.addAll(review.run());
            review.holds().or(review::carried).ifPresent(held::add);
        }
        holds = List.copyOf(held);
        open.values().forEach(days -> days.values().forEach(one -> one.markReviewed(now)));
        store();
        return due;
    }

    /** A message for each product with held or carried fixings, as of the last {@link #due}. */
    public List<String> holds() {
        return holds;
    }

    private Map<LocalDate, OpenFixing> openOf(String code) {
        return open.computeIfAbsent(code, _ -> new TreeMap<>());
    }

    private void store() throws IOException {
        StringBuilder text = new StringBuilder();
        open.forEach((code, days) ->
                days.forEach((date, one) -> text.append(String.join("\t", code, date.toString(), one.text()))
                        .append('\n')));
        if (!stored.contentEquals(text)) {
            AtomicFile.write(file, text.toString(), AtomicFile.Sync.FULL);
            stored = text.toString();
        }
    }
}
