package org.calx.index.internal.evidence;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.index.DecimalMicros;
import org.calx.model.Currency;

/**
 * What a benchmark's fixing rests on: a row of {@link #FILE}. Prices are micros per GPU-hour.
 *
 * @param minMicros the lowest input; on a day without enough quotes, the value that stands in is an input
 * @param maxMicros the highest, likewise
 */
public record FixingEvidence(
        LocalDate date, String index, long valueMicros, long minMicros, long maxMicros, Weights weights) {
    /** Its name in a run's folder. */
    public static final String FILE = "evidence.csv";

    static final String HEADER =
            "date,index,value,min_input,max_input,trade_votes,traded,trade_weight,offer_weight,cost_gpu_hours";

    /** A chain's pull can leave it this far beside prices that all agree. */
    private static final double TOLERANCE = 0.005;

    /**
     * The shares of the inputs that rank above list prices.
     *
     * @param tradedMicros the median of the trades; 0 if they have no weight
     * @param costGpuHours moving the fixing by an amount costs that amount on so many GPU-hours a day; 0 if it rests on lists alone
     */
    public record Weights(double tradeVotes, long tradedMicros, double trades, double offers, long costGpuHours) {}

    /** Why the fixing must not be published unchecked. */
    public Optional<String> doubt() {
        return valueMicros < minMicros * (1 - TOLERANCE) || valueMicros > maxMicros * (1 + TOLERANCE)
                ? Optional.of("it is outside the range of its inputs, " + DecimalMicros.text(minMicros) + " to "
                        + DecimalMicros.text(maxMicros))
                : Optional.empty();
    }

    String line() {
        return String.format(
                Locale.ROOT,
                "%s,%s,%s,%s,%s,%.2f,%s,%.4f,%.4f,%d",
                date,
                index,
                DecimalMicros.text(valueMicros),
                DecimalMicros.text(minMicros),
                DecimalMicros.text(maxMicros),
                weights.tradeVotes,
                DecimalMicros.text(weights.tradedMicros),
                weights.trades,
                weights.offers,
                weights.costGpuHours);
    }

    /** The rows that a run has written into a folder from a date on, oldest first. */
    public static List<FixingEvidence> read(Path folder, LocalDate from) throws IOException {
        try (Stream<String> lines = Files.lines(folder.resolve(FILE))) {
            String first = from.toString();
            return lines.skip(1)
                    .filter(line -> line.compareTo(first) >= 0)
                    .map(FixingEvidence::parse)
                    .toList();
        }
    }

    private static FixingEvidence parse(String line) {
        Iterator<String> cells = List.of(line.split(",")).iterator();
        return new FixingEvidence(
                LocalDate.parse(cells.next()),
                cells.next(),
                micros(cells),
                micros(cells),
                micros(cells),
                new Weights(
                        Double.parseDouble(cells.next()),
                        micros(cells),
                        Double.parseDouble(cells.next()),
                        Double.parseDouble(cells.next()),
                        Long.parseLong(cells.next())));
    }

    private static long micros(Iterator<String> cells) {
        return new BigDecimal(cells.next())
                .multiply(BigDecimal.valueOf(Currency.MICROS))
                .longValue();
    }
}
