package org.calx.app.pricing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.app.CsvTable;
import org.calx.pricing.OptionType;
import org.calx.pricing.surface.ChainQuote;
import org.calx.pricing.surface.ExpiryQuotes;

/** The quotes of a chain by expiry, without those that no market stands behind, which are counted. */
final class ChainBook {
    private final CsvTable table;
    private final Map<Double, Double> forwards = new TreeMap<>();
    private final Map<Double, List<ChainQuote>> quotes = new TreeMap<>();
    private final Map<List<Object>, Quoted> firstQuotes = new HashMap<>();
    private int oneSided;
    private int crossed;
    private int firstLeftOut = Integer.MAX_VALUE;

    private record Quoted(int row, double bid, double ask) {}

    ChainBook(CsvTable table) {
        this.table = table;
    }

    /**
     * Takes an option of a row.
     *
     * @param years to the expiry, above 0
     * @param forward of the expiry
     * @param bid in units of the forward, without discount; 0 for none
     * @param ask likewise; an option that nobody offers, or offers at the bid or below, is left out
     */
    void add(int row, double years, double forward, OptionType type, double strike, double bid, double ask) {
        if (!(ask > 0)) {
            leaveOut(row);
            return;
        }
        if (!(ask > bid)) {
            crossed++;
            firstLeftOut = Math.min(firstLeftOut, row);
            return;
        }
        forwards.put(years, forward);
        List<ChainQuote> list = quotes.computeIfAbsent(years, _ -> new ArrayList<>());
        if (list.size() >= ExpiryQuotes.MOST_QUOTES) {
            throw table.refuseRow(row, "more than " + ExpiryQuotes.MOST_QUOTES + " quotes of one maturity");
        }
        list.add(new ChainQuote(type, strike / forward, bid, ask));
    }

    /**
     * Whether a contract is quoted here for the first time.
     *
     * @param contract what identifies it, such as maturity, strike and type
     * @throws org.calx.app.UserError if an earlier row quotes it otherwise
     */
    boolean isFirst(int row, double bid, double ask, Object... contract) {
        Quoted first = firstQuotes.putIfAbsent(List.of(contract), new Quoted(row, bid, ask));
        if (first != null && (first.bid != bid || first.ask != ask)) {
            throw table.rejectConflict(first.row, row, "its contract has another quote", at -> table.header()
                    .get(at)
                    .matches("(?i)bid|ask"));
        }
        return first == null;
    }

    /** Counts the option of a row that lacks a side. */
    void leaveOut(int row) {
        oneSided++;
        firstLeftOut = Math.min(firstLeftOut, row);
    }

    /** The expiries in order; what was left out is told. @throws org.calx.app.UserError if nothing is left */
    List<ExpiryQuotes> expiries() {
        String told = leftOut();
        if (quotes.isEmpty()) {
            throw table.refuseRow(
                    told.isEmpty() ? -1 : firstLeftOut,
                    "no option has a bid and an ask" + (told.isEmpty() ? "" : "; " + told));
        }
        if (!told.isEmpty()) {
            table.tell(firstLeftOut, "from here on " + told);
        }
        List<ExpiryQuotes> expiries = new ArrayList<>();
        quotes.forEach((years, list) -> expiries.add(new ExpiryQuotes(years, forwards.get(years), list)));
        return expiries;
    }

    private String leftOut() {
        List<String> reasons = new ArrayList<>();
        if (oneSided > 0) {
            reasons.add(oneSided + " without a bid and an ask");
        }
        if (crossed > 0) {
            reasons.add(crossed + " whose ask is not above the bid");
        }
        return reasons.isEmpty() ? "" : "options left out: " + String.join(", ", reasons);
    }
}
