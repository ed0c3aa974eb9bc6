package org.calx.supervision.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Market;

/** Large traders and commitments of traders, after the CFTC's reports. Both count futures by control group and product. */
public final class PositionReports {
    private PositionReports() {}

    /** A position of a reportable group. */
    public record Holding(int groupId, String product, String instrument, long lots, boolean commercial) {}

    /** A product's open interest by kind of trader. Long, spreading and non-reportable long sum to it, and likewise short. */
    public record Commitments(
            String product,
            long openInterest,
            long commercialLong,
            long commercialShort,
            long otherLong,
            long otherShort,
            long otherSpreading,
            long nonreportableLong,
            long nonreportableShort,
            int traders) {}

    /** A group that reaches the level in one future reports all its futures of that product. */
    public static List<Holding> largeTraders(Market market, long levelLots) {
        Map<List<Object>, List<Holding>> byTrader = new LinkedHashMap<>();
        for (Book book : market.books()) {
            Map<Integer, Holding> groups = new TreeMap<>();
            book.positions().forEach((account, lots) -> {
                int group = market.group(account);
                groups.merge(
                        group,
                        new Holding(
                                group,
                                book.product.code(),
                                book.spec.symbol(),
                                book.groupPosition(group),
                                market.isHedger(account, book)),
                        (one, other) -> one.commercial ? one : other);
            });
            groups.values().stream()
                    .filter(holding -> book.isOutright() && holding.lots != 0)
                    .forEach(holding -> byTrader.computeIfAbsent(
                                    List.of(holding.groupId, holding.product), key -> new ArrayList<>())
                            .add(holding));
        }
        return byTrader.values().stream()
                .filter(own -> own.stream().anyMatch(holding -> Math.abs(holding.lots) >= levelLots))
                .flatMap(List::stream)
                .toList();
    }

    /** Leaves out products with fewer reportable traders than {@code minTraders}, whose positions could be guessed. */
    public static List<Commitments> commitments(Market market, long levelLots, int minTraders) {
        List<Commitments> rows = new ArrayList<>();
        largeTraders(market, levelLots).stream()
                .collect(Collectors.groupingBy(Holding::product, TreeMap::new, Collectors.groupingBy(Holding::groupId)))
                .forEach((product, traders) -> rows.add(commitments(market, product, traders.values())));
        rows.removeIf(row -> row.traders < minTraders);
        return rows;
    }

    private static Commitments commitments(Market market, String product, Collection<List<Holding>> traders) {
        long interest = market.books().stream()
                .filter(book -> book.isOutright() && book.product.code().equals(product))
                .mapToLong(book -> book.openInterestLots)
                .sum();
        long[] commercial = new long[2];
        long[] other = new long[2];
        long spreading = 0;
        for (List<Holding> own : traders) {
            long bought =
                    own.stream().mapToLong(holding -> Math.max(0, holding.lots)).sum();
            long sold = own.stream()
                    .mapToLong(holding -> Math.max(0, -holding.lots))
                    .sum();
            boolean hedges = own.stream().anyMatch(Holding::commercial);
            long spread = hedges ? 0 : Math.min(bought, sold);
            (hedges ? commercial : other)[0] += bought - spread;
            (hedges ? commercial : other)[1] += sold - spread;
            spreading += spread;
        }
        return new Commitments(
                product,
                interest,
                commercial[0],
                commercial[1],
                other[0],
                other[1],
                spreading,
                interest - commercial[0] - other[0] - spreading,
                interest - commercial[1] - other[1] - spreading,
                traders.size());
    }
}
