package org.calx.index.internal.evidence;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.calx.index.DecimalMicros;
import org.calx.index.input.ObservationCsv;
import org.calx.index.methodology.IndexName;
import org.calx.table.Columns;
import org.calx.table.TimeForm;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.Commodity;
import org.calx.table.internal.Places;
import org.calx.table.internal.Underlying;

/**
 * A row of a file of rentals.
 *
 * @param date of the agreement; under {@code calx-4}, of the metered hours
 * @param id unique among all rentals
 * @param buyer a name that related accounts share on that date
 * @param provider named like the buyer
 * @param priceMicros per GPU-hour
 * @param gpuHoursMicros delivered GPU-hours, in millionths
 * @param approved whether compliance has checked the owners of both parties
 */
public record RentalRow(
        LocalDate date,
        String id,
        String buyer,
        String provider,
        String region,
        String model,
        String term,
        String currency,
        long priceMicros,
        long gpuHoursMicros,
        boolean approved,
        boolean generated) {
    static final List<String> COLUMNS = List.of(
            "date",
            "rental",
            "buyer",
            "provider",
            "region",
            "model",
            "term",
            "currency",
            "price",
            "gpu_hours",
            "approved",
            "generated");
    static final String ON_DEMAND = "on-demand";

    private static final List<String> TERMS = List.of(ON_DEMAND, "spot", "1m", "long", "forward");

    /** Whether a file with these columns is meant as one of rentals. */
    public static boolean isHeader(List<String> header) {
        return Columns.place(header, "rental") >= 0 && Columns.place(header, "buyer") >= 0;
    }

    /**
     * Parses cells in the order of {@link #COLUMNS}.
     *
     * @throws IllegalArgumentException naming the cell that is wrong
     */
    static RentalRow parse(String[] cells, Accelerators models) {
        String term = cell(cells, "term").toLowerCase(Locale.ROOT);
        String currency = cell(cells, "currency").toUpperCase(Locale.ROOT);
        require(TERMS.contains(term), "term must be one of " + String.join(" ", TERMS));
        require(Underlying.isCurrency(currency), "currency must be a code such as USD");
        return new RentalRow(
                TimeForm.day(cell(cells, "date")),
                cell(cells, "rental"),
                cell(cells, "buyer").toLowerCase(Locale.ROOT),
                cell(cells, "provider").toLowerCase(Locale.ROOT),
                cells[COLUMNS.indexOf("region")].strip().toUpperCase(Locale.ROOT),
                models.name(cell(cells, "model")),
                term,
                currency,
                positiveMicros(cells, "price"),
                positiveMicros(cells, "gpu_hours"),
                flag(cells, "approved"),
                flag(cells, "generated"));
    }

    private static String cell(String[] cells, String column) {
        String text = cells[COLUMNS.indexOf(column)].strip();
        require(!text.isEmpty(), column + " is empty");
        return text;
    }

    private static boolean flag(String[] cells, String column) {
        String text = cell(cells, column);
        require(text.matches("[01](\\.0+)?"), column + " must be 0 or 1");
        return text.startsWith("1");
    }

    private static long positiveMicros(String[] cells, String column) {
        long micros = DecimalMicros.parse(cell(cells, column)).orElse(0);
        require(micros > 0, column + " must be a number above 0");
        return micros;
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }

    RentalRow withParties(String newBuyer, String newProvider) {
        return new RentalRow(
                date,
                id,
                newBuyer,
                newProvider,
                region,
                model,
                term,
                currency,
                priceMicros,
                gpuHoursMicros,
                approved,
                generated);
    }

    /** The same hours as a row of its model's peak index. */
    public RentalRow inPeakHours() {
        String peak = Commodity.peakOf(Accelerators.builtIn().standardName(model));
        return new RentalRow(
                date,
                id + "/peak",
                buyer,
                provider,
                region,
                peak,
                term,
                currency,
                priceMicros,
                gpuHoursMicros,
                approved,
                generated);
    }

    double gpuHours() {
        return gpuHoursMicros / 1e6;
    }

    /** The model's index, and those of the rental's regions. */
    Stream<String> indices() {
        return indices(model, region, currency);
    }

    static Stream<String> indices(String model, String region, String currency) {
        return Stream.concat(Stream.of(""), Places.regionsOf(region).stream())
                .map(place -> IndexName.ofRegion(model, place, currency));
    }

    String line() {
        return ObservationCsv.line(List.of(
                date.toString(),
                id,
                buyer,
                provider,
                region,
                model,
                term,
                currency,
                DecimalMicros.text(priceMicros),
                DecimalMicros.text(gpuHoursMicros),
                approved ? "1" : "0",
                generated ? "1" : "0"));
    }

    RentalRow withStandardNames(Accelerators models) {
        return new RentalRow(
                date,
                id,
                buyer,
                provider,
                Places.standard(region),
                models.standardName(model),
                term,
                currency,
                priceMicros,
                gpuHoursMicros,
                approved,
                generated);
    }
}
