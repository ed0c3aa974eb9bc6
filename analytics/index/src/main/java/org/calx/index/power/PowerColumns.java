package org.calx.index.power;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Where a file of electricity prices has what; -1 for what it does not have.
 *
 * @param start time or day of the start, or the whole period
 * @param end time of the end
 * @param from time of day of the start, or the period of the day, beside a column of days
 * @param to time of day of the end
 * @param length minutes that a price lasts
 * @param zone name of the zone
 * @param country of a zone that stands there once for each of its countries
 * @param sequence auction, where there are several
 * @param isUniversal whether the times are in universal time
 * @param isDayFirst whether the day comes before the month in {@code 01/02/2025}, as far as the columns tell
 * @param prices columns of prices
 */
record PowerColumns(
        int start,
        int end,
        int from,
        int to,
        int length,
        int zone,
        int country,
        int sequence,
        boolean isUniversal,
        boolean isDayFirst,
        List<Price> prices) {

    /** @param zone that the column's name names; null if it names none */
    record Price(int column, String zone) {}

    private static final Pattern START = Pattern.compile("start[ _](utc|date|time)|delivery start.*|datum von|mtu \\(.*"
            + "|time \\(cet.*|timestamp.*|datetime.*|start|time|zeitpunkt");
    private static final Pattern DAY = Pattern.compile("date.*|datum.*|delivery (date|day).*|day");
    private static final Pattern END = Pattern.compile("end[ _](utc|date|time)|delivery end.*|datum bis|end");
    private static final Pattern FROM = Pattern.compile("time_from|from|mtu|anfang|von|hours?|uhrzeit");
    private static final Pattern TO = Pattern.compile("time_to|to|ende|bis");
    private static final Pattern ZONE = Pattern.compile("market|area|zone|bidding[ _]zone|mapcode|map code");
    private static final Pattern PRICE =
            Pattern.compile(".*(price|preis|prix|/mwh|auktion|auction).*|[a-z]{2}[0-9]? \\(eur\\)|value");
    private static final Pattern OTHER = Pattern.compile(".*(intraday|volume|volumen|currency|month|monat|/kwh).*");
    private static final Set<String> UTC = Set.of("utc", "gmt");

    /** Finds the columns of a header; without a column of times or prices the lists say so. */
    static PowerColumns of(List<String> header) {
        List<String> names = header.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .toList();
        int from = place(names, FROM);
        int day = place(names, DAY);
        int start = from >= 0 && day >= 0 ? day : place(names, START);
        start = start < 0 ? day : start;
        int zone = place(names, ZONE);
        String time = start < 0 ? "" : names.get(start);
        return new PowerColumns(
                start,
                place(names, END),
                start == day ? from : -1,
                start == day ? place(names, TO) : -1,
                names.indexOf("minutes_to_next"),
                zone,
                names.indexOf("country"),
                names.indexOf("sequence"),
                UTC.stream().anyMatch(time::contains),
                time.startsWith("mtu") || time.startsWith("time (cet") || time.contains("datum"),
                prices(header, names, start, zone));
    }

    private static int place(List<String> names, Pattern form) {
        for (int at = 0; at < names.size(); at++) {
            if (form.matcher(names.get(at)).matches()) {
                return at;
            }
        }
        return -1;
    }

    private static List<Price> prices(List<String> header, List<String> names, int start, int zone) {
        List<Price> prices = new ArrayList<>();
        String other = null;
        for (int at = 0; at < header.size(); at++) {
            boolean isPrice = PRICE.matcher(names.get(at)).matches()
                    && !OTHER.matcher(names.get(at)).matches();
            if (isPrice && at != start && at != zone) {
                prices.add(new Price(
                        at,
                        zone >= 0 ? null : ZoneNames.ofColumn(header.get(at)).orElse(null)));
            } else if (names.get(at).startsWith("bzn|")) {
                other = ZoneNames.ofCell(header.get(at));
            }
        }
        if (prices.size() > 1) {
            prices.replaceAll(price -> price.zone() != null || zone >= 0
                    ? price
                    : new Price(price.column(), ZoneNames.plain(header.get(price.column()))));
        }
        // The old export of ENTSO-E names its zone in the header of a column that is empty.
        if (prices.size() == 1 && prices.getFirst().zone() == null && other != null) {
            return List.of(new Price(prices.getFirst().column(), other));
        }
        return prices;
    }
}
