package org.calx.protocols.venue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.broker.venue.VenueFill;

/**
 * The fills of each order, for venues that report only an order's total when asked. A fill is named by the range of the order's quantity that it
 * covers, so one that is reported live and again inside a total counts once. It is on disk before the broker hears of it. Not thread-safe.
 */
final class FillLog implements AutoCloseable {
    private static final int CLOSED_KEPT = 50_000;

    private record Range(long fromLots, long toLots, long priceMicros, long feeMicros) {}

    private static final class Entry {
        private final NavigableMap<Long, Range> ranges = new TreeMap<>();
        private String venueId = "";
        private long closedLots = -1;
    }

    private final Map<Long, Entry> orders = new TreeMap<>();
    private final Deque<Long> closed = new ArrayDeque<>();
    private final StringBuilder unwritten = new StringBuilder();
    private final FileChannel file;

    /** Reads the log, and rewrites it without old closed orders and without a last line that a crash cut. */
    FillLog(Path folder) {
        Path path = folder.resolve("fills.log");
        try {
            Files.createDirectories(folder);
            String text = Files.exists(path) ? Files.readString(path) : "";
            List<String[]> lines = text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", 3))
                    .toList();
            lines.forEach(this::apply);
            lines.stream()
                    .filter(line -> orders.containsKey(Long.parseLong(line[1])))
                    .forEach(line -> unwritten.append(String.join(" ", line)).append('\n'));
            Path next = folder.resolve("fills.new");
            file = FileChannel.open(
                    next, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
            sync();
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel directory = FileChannel.open(folder)) {
                directory.force(true);
            }
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new UserError(ExitCode.FAILED, path + " cannot be used: " + e, e);
        }
    }

    private void apply(String[] line) {
        long id = Long.parseLong(line[1]);
        Entry entry = orders.computeIfAbsent(id, _ -> new Entry());
        switch (line[0]) {
            case "fill" -> {
                long[] numbers =
                        Stream.of(line[2].split(" ")).mapToLong(Long::parseLong).toArray();
                entry.ranges.put(numbers[0], new Range(numbers[0], numbers[1], numbers[2], numbers[3]));
            }
            case "named" -> entry.venueId = line[2];
            case "closed" -> {
                entry.closedLots = Long.parseLong(line[2]);
                closed.add(id);
                if (closed.size() > CLOSED_KEPT) {
                    orders.remove(closed.remove());
                }
            }
            default -> throw new IllegalArgumentException("a line begins with " + line[0]);
        }
    }

    private void add(String kind, long id, String value) {
        apply(new String[] {kind, Long.toString(id), value});
        unwritten.append(kind).append(' ').append(id).append(' ').append(value).append('\n');
    }

    private Entry entry(long id) {
        return orders.getOrDefault(id, new Entry());
    }

    /** Records a fill that brought the order's total to {@code totalLots}. @return the parts of it that are new */
    List<VenueFill> fill(long id, long totalLots, long lots, long priceMicros, long feeMicros) {
        List<VenueFill> added = new ArrayList<>();
        long from = totalLots - lots;
        List<Range> known = new ArrayList<>(entry(id).ranges.headMap(totalLots).values());
        known.add(new Range(totalLots, totalLots, 0, 0));
        for (Range next : known) {
            if (next.fromLots() > from) {
                long fee = next.fromLots() - from == lots ? feeMicros : VenueFill.FEE_UNKNOWN;
                add("fill", id, from + " " + next.fromLots() + " " + priceMicros + " " + fee);
                added.add(fillOf(id, entry(id).ranges.get(from)));
            }
            from = Math.max(from, next.toLots());
        }
        return added;
    }

    /** Records an order's total. What is missing from it gets the price that makes up the average. @return the new fills */
    List<VenueFill> total(long id, long totalLots, Supplier<BigDecimal> averagePrice) {
        long missing = totalLots - lots(id);
        if (missing <= 0) {
            return List.of();
        }
        BigDecimal cost = averagePrice.get().multiply(BigDecimal.valueOf(totalLots));
        for (VenueFill fill : fills(id)) {
            cost = cost.subtract(Micros.decimal(fill.priceMicros()).multiply(BigDecimal.valueOf(fill.lots())));
        }
        return fill(
                id,
                totalLots,
                totalLots,
                Micros.of(cost.divide(BigDecimal.valueOf(missing), MathContext.DECIMAL128)),
                VenueFill.FEE_UNKNOWN);
    }

    private static VenueFill fillOf(long id, Range range) {
        return new VenueFill(
                id,
                range.fromLots() + "-" + range.toLots(),
                range.toLots() - range.fromLots(),
                range.priceMicros(),
                range.feeMicros());
    }

    List<VenueFill> fills(long id) {
        return entry(id).ranges.values().stream()
                .map(range -> fillOf(id, range))
                .toList();
    }

    long lots(long id) {
        return fills(id).stream().mapToLong(VenueFill::lots).sum();
    }

    void setVenueId(long id, String venueId) {
        add("named", id, venueId.replaceAll("\\R", ""));
    }

    /** The venue's id of the order, or empty. */
    String venueId(long id) {
        return entry(id).venueId;
    }

    void setClosed(long id, long totalLots) {
        if (entry(id).closedLots < 0) {
            add("closed", id, Long.toString(totalLots));
        }
    }

    /** Whether the order has ended and all its fills are here. */
    boolean isComplete(long id) {
        return entry(id).closedLots == lots(id);
    }

    /** Makes everything durable. A lost closing line only costs a question, so it waits for the next fill. */
    void sync() {
        try {
            boolean isUrgent = unwritten.indexOf("fill ") >= 0 || unwritten.indexOf("named ") >= 0;
            for (ByteBuffer bytes = UTF_8.encode(unwritten.toString()); bytes.hasRemaining(); ) {
                file.write(bytes);
            }
            unwritten.setLength(0);
            if (isUrgent) {
                file.force(false);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (file) {
            sync();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
