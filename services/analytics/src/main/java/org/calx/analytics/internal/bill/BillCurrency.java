package org.calx.analytics.internal.bill;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.calx.index.input.UserTable;
import org.calx.table.internal.CurrencyText;
import org.calx.table.internal.Underlying;

/** Finds a charge's currency: in its row, else in the header or above it, else in the file's other rows. */
final class BillCurrency {

    private static final Pattern TITLE =
            Pattern.compile("(?iu)(?:currency(?: code)?|währung|devise|moneda|币种|货币|通貨|单位)[\\h:：]+(\\p{L}+)");

    private final UserTable table;
    private final List<String> aboveRows;
    private final Set<String> inRows = new TreeSet<>();

    BillCurrency(UserTable table, int costPlace) {
        this.table = table;
        List<String> inHeader = CurrencyText.statedIn(table.writtenHeader().get(costPlace))
                .map(CurrencyText::codes)
                .orElseGet(() -> table.units().isEmpty()
                        ? List.of()
                        : CurrencyText.codes(table.units().get(costPlace)));
        aboveRows = inHeader.size() == 1
                ? inHeader
                : table.titles().stream()
                        .flatMap(title -> TITLE.matcher(title).results())
                        .map(found -> CurrencyText.codes(found.group(1)))
                        .filter(codes -> codes.size() == 1)
                        .findFirst()
                        .orElse(inHeader);
    }

    /** The code of a row's cell; empty if the cell is. */
    String of(String cell) {
        if (cell.isEmpty() || inRows.contains(cell)) {
            return cell;
        }
        List<String> codes = CurrencyText.codes(cell);
        if (codes.size() != 1) {
            throw table.fault("the currency must be a code such as USD, not '" + cell + "'");
        }
        inRows.addAll(codes);
        return codes.getFirst();
    }

    /** Fills in an empty code, once all rows are read. */
    String orDefault(String code) {
        if (!code.isEmpty()) {
            return code;
        }
        if (aboveRows.size() == 1 || inRows.isEmpty()) {
            return aboveRows.isEmpty() ? Underlying.PLAIN_CURRENCY : aboveRows.getFirst();
        }
        if (inRows.size() > 1) {
            throw new IllegalArgumentException(
                    "has charges in " + String.join(" and ", inRows) + ", and one without a currency; fill it in");
        }
        return inRows.iterator().next();
    }

    /** Returns the note of a file that states no currency. */
    static String assumption(String code) {
        return "The file has no currency code, so " + code + " is assumed.";
    }

    boolean isAssumed() {
        return aboveRows.size() != 1 && inRows.isEmpty();
    }
}
