package org.calx.bench;

import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Draws latency against rate as SVG, for the venue and for a server that only appends, syncs and answers. Latency has a logarithmic scale. */
final class LatencyChart {
    private static final int LEFT = 70;
    private static final int RIGHT = 590;
    private static final int TOP = 20;
    private static final int BOTTOM = 320;
    private static final List<String> DECADES = List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s");
    private static final long MIN_MICROS = 100;
    private static final long MAX_MICROS = 10_000_000;
    private static final String VENUE_COLOUR = "#1f5fbf";
    private static final String FLOOR_COLOUR = "#777777";
    private static final String DASHED = "6 4";

    private final List<Point> points;
    private final StringBuilder svg = new StringBuilder();

    /** The latencies at one rate, in microseconds. */
    record Point(int perSecond, long p50, long p99, long floorP50, long floorP99) {}

    private LatencyChart(List<Point> points) {
        this.points = points;
    }

    /**
     * Returns the document.
     *
     * @param points at least one, by rising rate
     */
    static String draw(List<Point> points) {
        return new LatencyChart(points).draw();
    }

    private String draw() {
        add("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 700 380' font-family='sans-serif' font-size='13'>");
        add("<rect width='700' height='380' fill='white'/>");
        long micros = MIN_MICROS;
        for (String decade : DECADES) {
            add("<path d='M%d %d H%d' stroke='#dddddd'/>", LEFT, y(micros), RIGHT);
            add("<text x='%d' y='%d' text-anchor='end' dx='-8' dy='4'>%s</text>", LEFT, y(micros), decade);
            micros *= 10;
        }
        for (Point point : points) {
            int thousands = point.perSecond() / 1_000;
            add("<text x='%d' y='%d' text-anchor='middle' dy='20'>%d</text>", x(point), BOTTOM, thousands);
        }
        add("<text x='%d' y='%d' text-anchor='middle' dy='45'>1,000 orders/s</text>", (LEFT + RIGHT) / 2, BOTTOM);
        line("floor, p99", Point::floorP99, FLOOR_COLOUR, DASHED);
        line("floor, p50", Point::floorP50, FLOOR_COLOUR, "none");
        line("Calx, p99", Point::p99, VENUE_COLOUR, DASHED);
        line("Calx, p50", Point::p50, VENUE_COLOUR, "none");
        add("</svg>");
        return svg.toString();
    }

    private void line(String name, ToLongFunction<Point> micros, String colour, String dashes) {
        String corners = points.stream()
                .map(point -> x(point) + "," + y(micros.applyAsLong(point)))
                .collect(Collectors.joining(" "));
        add(
                "<polyline points='%s' fill='none' stroke='%s' stroke-width='2' stroke-dasharray='%s'/>",
                corners, colour, dashes);
        add(
                "<text x='%d' y='%d' dx='8' dy='4' fill='%s'>%s</text>",
                RIGHT, y(micros.applyAsLong(points.getLast())), colour, name);
    }

    private long x(Point point) {
        return LEFT
                + (long) (RIGHT - LEFT) * point.perSecond() / points.getLast().perSecond();
    }

    private static long y(long micros) {
        double decades = Math.log10((double) Math.clamp(micros, MIN_MICROS, MAX_MICROS) / MIN_MICROS);
        return BOTTOM - Math.round((BOTTOM - TOP) * decades / (DECADES.size() - 1));
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
