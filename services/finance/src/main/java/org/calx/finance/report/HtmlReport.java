package org.calx.finance.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report as one HTML file with SVG charts. It loads nothing and runs no script. */
public final class HtmlReport {
    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000", "#999999");
    private static final int LEFT = 80;
    private static final int WIDTH = 600;
    private static final int TOP = 10;
    private static final int HEIGHT = 200;
    private static final int GRID_LINES = 4;
    private static final String HEAD = """
        <!doctype html><html lang="en"><meta charset="utf-8"><title>%1$s</title>
        <style>body{font:14px system-ui,sans-serif;max-width:64em;margin:2em auto;padding:0 1em}svg{max-width:700px;font-size:11px}
        td,th{padding:2px 10px;text-align:right;font-variant-numeric:tabular-nums}th[scope]{text-align:left;font-weight:400}</style>
        <h1>%1$s</h1>
        """;

    private HtmlReport() {}

    /** The whole page. */
    public static String of(Report report) {
        StringBuilder html = new StringBuilder(HEAD.formatted(report.title())).append("<table>");
        report.figures()
                .forEach((name, value) ->
                        html.append("<tr><th scope=row>" + Report.label(name) + "<td>" + Report.number(value)));
        html.append("</table>\n");
        report.charts().forEach(chart -> html.append(chart(chart, report.rows())));
        html.append("<h2>By month</h2><table>")
                .append(row("<th>", report.columns().stream().map(Report::label)));
        report.rows()
                .forEach(row -> html.append(row("<td>", row.values().stream().map(Report::number))));
        return html.append("</table></html>\n").toString();
    }

    private static String row(String tag, Stream<String> cells) {
        return cells.collect(Collectors.joining(tag, "<tr>" + tag, "\n"));
    }

    private static String chart(Report.Chart chart, List<Map<String, BigDecimal>> rows) {
        DoubleSummaryStatistics range = rows.stream()
                .flatMap(row -> chart.columns().stream().map(row::get))
                .mapToDouble(BigDecimal::doubleValue)
                .summaryStatistics();
        double low = Math.min(0, range.getMin());
        double span = Math.max(range.getMax() - low, 1e-9);
        StringBuilder legend = new StringBuilder();
        StringBuilder svg = new StringBuilder(axes(low, span, rows));
        for (int index = 0; index < chart.columns().size(); index++) {
            String column = chart.columns().get(index);
            legend.append("<span style=\"color:" + COLOURS.get(index) + "\">■</span> " + Report.label(column) + " ");
            svg.append("<polyline fill=\"none\" stroke-width=\"2\" stroke=\"" + COLOURS.get(index) + "\" points=\"");
            for (int row = 0; row < rows.size(); row++) {
                svg.append(
                        x(row, rows.size()) + "," + y((rows.get(row).get(column).doubleValue() - low) / span) + " ");
            }
            svg.append("\"/>");
        }
        return "<h2>%1$s</h2><p>%2$s</p><svg role=\"img\" aria-label=\"%1$s\" viewBox=\"0 0 710 240\">%3$s</svg>\n"
                .formatted(chart.title(), legend, svg);
    }

    private static String axes(double low, double span, List<Map<String, BigDecimal>> rows) {
        StringBuilder svg = new StringBuilder();
        for (int line = 0; line <= GRID_LINES; line++) {
            long y = y((double) line / GRID_LINES);
            String value = new BigDecimal(low + span * line / GRID_LINES, new MathContext(3))
                    .stripTrailingZeros()
                    .toPlainString();
            svg.append("<path stroke=\"#ddd\" d=\"M" + LEFT + " " + y + "h" + WIDTH + "\"/>");
            svg.append(text(LEFT - 6, y + 4, "end", value));
            int row = (rows.size() - 1) * line / GRID_LINES;
            svg.append(text(
                    x(row, rows.size()),
                    TOP + HEIGHT + 20,
                    "middle",
                    "month " + rows.get(row).get("month")));
        }
        return svg.toString();
    }

    private static String text(long x, long y, String anchor, String text) {
        return "<text x=\"" + x + "\" y=\"" + y + "\" text-anchor=\"" + anchor + "\">" + text + "</text>";
    }

    private static long x(int row, int rows) {
        return LEFT + (long) WIDTH * row / Math.max(1, rows - 1);
    }

    private static long y(double share) {
        return Math.round(TOP + HEIGHT * (1 - share));
    }
}
