package org.calx.index.power;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.calx.index.DecimalMicros;
import org.calx.index.input.UserTable;
import org.calx.index.internal.power.PowerMarket;
import org.calx.index.internal.power.PowerSource;
import org.calx.index.internal.power.PowerUnit;
import org.calx.table.Columns;
import org.calx.table.Decimals;
import org.calx.table.internal.CurrencyText;

/** The market, unit and currency of a file's prices. A row's cell counts before the column's name, that before the title, and that before the declaration. */
final class PriceMeaning {
    private static final Pattern UNIT_COLUMN =
            Pattern.compile("(price)?units?|uom|unitofmeasure|einheit|unité|unidad|(价格|电价|计量)?单位");
    private static final Pattern MARKET_COLUMN =
            Pattern.compile(".*(market|markt|auction|市场).*|(price)?type|product|.*类型");

    private final PowerSource source;
    private final List<String> names;
    private final List<String> written;
    private final List<String> unitLine;
    private final String title;
    private final int marketColumn;
    /** A column whose cells name a market among other words, as {@code REAL_TIME_SCED} does. They may name the zone too. */
    private final int marketTextColumn;

    private final int unitColumn;
    private final Map<List<Object>, PowerUnit> units = new HashMap<>();
    private final Map<String, String> currencies = new HashMap<>();
    private final Set<String> skippedMarkets = new TreeSet<>();
    private String lastUnitCell = "";

    /**
     * @param top the first row, which may be a second line of the header with units
     * @param first the first row with a time
     */
    PriceMeaning(UserTable table, String[] top, String[] first, PowerSource source) {
        this.source = source;
        names = table.header();
        written = table.writtenHeader();
        title = String.join(" ", table.titles());
        unitLine = Arrays.equals(top, first) ? table.units() : List.of(top);
        marketColumn = source.market().isEmpty() ? -1 : place(at -> PowerMarket.isName(first[at]));
        marketTextColumn = source.market().isEmpty() || marketColumn >= 0
                ? -1
                : place(at -> MARKET_COLUMN.matcher(Columns.key(names.get(at))).matches()
                        && PowerMarket.statedIn(first[at]).isPresent());
        int named = place(at -> UNIT_COLUMN.matcher(Columns.key(names.get(at))).matches());
        unitColumn = named >= 0
                ? named
                : place(at ->
                        first[at].contains("/") && PowerUnit.statedIn(first[at]).isPresent());
    }

    private int place(IntPredicate fits) {
        return IntStream.range(0, names.size()).filter(fits).findFirst().orElse(-1);
    }

    /** The column that was mapped to {@code price}; -1 if there is none. */
    int mappedPrice() {
        return place(at -> "price".equalsIgnoreCase(names.get(at))
                && (!names.get(at).equals(written.get(at))
                        || names.get(at).equals(source.columns().get("price"))));
    }

    /** Whether a column holds the rows' market or unit, and so neither a zone nor prices. */
    boolean uses(int column) {
        return column == marketColumn || column == unitColumn;
    }

    /**
     * The columns of the declared market, per MWh where the file has both units.
     *
     * @throws IllegalArgumentException if all are of other markets
     */
    List<Integer> select(List<Integer> prices) {
        List<Integer> chosen = prices.stream()
                .filter(at -> source.market().isEmpty()
                        ? !Columns.key(names.get(at)).contains("intraday")
                        : market(at).isEmpty() || market(at).equals(source.market()))
                .toList();
        if (chosen.isEmpty() && !prices.isEmpty() && source.market().isPresent()) {
            throw new IllegalArgumentException(
                    wrongMarket(market(prices.getFirst()).orElseThrow().label()));
        }
        if (source.market().isPresent()) {
            chosen = preferring(
                    chosen,
                    at -> market(at).isPresent()
                            || ZoneNames.ofColumn(names.get(at)).isPresent());
        }
        return preferring(
                chosen,
                at -> PowerUnit.statedIn(written.get(at)).orElse(PowerUnit.MWH).digits() == 0);
    }

    private static List<Integer> preferring(List<Integer> columns, Predicate<Integer> isBetter) {
        return columns.stream().anyMatch(isBetter)
                ? columns.stream().filter(isBetter).toList()
                : columns;
    }

    private Optional<PowerMarket> market(int column) {
        return PowerMarket.statedIn(written.get(column)).or(() -> PowerMarket.statedIn(marketColumn < 0 ? title : ""));
    }

    /**
     * Whether a row is of the declared market.
     *
     * @throws IllegalArgumentException if its cell for the market is empty
     */
    boolean counts(String[] cells) {
        if (marketTextColumn >= 0 && isOfOtherMarket(cells[marketTextColumn])) {
            skippedMarkets.add(cells[marketTextColumn]);
            return false;
        }
        if (marketColumn < 0 || PowerMarket.statedIn(cells[marketColumn]).equals(source.market())) {
            return true;
        }
        if (cells[marketColumn].isEmpty()) {
            throw new IllegalArgumentException(names.get(marketColumn) + " is empty; it must name the market");
        }
        skippedMarkets.add(cells[marketColumn]);
        return false;
    }

    private boolean isOfOtherMarket(String cell) {
        Optional<PowerMarket> stated = PowerMarket.statedIn(cell);
        return stated.isPresent() && !stated.equals(source.market());
    }

    /** Why a file has given no prices. */
    String whyEmpty() {
        return skippedMarkets.isEmpty()
                ? "has no prices; it needs a header line and rows with prices after it"
                : wrongMarket(skippedMarkets.iterator().next());
    }

    private String wrongMarket(String found) {
        return "has " + found + " prices, and " + source.market().orElseThrow().label()
                + " prices are needed; --market selects the market";
    }

    /** A doubt if only the file's name says what market a column is of, and that is another. */
    Optional<String> doubtOfName(Path file, int column) {
        return PowerMarket.statedIn(file.getFileName().toString())
                .filter(named -> named != source.market().orElse(named)
                        && marketColumn < 0
                        && market(column).isEmpty())
                .map(named -> "by its name it " + wrongMarket(named.label()));
    }

    /**
     * A price in micros per MWh.
     *
     * @throws IllegalArgumentException if it is no number, or its unit is unknown or stated in two ways
     */
    long micros(String[] cells, int column) {
        String cell = cells[column];
        int digits = unit(cells, column).digits();
        boolean isScaled = digits != 0 && DecimalMicros.parse(cell).isPresent();
        return DecimalMicros.parse(
                        isScaled ? new BigDecimal(cell).movePointRight(digits).toPlainString() : cell)
                .orElseThrow(() -> new IllegalArgumentException("price " + Decimals.refusalOfCell(cell)));
    }

    /** The currency in a price's unit, as written; empty if it has none. */
    String currency(String[] cells, int column) {
        return currencies.computeIfAbsent(
                unit(cells, column).text(), text -> CurrencyText.statedIn(text).orElse(""));
    }

    private PowerUnit unit(String[] cells, int column) {
        // A merged cell of a sheet has its text in the first row only.
        lastUnitCell = unitColumn < 0 || cells[unitColumn].isEmpty() ? lastUnitCell : cells[unitColumn];
        return units.computeIfAbsent(List.of(column, lastUnitCell), _ -> unit(lastUnitCell, column));
    }

    private PowerUnit unit(String cell, int column) {
        Optional<PowerUnit> ofRow = PowerUnit.statedIn(cell);
        Optional<PowerUnit> ofColumn =
                PowerUnit.statedIn(written.get(column)).or(() -> PowerUnit.statedIn(unitLine.get(column)));
        if (ofRow.isPresent()
                && ofColumn.isPresent()
                && ofRow.get().digits() != ofColumn.get().digits()) {
            throw new IllegalArgumentException("the unit " + cell + " contradicts column " + written.get(column));
        }
        PowerUnit unit =
                ofRow.or(() -> ofColumn).or(() -> PowerUnit.statedIn(title)).orElse(source.unit());
        if (!CurrencyText.codes(cell).isEmpty()) {
            return new PowerUnit(unit.digits(), "(" + cell + ")");
        }
        if (!cell.isEmpty() && ofRow.isEmpty() && ofColumn.isEmpty()) {
            throw new IllegalArgumentException("the unit '" + cell + "' is not a price per MWh or kWh");
        }
        return unit;
    }
}
