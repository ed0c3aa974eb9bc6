package org.calx.app.risk;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.app.CsvTable;
import org.calx.risk.tail.Exposure;

/**
 * The positions of {@code calx var} and {@code calx stress}: {@code factor,lots} and, if wanted,
 * {@code group,name,unitsPerLot,level,delta,gamma}, in any order.
 */
public final class PositionFiles {
    private static final List<String> COLUMNS =
            List.of("group", "name", "factor", "lots", "unitsPerLot", "level", "delta", "gamma");

    private PositionFiles() {}

    /** The group of each position, in the order of {@link #exposures}. */
    public static List<String> groups(Path file) {
        CsvTable table = CsvTable.read(file);
        int column = table.place("group");
        if (column < 0) {
            throw table.headerFault("needs the column group");
        }
        return IntStream.range(0, table.size())
                .mapToObj(row -> table.text(row, column))
                .toList();
    }

    /** The positions of a file. @throws org.calx.app.UserError with line and reason */
    public static List<Exposure> exposures(Path file, PastLevels past) {
        CsvTable table = CsvTable.read(file);
        if (table.place("factor") < 0 || table.place("lots") < 0) {
            throw table.headerFault("needs the columns factor and lots, and each column once");
        }
        List<String> others = new ArrayList<>(table.header());
        for (String column : COLUMNS) {
            if (table.place(column) >= 0) {
                others.remove(table.header().get(table.place(column)));
            }
        }
        table.tellUnused(others);
        List<Exposure> exposures = new ArrayList<>();
        for (int row = 0; row < table.size(); row++) {
            exposures.add(exposure(table, row, past));
        }
        return exposures;
    }

    private static Exposure exposure(CsvTable table, int row, PastLevels past) {
        String name = table.text(row, "factor");
        int factor = PastLevels.factor(past.history(), name);
        if (factor < 0) {
            throw table.refuseRow(row, "the history has no factor \"" + name + "\"");
        }
        return new Exposure(
                table.place("name") >= 0 ? table.text(row, "name") : name,
                factor,
                number(table, row, "lots", 0) * number(table, row, "unitsPerLot", 1),
                number(table, row, "level", past.last()[factor]),
                number(table, row, "delta", 1),
                number(table, row, "gamma", 0));
    }

    private static double number(CsvTable table, int row, String column, double absent) {
        int index = table.place(column);
        return index < 0 ? absent : table.number(row, index);
    }
}
