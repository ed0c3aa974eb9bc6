package org.calx.grid.internal.lost;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.state.Timeline;

/** What the log and an agent remember of a lease that the store lacks. Its open item stores it as JSON of the public fields. */
public final class LostLease {
    public long id;
    public long clusterId;

    /** Null if only the agent remembers the lease. */
    public Terms terms;

    /** The price of a unit-hour from each time on. */
    public TreeMap<Long, Long> pricesMicros = new TreeMap<>();

    /** The rate of VAT in its prices, in hundredths of a percent; null if the log names none. */
    public Long taxBps;

    /** Each hold of its rent. */
    public List<Long> holdsMicros = new ArrayList<>();

    /** The release fee that its buyer was charged. */
    public long feeMicros;

    /** The real time at which the service learned of it. */
    public long foundS;

    /** The real time at which a booking first found its agent connected; 0 until then. */
    public long heardS;

    /** What the agent has reported, by node. */
    public Map<String, Timeline> usage = new TreeMap<>();

    /** Whether a report has had room for all of its usage. */
    public boolean isReported;

    /** Whether it went on with another payee or price than its terms name, so that it cannot be rebuilt. */
    public boolean hasMoved;

    /** What the buyer has agreed to. The end is at the latest when the loss was found. */
    public record Terms(int buyer, int payee, int units, long endS, Tier tier, GradeClass grade, String model) {}

    /** The reported units of all nodes, within the agreed time and size if those are known. */
    public Timeline delivered() {
        TreeSet<Long> edgesS = new TreeSet<>();
        usage.values().forEach(node -> edgesS.addAll(node.steps.keySet()));
        Timeline total = new Timeline();
        for (long atS : edgesS) {
            long units = usage.values().stream()
                    .mapToLong(node -> node.sum(atS, atS + 1))
                    .sum();
            if (units > 0) {
                total.set(
                        atS, edgesS.higher(atS), Math.clamp(units, 0, terms == null ? Integer.MAX_VALUE : terms.units));
            }
        }
        if (terms != null) {
            total.set(0, pricesMicros.firstKey(), 0);
            total.set(terms.endS, Long.MAX_VALUE, 0);
        }
        return total;
    }
}
