package org.calx.supervision.surveillance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.calx.api.event.ExchangeEvent.InstrumentListed;
import org.calx.api.event.ExchangeEvent.OrderAccepted;
import org.calx.api.event.ExchangeEvent.OrderAmended;
import org.calx.api.event.ExchangeEvent.OrderCancelled;
import org.calx.api.event.ExchangeEvent.OrderQualified;
import org.calx.api.event.ExchangeEvent.OrderRested;
import org.calx.api.event.ExchangeEvent.ProductDefined;
import org.calx.api.event.ExchangeEvent.Trade;
import org.calx.app.CsvTable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.OrderType;
import org.calx.model.ProductClass;
import org.calx.model.ProductSpec;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.supervision.market.Order;
import org.calx.table.Row;
import org.calx.table.TableFault;
import org.calx.table.TableRows;
import org.calx.table.TextFile;
import org.calx.table.TimeForm;

/** Runs the rules on files from other markets: order episodes for spoofing, and 15-second bars for pumps. */
public final class RecordedCases {
    private static final long STEP_NS = 30_000_000;
    private static final int TOLERANCE_SECONDS = 120;
    private static final int OTHER_ACCOUNT = Integer.MAX_VALUE;
    private static final int MAX_DECIMALS = 6;

    /** The result for one episode. @param assumed what the file lacks and was added */
    public record Episode(String name, boolean detected, List<String> alerts, List<String> assumed) {}

    /** The alarms in one series of bars. @param detected null without its announcement */
    public record Series(String name, List<Long> alarmsEpochS, Boolean detected) {}

    /** The result for all series. @param otherAlarms those more than two minutes from an announcement */
    public record Pumps(int announced, int detected, int otherAlarms, List<Series> series) {}

    private RecordedCases() {}

    /** Columns {@code order, action, side, price, quantity}, and optionally {@code case, account, time, shown}. Labels are not read. */
    public static List<Episode> spoofing(CsvTable table) {
        table.requireColumns(Stream.concat(
                        Stream.of("order", "action", "side", "price", "quantity"),
                        Stream.of("case", "account", "time", "shown").filter(optional -> table.place(optional) >= 0))
                .toList());
        return IntStream.range(0, table.size())
                .boxed()
                .collect(
                        Collectors.groupingBy(row -> cell(table, row, "case"), LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(each -> episode(table, each.getKey(), each.getValue()))
                .toList();
    }

    private static Episode episode(CsvTable table, String name, List<Integer> rows) {
        int decimals = Math.clamp(
                rows.stream()
                        .filter(row -> !cell(table, row, "price").isEmpty())
                        .mapToInt(row -> table.decimal(row, "price").scale())
                        .max()
                        .orElse(0),
                0,
                MAX_DECIMALS);
        Map<Threshold, Double> thresholds = Threshold.defaults();
        // An excerpt is judged by itself: it need not show the pattern again.
        thresholds.put(Threshold.SPOOF_CYCLES, 1.0);
        List<String> alerts = new ArrayList<>();
        Surveillance surveillance = new Surveillance(
                thresholds,
                List.of(
                        new ProductDefined(new ProductSpec(
                                1,
                                "CASE",
                                ProductClass.COMPUTE,
                                1,
                                Currency.USD,
                                Math.powExact(10L, MAX_DECIMALS - decimals),
                                "unit")),
                        new InstrumentListed(new InstrumentSpec(1, "CASE", 1, 0, 0, 0, 1, 1))),
                alert -> {
                    if (Set.of("spoofing", "layering", "flashing").contains(alert.rule())) {
                        alerts.add(alert.rule() + ": " + alert.summary());
                    }
                });
        Map<String, Integer> ids = new HashMap<>();
        boolean timed = rows.stream().noneMatch(row -> cell(table, row, "time").isEmpty());
        long timeNs = 0;
        for (int row : rows) {
            timeNs = timed ? timeNs(table, row) : timeNs + STEP_NS;
            long orderId = ids.computeIfAbsent("order " + cell(table, row, "order"), key -> ids.size() + 1);
            int account = ids.computeIfAbsent("account " + cell(table, row, "account"), key -> ids.size() + 1);
            for (Record event : events(
                    table,
                    row,
                    decimals,
                    orderId,
                    account,
                    surveillance.market().order(orderId))) {
                surveillance.apply(timeNs, event);
            }
        }
        return new Episode(
                name,
                !alerts.isEmpty(),
                alerts,
                timed
                        ? List.of("no other orders in the book")
                        : List.of("30 ms between steps", "no other orders in the book"));
    }

    private static List<Record> events(CsvTable table, int row, int decimals, long id, int account, Order order) {
        String action = cell(table, row, "action").toLowerCase(Locale.ROOT);
        String sideText = cell(table, row, "side").toLowerCase(Locale.ROOT);
        if (order == null && !sideText.matches("buy|sell")) {
            throw table.refuseRow(row, "the side must be buy or sell");
        }
        Side side = order != null ? order.side : "buy".equals(sideText) ? Side.BUY : Side.SELL;
        long ticks = order != null && cell(table, row, "price").isEmpty()
                ? order.priceTicks
                : table.decimal(row, "price").movePointRight(decimals).longValue();
        long lots = order != null && cell(table, row, "quantity").isEmpty()
                ? order.remainingLots
                : (long) Math.ceil(table.positive(row, "quantity"));
        Record accepted = new OrderAccepted(
                id, account, 1, side, OrderType.LIMIT, TimeInForce.DAY, false, ticks, lots, 0, 0, 0, 0);
        Record rested = new OrderRested(id, account, 1, side, ticks, lots);
        return switch (action) {
            case "new" ->
                List.of(
                        accepted,
                        new OrderQualified(
                                account,
                                id,
                                null,
                                cell(table, row, "shown").isEmpty() ? 0 : (long) table.positive(row, "shown"),
                                false,
                                0,
                                0),
                        rested);
            case "amend", "modify" -> List.of(new OrderAmended(id, account, 1, side, ticks, lots, lots, false), rested);
            case "cancel" -> List.of(new OrderCancelled(id, account, 1, side, ticks, lots, CancelReason.REQUESTED));
            case "fill" ->
                List.of(
                        accepted,
                        new Trade(
                                row,
                                1,
                                ticks,
                                lots,
                                side.opposite(),
                                0,
                                OTHER_ACCOUNT,
                                0,
                                0,
                                id,
                                order == null ? account : order.accountId,
                                order == null ? 0 : Math.max(0, order.remainingLots - lots),
                                0));
            default -> throw table.refuseRow(row, "the action must be new, amend, fill or cancel, not " + action);
        };
    }

    private static long timeNs(CsvTable table, int row) {
        String text = cell(table, row, "time");
        if (table.isNumber(row, table.place("time"))) {
            return table.decimal(row, "time").movePointRight(9).longValue();
        }
        try {
            return text.matches("\\d\\d:.*")
                    ? LocalTime.parse(text).toNanoOfDay()
                    : ChronoUnit.NANOS.between(Instant.EPOCH, TimeForm.instant(text));
        } catch (RuntimeException e) {
            throw table.refuseRow(row, "the time must be seconds, a time of day or a date and time, not " + text);
        }
    }

    /**
     * @param bars columns {@code event, start_epoch_s, open, high, close, rush_buys}, plain or gzipped
     * @param announcements columns {@code event, announced_epoch_s}; null for none
     */
    public static Pumps pumps(Path bars, CsvTable announcements) throws IOException {
        Map<String, Long> announced = new HashMap<>();
        if (announcements != null) {
            announcements.requireColumns(List.of("event", "announced_epoch_s"));
            IntStream.range(0, announcements.size())
                    .forEach(row -> announced.put(
                            announcements.text(row, "event"), (long) announcements.number(row, "announced_epoch_s")));
        }
        List<Series> all = new ArrayList<>();
        int others = 0;
        for (Map.Entry<String, NavigableMap<Long, double[]>> series :
                readBars(bars).entrySet()) {
            PumpSignal signal = new PumpSignal();
            List<Long> alarms = new ArrayList<>();
            double before = series.getValue().firstEntry().getValue()[0];
            for (Map.Entry<Long, double[]> bar : series.getValue().entrySet()) {
                if (signal.onBar(bar.getKey(), (long) bar.getValue()[3], bar.getValue()[1] / before - 1)) {
                    alarms.add(bar.getKey());
                }
                before = bar.getValue()[2];
            }
            Long at = announced.get(series.getKey());
            long near = alarms.stream()
                    .filter(alarm -> at != null && Math.abs(alarm - at) <= TOLERANCE_SECONDS)
                    .count();
            others += alarms.size() - (int) near;
            all.add(new Series(series.getKey(), alarms, at == null ? null : near > 0));
        }
        return new Pumps(
                (int) all.stream().filter(each -> each.detected != null).count(),
                (int) all.stream()
                        .filter(each -> Boolean.TRUE.equals(each.detected))
                        .count(),
                others,
                all);
    }

    private static Map<String, NavigableMap<Long, double[]>> readBars(Path file) throws IOException {
        Map<String, NavigableMap<Long, double[]>> series = new LinkedHashMap<>();
        try (InputStream in = Files.newInputStream(file);
                TableRows rows = TableRows.of(
                        file.toString(),
                        TextFile.open(
                                file.toString(), file.toString().endsWith(".gz") ? new GZIPInputStream(in) : in))) {
            List<String> names = List.of("start_epoch_s", "open", "high", "close", "rush_buys");
            int[] at = names.stream().mapToInt(rows.columns()::place).toArray();
            int event = rows.columns().place("event");
            if (IntStream.of(at).anyMatch(place -> place < 0)) {
                throw rows.headerFault("expected the columns " + String.join(", ", names));
            }
            for (Row row = rows.next(); row != null; row = rows.next()) {
                series.computeIfAbsent(event < 0 ? "" : row.text(event), name -> new TreeMap<>())
                        .put(
                                (long) row.number(at[0]),
                                IntStream.of(at)
                                        .skip(1)
                                        .mapToDouble(row::number)
                                        .toArray());
            }
        } catch (TableFault e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        }
        return series;
    }

    private static String cell(CsvTable table, int row, String column) {
        return table.place(column) < 0 ? "" : table.cells(row)[table.place(column)].strip();
    }
}
