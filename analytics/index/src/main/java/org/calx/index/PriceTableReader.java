package org.calx.index;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.calx.index.input.Regions;
import org.calx.index.input.UnusedKeys;
import org.calx.table.LeftOut;
import org.calx.table.Row;
import org.calx.table.TableFault;
import org.calx.table.TableRows;
import org.calx.table.TextFile;
import org.calx.table.TimeForm;

/**
 * Reads price files ({@code docs/quant/price-files.md}): a header line, then one offer or one power hour per line. The first line
 * that breaks the format refuses the whole file with {@link PriceFileException}.
 */
public final class PriceTableReader {

    /** The columns. */
    public static final String HEADER = "start,product,source,price,unit";
    /** Most data lines in one file. */
    public static final int MAX_ROWS = 1_000_000;
    /** Most characters in one line. */
    public static final int MAX_LINE_LENGTH = 500;

    static final String GPU_UNIT = "USD/GPUh";
    static final String POWER_UNIT = "EUR/MWh";

    private static final List<String> COLUMNS = List.of(HEADER.split(","));
    private static final long MAX_GPU_PRICE_MICROS = 10_000_000_000L;
    private static final long MAX_POWER_PRICE_MICROS = 100_000_000_000L;
    private static final String ATTRIBUTION = "# Attribution: ";
    private static final int QUARTER_SECONDS = 900;
    private static final Pattern MODEL = Pattern.compile("[A-Z][A-Z0-9]{1,11}(\\.[A-Z]{2,4})?");
    private static final Pattern ZONE = Pattern.compile("[A-Z][A-Z0-9-]{1,15}");
    private static final Pattern SOURCE = Pattern.compile("[a-z0-9][a-z0-9._-]{0,39}");

    private final String file;
    private final List<GpuOffer> offers = new ArrayList<>();
    private final List<PowerHour> hours = new ArrayList<>();
    private final List<String> attributions = new ArrayList<>();
    private final List<Long> offerLines = new ArrayList<>();
    private final Set<String> hoursSeen = new HashSet<>();
    private final Map<String, long[]> otherZones = new TreeMap<>();
    private final Consumer<String> notices;
    private int[] places;
    private UnusedKeys unusedKeys;
    private long line;

    private PriceTableReader(String file, Consumer<String> notices) {
        this.file = file;
        this.notices = notice -> notices.accept(file + ": " + notice);
    }

    /** As {@link #read(Path, Consumer)}, telling nobody what is left out. */
    public static PriceTable read(Path path) {
        return read(path, _ -> {});
    }

    /**
     * Reads a file of the user's.
     *
     * @param notices takes what is left out, a line each
     */
    public static PriceTable read(Path path, Consumer<String> notices) {
        try (InputStream bytes = Files.newInputStream(path)) {
            return read(path.toString(), bytes, notices);
        } catch (IOException e) {
            throw new PriceFileException(
                    path.toString(), "cannot be read (" + e.getClass().getSimpleName() + ")", e);
        }
    }

    /** The tables that the project carries: GPU rental prices and DE-LU power prices. */
    public static PriceTable builtIn() {
        PriceTable gpu = readResource("gpu-prices.csv");
        PriceTable power = readResource("power-prices.csv");
        List<String> attributions = new ArrayList<>(gpu.attributions());
        attributions.addAll(power.attributions());
        return new PriceTable(gpu.offers(), power.hours(), attributions);
    }

    private static PriceTable readResource(String name) {
        try (InputStream bytes = PriceTableReader.class.getResourceAsStream(name)) {
            return read(name, bytes, _ -> {});
        } catch (IOException e) {
            throw new PriceFileException(name, "cannot be read", e);
        }
    }

    static PriceTable read(String file, InputStream bytes, Consumer<String> notices) throws IOException {
        PriceTableReader reader = new PriceTableReader(file, notices);
        try (TableRows rows = TableRows.of(file, TextFile.open(file, bytes))) {
            rows.comments().forEach(comment -> reader.acceptComment(comment.line(), comment.text()));
            reader.findColumns(rows);
            for (Row row = rows.nextOfAnyWidth(); row != null; row = rows.nextOfAnyWidth()) {
                reader.line = row.line();
                reader.accept(rows, row.cells());
            }
            rows.leftOut().forEach(left -> reader.notices.accept(left.toString()));
        } catch (TableFault e) {
            throw new PriceFileException(e);
        }
        return reader.finish();
    }

    private void findColumns(TableRows rows) {
        try {
            places = COLUMNS.stream().mapToInt(rows.columns()::needed).toArray();
            unusedKeys = new UnusedKeys(rows.columns().names(), places);
            List<String> others = new ArrayList<>(rows.columns().names());
            Arrays.stream(places).mapToObj(rows.columns().names()::get).forEach(others::remove);
            if (!others.isEmpty()) {
                notices.accept("takes no part: column " + String.join(", ", others));
            }
        } catch (IllegalArgumentException _) {
            throw rows.headerFault("expected the header " + HEADER);
        }
    }

    private void acceptComment(long at, String text) {
        line = at;
        refuseLong(text.length());
        if (text.startsWith(ATTRIBUTION)) {
            attributions.add(text.substring(ATTRIBUTION.length()).strip());
        }
    }

    private void refuseLong(int length) {
        if (length > MAX_LINE_LENGTH) {
            throw refuse("longer than " + MAX_LINE_LENGTH + " characters");
        }
    }

    private void accept(TableRows rows, String[] cells) {
        // No row begins with #: its first cell is a time.
        if (cells[0].startsWith("#")) {
            String comment = String.join(",", cells);
            acceptComment(line, comment);
            if (!comment.startsWith(ATTRIBUTION)) {
                notices.accept(new LeftOut(line, "it begins with #").toString());
            }
            return;
        }
        refuseLong(cells.length + String.join("", cells).length());
        if (offers.size() + hours.size() == MAX_ROWS) {
            throw refuse("more than " + MAX_ROWS + " rows");
        }
        if (cells.length != rows.columns().size()) {
            throw refuse("expected the " + rows.columns().size() + " columns "
                    + String.join(",", rows.columns().names()) + ", found " + cells.length);
        }
        String[] columns = new String[places.length];
        for (int at = 0; at < places.length; at++) {
            columns[at] = cells[places[at]];
        }
        columns[3] = rows.decimals().cell(columns[3]);
        try {
            unusedKeys.check(columns[1], cells);
        } catch (IllegalArgumentException e) {
            throw refuse(e.getMessage());
        }
        acceptRow(columns);
    }

    private void acceptRow(String[] columns) {
        long priceMicros = DecimalMicros.parse(columns[3])
                .orElseThrow(() -> refuse("price \"" + columns[3] + "\" is not " + DecimalMicros.ALLOWED));
        require(SOURCE, columns[2], "source", "lower-case letters, digits and ._- (1 to 40 characters)");
        switch (columns[4]) {
            case GPU_UNIT -> acceptOffer(columns, priceMicros);
            case POWER_UNIT -> acceptHour(columns, priceMicros);
            default -> throw refuse("unit \"" + columns[4] + "\" is not " + GPU_UNIT + " or " + POWER_UNIT);
        }
    }

    private void acceptOffer(String[] columns, long priceMicros) {
        require(MODEL, columns[1], "product", "a GPU model in capitals such as H100 or H100.EU");
        String region = columns[1].substring(columns[1].indexOf('.') + 1);
        if (!region.equals(columns[1]) && !Regions.of(region).equals(region)) {
            throw refuse("product \"" + columns[1] + "\" has a region other than US, EU, ASIA and CN");
        }
        if (priceMicros <= 0 || priceMicros > MAX_GPU_PRICE_MICROS) {
            throw refuse("price " + columns[3] + " is not above 0 and at most 10000 " + GPU_UNIT);
        }
        offers.add(new GpuOffer(date(columns[0]), columns[1], columns[2], priceMicros));
        offerLines.add(line);
    }

    private void acceptHour(String[] columns, long priceMicros) {
        require(ZONE, columns[1], "product", "a bidding zone in capitals such as DE-LU");
        if (Math.abs(priceMicros) > MAX_POWER_PRICE_MICROS) {
            throw refuse("price " + columns[3] + " is not within -100000 and 100000 " + POWER_UNIT);
        }
        Instant start = hour(columns[0]);
        if (!hoursSeen.add(start + columns[1])) {
            throw refuse("second price for " + columns[1] + " at " + columns[0]);
        }
        hours.add(new PowerHour(start, columns[1], priceMicros));
        if (!columns[1].equals(PowerIndex.ZONE)) {
            otherZones.computeIfAbsent(columns[1], _ -> new long[] {line, 0})[1]++;
        }
    }

    private LocalDate date(String text) {
        try {
            return TimeForm.day(text);
        } catch (IllegalArgumentException e) {
            boolean isAmbiguous = text.indexOf('/') > 0;
            throw refuse(
                    isAmbiguous
                            ? "start " + e.getMessage()
                            : "start \"" + text + "\" is not a date such as 2026-07-31");
        }
    }

    private Instant hour(String text) {
        try {
            Instant start = OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
            if (start.getNano() == 0 && start.getEpochSecond() % QUARTER_SECONDS == 0) {
                return start;
            }
        } catch (DateTimeParseException _) {
            // falls through to the same refusal
        }
        throw refuse(
                "start \"" + text + "\" is not the start of an hour in UTC such as 2024-07-31T22:00Z, or of a quarter");
    }

    private void require(Pattern form, String text, String column, String allowed) {
        if (!form.matcher(text).matches()) {
            throw refuse(column + " \"" + text + "\" is not " + allowed);
        }
    }

    private PriceTable finish() {
        if (offers.isEmpty() && hours.isEmpty()) {
            throw refuse("the file has no prices; expected the header " + HEADER + " and rows after it");
        }
        otherZones.forEach((zone, count) -> notices.accept("takes no part: zone " + zone + ", " + count[1]
                + " prices from line " + count[0] + " on; the power benchmark is that of " + PowerIndex.ZONE));
        return new PriceTable(offers, hours, attributions, offerLines);
    }

    private PriceFileException refuse(String reason) {
        return new PriceFileException(file, line, reason);
    }
}
