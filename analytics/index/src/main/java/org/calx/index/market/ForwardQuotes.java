package org.calx.index.market;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.index.DecimalMicros;
import org.calx.index.Medians;
import org.calx.index.input.InputException;
import org.calx.index.input.Observation;
import org.calx.index.input.ObservationReader;
import org.calx.index.input.RowLog;
import org.calx.index.input.TableReader;
import org.calx.index.input.UnusedKeys;
import org.calx.index.input.UserTable;
import org.calx.index.methodology.IndexName;
import org.calx.table.Decimals;
import org.calx.table.TimeForm;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.CurrencyText;
import org.calx.table.internal.Underlying;

/** Reads quotes for later delivery: files of futures and swaps, and the reserved terms among observations. */
public final class ForwardQuotes {
    /** The columns of a file of quotes. */
    public static final List<String> COLUMNS =
            List.of("date", "kind", "model", "first", "last", "price", "currency", "source");
    /** Most rows of a file of quotes. */
    public static final int MAX_QUOTES = 100_000;
    /** Owners that must offer a term for their median to be a quote. */
    public static final int FEWEST_OWNERS = 3;
    /** Days before the curve's date up to which an offer counts. */
    public static final int OFFER_DAYS = 7;

    private ForwardQuotes() {}

    /**
     * The quotes of files; rows that are left out are not reported.
     *
     * @deprecated use {@link #read(List, Consumer)}, which reports them
     */
    @Deprecated
    public static List<ForwardQuote> read(List<Path> files) {
        return read(files, _ -> {});
    }

    /**
     * The quotes of files.
     *
     * @param notices takes what is left out, a line each
     * @throws InputException at the first row that is none, with what is allowed
     */
    public static List<ForwardQuote> read(List<Path> files, Consumer<String> notices) {
        List<ForwardQuote> quotes = new ArrayList<>();
        for (Path file : files) {
            rejectUnusedKeys(file);
            TableReader.readColumns(file, COLUMNS, MAX_QUOTES, notices, (_, row, cells) -> {
                try {
                    quotes.add(quote(cells));
                } catch (IllegalArgumentException e) {
                    throw new InputException(
                            file + ", row " + row + ": " + e.getMessage()
                                    + "; a quote is dates, future, swap or term, a model, a price above 0 and a currency",
                            e);
                }
            });
        }
        return quotes;
    }

    private static void rejectUnusedKeys(Path file) {
        UserTable.read(file, table -> {
            int[] places = new int[COLUMNS.size()];
            TableReader.find(file, table.header(), COLUMNS, places);
            UnusedKeys keys = new UnusedKeys(table.header(), places);
            int model = places[COLUMNS.indexOf("model")];
            for (String[] cells = table.next(); cells != null && table.row() <= MAX_QUOTES; cells = table.next()) {
                keys.check(cells[model], cells);
            }
            return null;
        });
    }

    private static ForwardQuote quote(String[] cells) {
        ForwardQuote quote = new ForwardQuote(
                TimeForm.day(cells[0]),
                kind(cells[1]),
                indexOf(cells[2], cells[6]),
                TimeForm.day(cells[3]),
                TimeForm.day(cells[4]),
                DecimalMicros.parse(cells[5])
                        .orElseThrow(() -> new IllegalArgumentException("price " + Decimals.refusalOfCell(cells[5]))),
                cells[7]);
        if (quote.priceMicros() <= 0 || quote.last().isBefore(quote.first())) {
            throw new IllegalArgumentException("price, period or currency cannot be used");
        }
        return quote;
    }

    /** Each currency has a curve of its own, named like its index. */
    private static String indexOf(String model, String currency) {
        Underlying named = Underlying.ofIndex(model);
        List<String> codes = CurrencyText.codes(currency);
        if (codes.size() != 1
                || !codes.contains(named.currency()) && !Underlying.PLAIN_CURRENCY.equals(named.currency())) {
            throw new IllegalArgumentException("'" + currency + "' is not a currency of " + model);
        }
        return codes.contains(named.currency())
                ? model
                : IndexName.ofRegion(Accelerators.builtIn().name(named.model()), named.region(), codes.getFirst());
    }

    private static ForwardQuote.Kind kind(String text) {
        return Arrays.stream(ForwardQuote.Kind.values())
                .filter(kind -> kind.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("kind '" + text + "' is not known"));
    }

    /**
     * The reserved terms among observations, on the date of the last row that counts: for each model and term the median over owners
     * of each owner's median, where {@link #FEWEST_OWNERS} offer it.
     *
     * @param date rows of this day and the {@link #OFFER_DAYS} before count
     */
    public static List<ForwardQuote> ofTerms(List<Path> observations, LocalDate date) {
        return ofTerms(observations, date, RowLog.counting(observations));
    }

    /** As {@link #ofTerms(List, LocalDate)}; the log is told which rows take no part. */
    public static List<ForwardQuote> ofTerms(List<Path> observations, LocalDate date, RowLog log) {
        int day = (int) date.toEpochDay();
        Map<String, Map<Observation.Term, Map<String, TreeMap<Integer, List<Long>>>>> offers = new TreeMap<>();
        ObservationReader.read(observations, log, row -> {
            boolean counts = row.epochDay() <= day && row.epochDay() > day - OFFER_DAYS && days(row.term(), date) > 0;
            if (counts && row.kind() != Observation.Kind.TRADE) {
                offers.computeIfAbsent(IndexName.of(row.model(), row.currency()), _ -> new TreeMap<>())
                        .computeIfAbsent(row.term(), _ -> new TreeMap<>())
                        .computeIfAbsent(row.group(), _ -> new TreeMap<>())
                        .computeIfAbsent(row.epochDay(), _ -> new ArrayList<>())
                        .add(row.priceMicros());
            }
        });
        List<ForwardQuote> quotes = new ArrayList<>();
        offers.forEach((model, terms) -> terms.forEach((term, owners) -> {
            if (owners.size() >= FEWEST_OWNERS) {
                long micros = Medians.ofMicros(owners.values().stream()
                        .map(byDay -> Medians.ofMicros(byDay.lastEntry().getValue()))
                        .toList());
                quotes.add(new ForwardQuote(
                        date,
                        ForwardQuote.Kind.TERM,
                        model,
                        date.plusDays(1),
                        date.plusDays(days(term, date)),
                        micros,
                        owners.size() + " owners"));
            }
        }));
        return quotes;
    }

    private static long days(Observation.Term term, LocalDate date) {
        return switch (term) {
            case RESERVED_MONTH -> date.plusMonths(1).toEpochDay() - date.toEpochDay();
            case RESERVED_YEAR -> date.plusYears(1).toEpochDay() - date.toEpochDay();
            case RESERVED_THREE_YEARS -> date.plusYears(3).toEpochDay() - date.toEpochDay();
            case ON_DEMAND, SPOT -> 0;
        };
    }
}
