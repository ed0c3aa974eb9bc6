package org.calx.app.pricing;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.app.CsvTable;
import org.calx.pricing.OptionType;
import org.calx.pricing.surface.ExpiryQuotes;
import org.calx.table.TextFile;

/**
 * A chain as CBOE's delayed quotes are saved: a row for each strike with the call on the left and the put on the right, the time above the
 * header. The file names no forward: forward and discount are those of the line that call less put makes over the strikes nearest the money.
 */
final class CboeChain {
    private static final Pattern TIME =
            Pattern.compile(".*Date: (\\p{L}+ [0-9]{1,2}, [0-9]{4}) at ([0-9]{1,2}:[0-9]{2} [AP]M) E[DS]T.*");
    private static final DateTimeFormatter WRITTEN = DateTimeFormatter.ofPattern("MMMM d, uuuu h:mm a", Locale.ENGLISH);
    private static final DateTimeFormatter EXPIRY = DateTimeFormatter.ofPattern("EEE MMM dd uuuu", Locale.ENGLISH);
    private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");
    private static final LocalTime CLOSE = LocalTime.of(16, 0);
    private static final LocalTime OPEN = LocalTime.of(9, 30);
    /** Roots that settle at the open, on days on which a weekly root (SPXW) settles at the close. */
    private static final Set<String> SETTLED_AT_OPEN = Set.of("SPX", "NDX", "RUT");

    private static final Pattern ROOT_END = Pattern.compile("[0-9]{6}[CP][0-9]{8}.*");
    private static final int LINES_ABOVE = 5;
    private static final int FEWEST_STRIKES = 5;
    private static final int MOST_STRIKES = 40;

    /** @param lessPut the call's mid less the put's, for a strike where both are quoted */
    private record Parity(double strike, double lessPut) {}

    private CboeChain() {}

    static boolean isOne(CsvTable table) {
        List<String> header = table.header();
        return header.contains("Calls") && header.contains("Puts") && header.contains("Strike");
    }

    /** {@code SPXW} of the symbol {@code SPXW250902C06400000}; empty if the row has no such symbol. */
    static String root(CsvTable table, int row) {
        String symbol = table.text(row, table.header().indexOf("Calls"));
        Matcher end = ROOT_END.matcher(symbol);
        return end.find() ? symbol.substring(0, end.start()) : "";
    }

    /** The rows by maturity. Two roots of one day are two maturities if one settles at the open; otherwise they are rejected. */
    private static Map<Instant, List<Integer>> maturities(CsvTable table) {
        Map<LocalDate, Set<String>> roots = new TreeMap<>();
        for (int row = 0; row < table.size(); row++) {
            roots.computeIfAbsent(expiry(table, row), _ -> new TreeSet<>()).add(root(table, row));
        }
        Map<Instant, List<Integer>> rows = new TreeMap<>();
        for (int row = 0; row < table.size(); row++) {
            LocalDate day = expiry(table, row);
            boolean isAtOpen = roots.get(day).size() > 1 && SETTLED_AT_OPEN.contains(root(table, row));
            List<Integer> same = rows.computeIfAbsent(
                    day.atTime(isAtOpen ? OPEN : CLOSE).atZone(NEW_YORK).toInstant(), _ -> new ArrayList<>());
            if (!same.isEmpty() && !root(table, same.getFirst()).equals(root(table, row))) {
                throw table.refuseRow(
                        row,
                        "column Calls has the roots " + String.join(", ", roots.get(day)) + " on " + day
                                + "; choose one with --underlying");
            }
            same.add(row);
        }
        return rows;
    }

    static List<ExpiryQuotes> read(Path path, CsvTable table) throws IOException {
        Instant asOf = time(path, table);
        ChainBook book = new ChainBook(table);
        int fitted = 0;
        for (Map.Entry<Instant, List<Integer>> one : maturities(table).entrySet()) {
            Instant maturity = one.getKey();
            fitted += maturity.isAfter(asOf) && add(table, one.getValue(), asOf, maturity, book) ? 1 : 0;
        }
        if (fitted == 0) {
            throw table.headerFault("is a chain of CBOE in which no maturity has " + FEWEST_STRIKES
                    + " strikes with both call and put quotes, which are needed to imply its forward; other chains have the columns "
                    + String.join(",", OptionChain.COLUMNS));
        }
        return book.expiries();
    }

    private static boolean add(CsvTable table, List<Integer> rows, Instant asOf, Instant maturity, ChainBook book) {
        int strike = table.header().indexOf("Strike");
        int calls = table.header().indexOf("Calls");
        int puts = table.header().indexOf("Puts");
        List<Parity> parity = new ArrayList<>();
        for (int row : rows) {
            double[] call = quote(table, row, calls);
            double[] put = quote(table, row, puts);
            if (call[0] > 0 && put[0] > 0 && call[1] > call[0] && put[1] > put[0]) {
                parity.add(new Parity(table.number(row, strike), (call[0] + call[1] - put[0] - put[1]) / 2));
            }
        }
        if (parity.size() < FEWEST_STRIKES) {
            rows.forEach(book::leaveOut);
            return false;
        }
        double[] line = line(parity);
        double unit = line[0] * line[1];
        for (int row : rows) {
            for (OptionType type : List.of(OptionType.CALL, OptionType.PUT)) {
                double[] quote = quote(table, row, type == OptionType.CALL ? calls : puts);
                double years = OptionChain.years(table, row, asOf, maturity);
                book.add(row, years, line[0], type, table.number(row, strike), quote[0] / unit, quote[1] / unit);
            }
        }
        return true;
    }

    /** Bid and ask behind the column of calls or puts; 0 for none. */
    private static double[] quote(CsvTable table, int row, int side) {
        List<String> header = table.header();
        int bid = side + header.subList(side, header.size()).indexOf("Bid");
        return new double[] {table.number(row, bid), table.number(row, bid + 1)};
    }

    /** Forward and discount by least squares: call less put is the discount times the forward less the strike. */
    private static double[] line(List<Parity> all) {
        List<Parity> nearest = all.stream()
                .sorted((left, right) -> Double.compare(Math.abs(left.lessPut), Math.abs(right.lessPut)))
                .limit(MOST_STRIKES)
                .toList();
        double strike = nearest.stream().mapToDouble(Parity::strike).average().orElseThrow();
        double lessPut = nearest.stream().mapToDouble(Parity::lessPut).average().orElseThrow();
        double together = 0;
        double alone = 0;
        for (Parity one : nearest) {
            together += (one.strike - strike) * (one.lessPut - lessPut);
            alone += (one.strike - strike) * (one.strike - strike);
        }
        double discount = Math.clamp(-together / alone, 0.5, 1.05);
        return new double[] {strike + lessPut / discount, discount};
    }

    private static LocalDate expiry(CsvTable table, int row) {
        String text = table.text(row, table.header().indexOf("Expiration Date"));
        try {
            return LocalDate.parse(text, EXPIRY);
        } catch (DateTimeException _) {
            throw table.refuseRow(row, "Expiration Date '" + text + "' is not a day such as Tue Sep 02 2025");
        }
    }

    private static Instant time(Path path, CsvTable table) throws IOException {
        try (BufferedReader text = new BufferedReader(TextFile.open(path))) {
            for (int at = 0; at < LINES_ABOVE; at++) {
                String line = text.readLine();
                Matcher time = TIME.matcher(line == null ? "" : line);
                if (time.matches()) {
                    return LocalDateTime.parse(time.group(1) + " " + time.group(2), WRITTEN)
                            .atZone(NEW_YORK)
                            .toInstant();
                }
            }
        } catch (DateTimeException _) {
            // refused below
        }
        throw table.headerFault("is a chain of CBOE without its line 'Date: September 1, 2025 at 6:50 PM EDT' above");
    }
}
