package org.calx.app.compute;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.CloudBill;
import org.calx.analytics.internal.bill.HedgePlan;
import org.calx.analytics.internal.bill.IndexTracking;
import org.calx.analytics.internal.bill.Planner;
import org.calx.analytics.internal.bill.Planner.Futures;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.grid.cli.Terminal;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.index.input.InputException;
import org.calx.index.input.UserTable;
import org.calx.model.InstrumentNames;
import org.calx.service.method.ApiJson;
import org.calx.table.Columns;
import org.calx.table.Decimals;
import org.calx.table.TableFault;
import org.calx.table.TimeForm;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.Underlying;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plans a hedge with the contracts of a new venue. */
@Command(name = "plan", description = "Read cloud bills, and list the futures that hedge their GPUs. Needs no venue.")
final class HedgePlanCommand implements Runnable {
    private static final List<String> LISTED_MODELS = List.of("A100", "B200", "H100", "H200");
    private static final List<String> CHINA_MODELS = List.of("ASCEND910B", "H20", "H800");
    private static final int LOT_HOURS = 730;
    private static final int ALL_PERCENT = 100;

    @Parameters(
            paramLabel = "BILL",
            arity = "1..*",
            description = "FOCUS, AWS, Azure or Google exports, as CSV or Parquet.")
    private List<Path> files;

    @Option(names = "--from", paramLabel = "MONTH", description = "The first month to hedge (default: the next).")
    private String from;

    @Option(
            names = "--months",
            paramLabel = "N",
            defaultValue = "6",
            description = "Months to hedge (default: ${DEFAULT-VALUE}).")
    private int months;

    @Option(
            names = "--cover",
            paramLabel = "PERCENT",
            defaultValue = "100",
            description = "The share of the use to hedge (default: ${DEFAULT-VALUE}).")
    private int coverPercent;

    @Option(
            names = "--index",
            paramLabel = "MODEL=FILE",
            description = "A model's index, with the columns date and price, to measure the ratio and the basis risk.")
    private Map<String, Path> indices = new LinkedHashMap<>();

    @Option(
            names = "--venue",
            paramLabel = "URL",
            description = "Also ask this venue how well its indices have followed its rents.")
    private String venueUrl;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Mixin
    private final BillQuestions questions = new BillQuestions();

    /** Reports a fault in a user's file as such. */
    static <T> T fromFile(Reading<T> reading) {
        try {
            return reading.call();
        } catch (InputException | TableFault | IOException e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    /** Reads a file. */
    interface Reading<T> {
        T call() throws IOException;
    }

    @Override
    public void run() {
        if (months < 1 || months > Planner.MAX_MONTHS || coverPercent < 1 || coverPercent > ALL_PERCENT) {
            throw new UserError(
                    ExitCode.USAGE, "--months must be from 1 to " + Planner.MAX_MONTHS + ", and --cover from 1 to 100");
        }
        if (from != null && !from.matches("\\d{4}-(0[1-9]|1[0-2])")) {
            throw new UserError(ExitCode.USAGE, "--from must be a month such as 2027-01, not " + from);
        }
        Map<String, Futures> products = new LinkedHashMap<>();
        LISTED_MODELS.forEach(model -> products.put(model, futures(model, Underlying.PLAIN_CURRENCY, Map.of())));
        CHINA_MODELS.forEach(model -> products.put(model, futures(model, "CNY", Map.of())));
        indices.forEach((name, file) -> {
            String model = Accelerators.builtIn().standardName(name);
            products.put(model, fromFile(() -> readIndex(model, file)));
        });
        YearMonth first = from == null ? YearMonth.now(ZoneOffset.UTC).plusMonths(1) : YearMonth.parse(from);
        Planner planner = new Planner(List.copyOf(products.values()), first, months, coverPercent);
        CloudBill bill = questions.read(files, planner, !json);
        HedgePlan plan = planner.plan(bill, questions.answers());
        List<IndexTracking> tracking = venueUrl == null ? List.of() : tracking(plan);
        HedgePlan warned = plan.withWarnings(tracking);
        new Terminal(System.out, System.err, System.in, json, false)
                .result(warned, () -> DeskText.of(warned, tracking));
    }

    private List<IndexTracking> tracking(HedgePlan plan) {
        try (HttpRpc venue = new HttpRpc(VenueUrl.of(venueUrl))) {
            Set<String> listed =
                    Set.copyOf(venue.call("public/analytics.get_indices", ApiJson.MAPPER.createObjectNode())
                            .findValuesAsString("product"));
            return plan.products().stream()
                    .filter(listed::contains)
                    .map(product -> venue.call(
                            "public/analytics.get_tracking",
                            new IndexTracking.TrackingQuery(product),
                            IndexTracking.class))
                    .toList();
        } catch (RpcException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    venueUrl + " gives no figures: " + e.getMessage() + "; check the address, or leave out --venue",
                    e);
        }
    }

    private static Futures readIndex(String model, Path file) {
        return UserTable.read(file, System.err::println, table -> {
            Columns columns = new Columns(table.header());
            int date = columns.needed("date");
            int price = columns.needed("price");
            int currencyAt = columns.place("currency");
            String currency = Underlying.PLAIN_CURRENCY;
            Map<String, Double> prices = new HashMap<>();
            for (String[] cells = table.next(); cells != null; cells = table.next()) {
                if (!TimeForm.isTime(cells[date])) {
                    throw table.fault("'" + cells[date] + "' is not " + TimeForm.ALLOWED);
                }
                if (prices.put(cells[date], price(table, cells[price])) != null) {
                    throw table.fault(cells[date] + " appears twice; the file must hold one index");
                }
                currency = currencyAt < 0 ? currency : cells[currencyAt].toUpperCase(Locale.ROOT);
                if (!Underlying.isCurrency(currency)) {
                    throw table.fault("the currency must be a code such as USD, not '" + currency + "'");
                }
            }
            if (prices.isEmpty()) {
                throw new IllegalArgumentException("has no prices");
            }
            TimeForm form = TimeForm.of(new ArrayList<>(prices.keySet()));
            return futures(
                    model,
                    currency,
                    prices.entrySet().stream()
                            .collect(Collectors.groupingBy(
                                    each -> YearMonth.from(
                                            form.read(each.getKey()).day()),
                                    Collectors.averagingDouble(Map.Entry::getValue))));
        });
    }

    private static double price(UserTable table, String cell) {
        try {
            return new Decimals('.').number(cell);
        } catch (IllegalArgumentException _) {
            throw table.fault("price " + Decimals.refusalOfCell(cell));
        }
    }

    private static Futures futures(String model, String currency, Map<YearMonth, Double> index) {
        return new Futures(model, model, currency, LOT_HOURS, index, month -> lastWeekday(month)
                .map(day -> InstrumentNames.monthFuture(model, day)));
    }

    private static Optional<LocalDate> lastWeekday(YearMonth month) {
        return Stream.iterate(month.atEndOfMonth(), day -> day.minusDays(1))
                .filter(day -> day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) <= 0)
                .findFirst();
    }
}
