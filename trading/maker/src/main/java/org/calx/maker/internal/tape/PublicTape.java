package org.calx.maker.internal.tape;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.maker.flow.Example;
import org.calx.maker.flow.Factor;
import org.calx.maker.flow.FlowOrder;
import org.calx.maker.flow.ProductFlow;
import org.calx.maker.flow.SurfaceShift;
import org.calx.maker.internal.tape.TapeRow.Terms;
import org.calx.pricing.implied.ImpliedVolatility;
import org.calx.pricing.vanilla.Black76;

/** Labels an exchange's public option trades. An option's mark is the middle of its quotes, or without quotes its last trade. */
public final class PublicTape {
    private static final double POINTS = 100;
    private static final double DAY_NS = 86_400e9;
    private static final double DAYS_A_YEAR = 365;

    /** Nearer to a delta of 0 or 1, a price says little about volatility. */
    private static final double MIN_DELTA = 0.05;

    /** A higher implied volatility in a file is in points, not a fraction. */
    private static final double MAX_FRACTION = 5;

    private final TreeMap<Long, Double> forwards = new TreeMap<>();
    private final Map<Terms, TreeMap<Long, Double>> marksPoints = new HashMap<>();
    private final Map<String, ProductFlow> flows = new HashMap<>();

    /** An option's price at one time, as a volatility. */
    private record Price(TapeRow row, long timeNs, Terms terms, double forward, double years, double points) {}

    private PublicTape() {}

    /** Returns the trades with a mark before them and a new one within the horizon. Quotes, underlying and date may be null. */
    public static List<Example> read(Path trades, Path quotes, Path underlying, LocalDate date, long horizonNs) {
        PublicTape tape = new PublicTape();
        TapeRow.all(underlying, date).forEach(row -> tape.forwards.put(row.timeNs(), row.mid()));
        List<Price> traded = tape.prices(TapeRow.all(trades, date), false);
        for (Price mark : quotes == null ? traded : tape.prices(TapeRow.all(quotes, date), true)) {
            tape.marksPoints.computeIfAbsent(mark.terms, _ -> new TreeMap<>()).put(mark.timeNs, mark.points);
        }
        return traded.stream().flatMap(trade -> tape.label(trade, horizonNs)).toList();
    }

    private List<Price> prices(List<TapeRow> rows, boolean areQuotes) {
        List<Price> prices = rows.stream()
                .filter(row -> row.terms() != null)
                .map(row -> price(row, areQuotes))
                .filter(price -> price.years > 1 / DAYS_A_YEAR && price.points > 0 && price.forward > 0)
                .sorted(Comparator.comparingLong(Price::timeNs))
                .toList();
        if (prices.isEmpty()) {
            throw rows.getFirst()
                    .table()
                    .headerFault("needs options with " + (areQuotes ? "bid and ask" : "price or iv")
                            + ", and underlying_price or --underlying");
        }
        return prices;
    }

    private Price price(TapeRow row, boolean isQuote) {
        long timeNs = row.timeNs();
        Terms terms = row.terms();
        Map.Entry<Long, Double> known = forwards.floorEntry(timeNs);
        double forward = known == null ? row.number("underlying_price", "index_price") : known.getValue();
        // Files give no hour of expiry, so noon stands for it.
        double years = (terms.expiry().toEpochDay() + 0.5 - timeNs / DAY_NS) / DAYS_A_YEAR;
        // Deribit prices these options in coins.
        double unit = terms.product().matches("BTC|ETH") ? forward : 1;
        double price = unit * (isQuote ? row.mid() : row.number("price", "close"));
        double points = price > 0 && forward > 0 && years > 0 && terms.strike() > 0
                ? POINTS
                        * ImpliedVolatility.black76(terms.type(), forward, terms.strike(), years, price, 0)
                                .volatility()
                : row.number("iv") * (row.number("iv") > MAX_FRACTION ? 1 : POINTS);
        return new Price(row, timeNs, terms, forward, years, points);
    }

    private Stream<Example> label(Price trade, long horizonNs) {
        Terms terms = trade.terms;
        TreeMap<Long, Double> marks = marksPoints.getOrDefault(terms, new TreeMap<>());
        if (marks.lowerKey(trade.timeNs) == null) {
            return Stream.empty();
        }
        double markPoints = marks.lowerEntry(trade.timeNs).getValue();
        double volatility = markPoints / POINTS;
        double delta = Black76.value(terms.type(), trade.forward, terms.strike(), trade.years, volatility, 0)
                .delta();
        double amount = trade.row.number("amount", "size", "volume");
        double lots = amount > 0 ? amount : 1;
        String side = trade.row.text("direction", "side").toLowerCase(Locale.ROOT);
        FlowOrder order = new FlowOrder();
        order.timeNs = trade.timeNs;
        order.productId = terms.product().hashCode();
        order.observedPoints = trade.points - markPoints;
        order.sign = side.startsWith("b") || !side.startsWith("s") && order.observedPoints > 0 ? 1 : -1;
        order.moneyness = SurfaceShift.moneyness(terms.strike() / trade.forward, volatility * Math.sqrt(trade.years));
        order.tenor = SurfaceShift.tenor(trade.years);
        order.set(Factor.SIZE, StrictMath.log(lots));
        order.set(Factor.EDGE, order.sign * order.observedPoints);
        order.set(Factor.DELTA, Math.abs(delta));
        order.set(Factor.YEARS, trade.years);
        flows.computeIfAbsent(terms.product(), _ -> new ProductFlow())
                .addOptionOrder(order, terms.toString().hashCode(), lots, delta);
        Map.Entry<Long, Double> later = marks.floorEntry(trade.timeNs + horizonNs);
        boolean counts = later.getKey() > trade.timeNs && Math.min(Math.abs(delta), 1 - Math.abs(delta)) > MIN_DELTA;
        return counts ? Stream.of(new Example(order, later.getValue() - markPoints)) : Stream.empty();
    }
}
