package org.calx.analytics.internal.bill;

import java.util.List;
import java.util.Optional;

/**
 * A least-squares line with an intercept.
 *
 * @param rSquared the share of the variance of y that x explains
 * @param residual the standard error of y around the line
 */
public record Regression(int points, double slope, double rSquared, double residual) {
    private static final double MIN_VARIATION = 1e-12;

    /** One observation. */
    public record Point(double x, double y) {}

    /** Empty if there are fewer than three points, or x does not vary. */
    public static Optional<Regression> of(List<Point> points) {
        double meanX = points.stream().mapToDouble(Point::x).average().orElse(0);
        double meanY = points.stream().mapToDouble(Point::y).average().orElse(0);
        double xx = 0;
        double xy = 0;
        double yy = 0;
        for (Point point : points) {
            xx += (point.x - meanX) * (point.x - meanX);
            xy += (point.x - meanX) * (point.y - meanY);
            yy += (point.y - meanY) * (point.y - meanY);
        }
        if (points.size() <= 2 || xx < MIN_VARIATION) {
            return Optional.empty();
        }
        double explained = xy * xy / xx;
        return Optional.of(new Regression(
                points.size(),
                xy / xx,
                yy < MIN_VARIATION ? 0 : explained / yy,
                Math.sqrt(Math.max(0, yy - explained) / (points.size() - 2))));
    }
}
