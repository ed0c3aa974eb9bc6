package org.calx.maker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Owed;
import org.calx.maker.Picture.Quote;

/**
 * Pictures as lines of text, exact to the last bit. A picture has the lines of what is another than in the picture before:
 *
 * <ul>
 *   <li>{@code m}, a month, and {@code o}, an option with its month's id before its own: their values in the order of the records; what is owed in an option only where something is;
 *   <li>{@code v}, the vitals;
 *   <li>{@code g}, how much of the quotes' protection is used;
 *   <li>{@code x}, the id of what is no longer there;
 *   <li>{@code p}, the picture's own values and the ids of its months, ends it.
 * </ul>
 */
final class PictureText {
    /** What is known of a month or an option: its line, and what it says. */
    private record Known(String line, Month month, int monthId, Option option) {}

    private final Map<Integer, Known> known = new TreeMap<>();
    private Vitals vitals = Vitals.NONE;
    private Protection protection = Protection.UNUSED;

    /** The next picture's lines. */
    List<String> write(Picture picture) {
        List<String> lines = new ArrayList<>();
        Set<Integer> gone = new HashSet<>(known.keySet());
        StringBuilder end = new StringBuilder(join(
                'p',
                picture.timeNs(),
                picture.ageNs(),
                picture.businessDay(),
                picture.equityMicros(),
                picture.feesMicros(),
                picture.depositedMicros()));
        for (Month month : picture.months()) {
            end.append(' ').append(month.instrumentId());
            put(lines, gone, month.instrumentId(), line(month));
            for (Option option : month.options()) {
                put(lines, gone, option.instrumentId(), line(month, option));
            }
        }
        for (int id : gone.stream().sorted().toList()) {
            known.remove(id);
            lines.add("x " + id);
        }
        if (!picture.vitals().equals(vitals)) {
            vitals = picture.vitals();
            lines.add(join(
                    'v',
                    vitals.fundsMicros(),
                    vitals.marginMicros(),
                    vitals.selfTrades(),
                    vitals.roundTripNs(),
                    vitals.waitedNs()));
        }
        if (!picture.protection().equals(protection)) {
            protection = picture.protection();
            lines.add("g " + protection.usedPercent());
        }
        lines.add(end.toString());
        return lines;
    }

    private void put(List<String> lines, Set<Integer> gone, int id, String line) {
        gone.remove(id);
        Known before = known.get(id);
        if (before == null || !before.line().equals(line)) {
            known.put(id, new Known(line, null, 0, null));
            lines.add(line);
        }
    }

    private static String line(Month month) {
        return join(
                'm',
                month.instrumentId(),
                month.productId(),
                month.years(),
                month.isOpen(),
                month.tickMicros(),
                month.unitsPerLot(),
                month.markMicros(),
                month.bidTicks(),
                month.askTicks(),
                month.holding().lots(),
                month.holding().paidTicks(),
                month.isBusy(),
                month.expiry().product(),
                month.expiry().lastDay());
    }

    private static String line(Month month, Option option) {
        Owed owed = option.owed();
        String line = join(
                'o',
                month.instrumentId(),
                option.instrumentId(),
                option.isCall(),
                option.strikeMicros(),
                option.markMicros(),
                option.bidTicks(),
                option.askTicks(),
                option.holding().lots(),
                option.holding().paidTicks(),
                option.bid().orderId(),
                option.bid().priceTicks(),
                option.bid().lots(),
                option.bid().isBusy(),
                option.ask().orderId(),
                option.ask().priceTicks(),
                option.ask().lots(),
                option.ask().isBusy());
        return owed.lots() == 0 ? line : line + " " + owed.lots() + " " + owed.spreadTicks() + " " + owed.spreadBps();
    }

    private static String join(Object... values) {
        StringBuilder line = new StringBuilder();
        for (Object value : values) {
            line.append(line.isEmpty() ? "" : " ").append(value);
        }
        return line.toString();
    }

    /**
     * Takes a line.
     *
     * @return the picture that it ends, else null
     * @throws IllegalArgumentException if it is none of a picture
     */
    Picture read(String line) {
        Fields fields = new Fields(line);
        switch (fields.text()) {
            case "m" -> {
                Month month = month(fields);
                known.put(month.instrumentId(), new Known(line, month, 0, null));
            }
            case "o" -> {
                int monthId = fields.id();
                Option option = option(fields);
                known.put(option.instrumentId(), new Known(line, null, monthId, option));
            }
            case "v" ->
                vitals = new Vitals(fields.whole(), fields.whole(), fields.whole(), fields.whole(), fields.whole());
            case "g" -> protection = new Protection(fields.id());
            case "x" -> known.remove(fields.id());
            case "p" -> {
                return picture(fields);
            }
            default -> throw new IllegalArgumentException("a line of a picture begins with m, o, v, g, x or p");
        }
        return null;
    }

    private static Month month(Fields fields) {
        return new Month(
                fields.id(),
                fields.id(),
                Double.parseDouble(fields.text()),
                fields.flag(),
                fields.whole(),
                fields.id(),
                fields.whole(),
                fields.whole(),
                fields.whole(),
                new Holding(fields.whole(), fields.whole()),
                fields.flag(),
                fields.hasMore() ? new Expiry(fields.text(), fields.id()) : Expiry.UNKNOWN,
                List.of());
    }

    private static Option option(Fields fields) {
        return new Option(
                fields.id(),
                fields.flag(),
                fields.whole(),
                fields.whole(),
                fields.whole(),
                fields.whole(),
                new Holding(fields.whole(), fields.whole()),
                new Quote(fields.whole(), fields.whole(), fields.whole(), fields.flag()),
                new Quote(fields.whole(), fields.whole(), fields.whole(), fields.flag()),
                fields.hasMore() ? new Owed(fields.whole(), fields.whole(), fields.whole()) : Owed.NOTHING);
    }

    private Picture picture(Fields fields) {
        long timeNs = fields.whole();
        long ageNs = fields.whole();
        int businessDay = fields.id();
        long equityMicros = fields.whole();
        long feesMicros = fields.whole();
        long depositedMicros = fields.whole();
        List<Month> months = new ArrayList<>();
        while (fields.hasMore()) {
            int id = fields.id();
            Known month = known.get(id);
            if (month == null || month.month() == null) {
                throw new IllegalArgumentException("month " + id + " was never told");
            }
            List<Option> options = known.values().stream()
                    .filter(each -> each.option() != null && each.monthId() == id)
                    .map(Known::option)
                    .toList();
            months.add(month.month().with(options));
        }
        return new Picture(timeNs, ageNs, businessDay, equityMicros, feesMicros, depositedMicros, months, vitals, protection);
    }

    /** The words of a line, one after another. */
    private static final class Fields {
        private final String[] words;
        private int next;

        Fields(String line) {
            words = line.split(" ");
        }

        boolean hasMore() {
            return next < words.length;
        }

        String text() {
            if (!hasMore()) {
                throw new IllegalArgumentException("the line ends too early");
            }
            return words[next++];
        }

        long whole() {
            return Long.parseLong(text());
        }

        int id() {
            return Integer.parseInt(text());
        }

        boolean flag() {
            return Boolean.parseBoolean(text());
        }
    }
}
