package org.calx.app.pricing;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.calx.app.CsvTable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.AuctionPrice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code calx auction}. */
@Command(name = "auction", description = "Compute the auction price for a file of orders.")
public final class AuctionCommand implements Callable<Integer> {
    private static final List<String> COLUMNS = List.of("side", "price", "quantity");

    /** Prices and quantities are counted in millionths. */
    private static final int SCALE = 6;

    @Option(
            names = "--orders",
            required = true,
            paramLabel = "FILE",
            description = "CSV file with side (buy or sell), price (empty for a market order) and quantity.")
    private Path file;

    @Option(
            names = "--reference",
            paramLabel = "PRICE",
            description = "Reference price that breaks ties, such as the last price (default: the highest limit).")
    private BigDecimal reference;

    /** Lots to buy and to sell, at a limit or without one. */
    private static final class Lots {
        private long buy;
        private long sell;
    }

    @Override
    public Integer call() {
        CsvTable table = CsvTable.read(file);
        table.requireColumns(COLUMNS);
        TreeMap<Long, Lots> limits = new TreeMap<>();
        Lots market = new Lots();
        try {
            for (int row = 0; row < table.size(); row++) {
                boolean isMarket = table.text(row, "price").isBlank();
                add(
                        table,
                        row,
                        isMarket ? market : limits.computeIfAbsent(scaled(table, row, "price"), unused -> new Lots()));
            }
            print(find(limits, market));
        } catch (ArithmeticException e) {
            throw new UserError(ExitCode.USAGE, file + ": the quantities together are too large", e);
        }
        return ExitCode.OK;
    }

    private static void add(CsvTable table, int row, Lots lots) {
        long quantity = scaled(table, row, "quantity");
        if (quantity <= 0) {
            throw table.refuseRow(row, "quantity '" + table.text(row, "quantity") + "' is not above 0");
        }
        switch (table.text(row, "side").strip().toLowerCase(Locale.ROOT)) {
            case "buy" -> lots.buy = Math.addExact(lots.buy, quantity);
            case "sell" -> lots.sell = Math.addExact(lots.sell, quantity);
            default -> throw table.refuseRow(row, "side '" + table.text(row, "side") + "' is neither buy nor sell");
        }
    }

    private static long scaled(CsvTable table, int row, String column) {
        try {
            return table.decimal(row, column).movePointRight(SCALE).longValueExact();
        } catch (ArithmeticException e) {
            throw table.refuseRow(
                    row,
                    column + " '" + table.text(row, column) + "' has more than " + SCALE + " decimals or is too large");
        }
    }

    private AuctionPrice find(TreeMap<Long, Lots> limits, Lots market) {
        if (limits.isEmpty() && (market.buy == 0 || market.sell == 0)) {
            return AuctionPrice.NONE;
        }
        if (limits.isEmpty() && reference == null) {
            throw new UserError(
                    ExitCode.USAGE, file + ": no order has a price; say with --reference at which they trade");
        }
        return AuctionPrice.of(
                limits.keySet().stream().mapToLong(Long::longValue).toArray(),
                limits.values().stream().mapToLong(lots -> lots.buy).toArray(),
                limits.values().stream().mapToLong(lots -> lots.sell).toArray(),
                market.buy,
                market.sell,
                reference == null ? limits.lastKey() : referenceTicks());
    }

    private long referenceTicks() {
        try {
            return reference.movePointRight(SCALE).longValueExact();
        } catch (ArithmeticException e) {
            throw new UserError(ExitCode.USAGE, "--reference has at most " + SCALE + " decimals", e);
        }
    }

    private static void print(AuctionPrice found) {
        ObjectNode root = JsonMapper.shared().createObjectNode();
        boolean trades = found.volumeLots() > 0;
        root.put("price", trades ? number(found.priceTicks()) : null)
                .put("volume", number(found.volumeLots()))
                .put("surplus", number(Math.abs(found.surplusLots())))
                .put("side", found.surplusLots() == 0 ? null : found.surplusLots() > 0 ? "buy" : "sell");
        System.out.println(root);
    }

    private static BigDecimal number(long scaled) {
        BigDecimal stripped = BigDecimal.valueOf(scaled, SCALE).stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }
}
