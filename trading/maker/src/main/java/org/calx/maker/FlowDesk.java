package org.calx.maker;

import java.util.List;
import java.util.Map;
import org.calx.maker.flow.SurfaceShift;

/**
 * What order flow has done to the surface, for the maker's page.
 *
 * @param armed false in shadow mode
 * @param shifts by product
 * @param orders the latest orders, newest first
 */
public record FlowDesk(boolean armed, Map<String, SurfaceShift> shifts, List<Order> orders) {

    /**
     * An order of another participant.
     *
     * @param number counts from the maker's start
     * @param lots negative if it sold
     * @param weight from 0 to 1
     * @param movePoints how far it moved the filter's volatility of its option
     */
    public record Order(
            long number,
            long timeMs,
            String month,
            double strike,
            boolean call,
            long lots,
            double weight,
            double movePoints) {}
}
