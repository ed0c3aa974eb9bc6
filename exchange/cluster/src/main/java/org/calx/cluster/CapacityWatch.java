package org.calx.cluster;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.model.CapacityUse;

/** Samples on the exchange's thread how full its tables are, for other threads to read, and warns when one becomes nearly full. */
final class CapacityWatch {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** A table that hovers around the warning level is reported again only after it has fallen below this share. */
    private static final int REARM_PERCENT = 70;

    private final Supplier<List<CapacityUse>> source;
    private final Consumer<String> warnings;
    private final Set<CapacityUse.Table> warned = EnumSet.noneOf(CapacityUse.Table.class);
    private volatile List<CapacityUse> latest = List.of();
    private long sampledNs;

    CapacityWatch(Supplier<List<CapacityUse>> source, Consumer<String> warnings) {
        this.source = source;
        this.warnings = warnings;
    }

    /** Takes a sample if one is due. Must be called between commands. @param nowNs a monotonic clock */
    void poll(long nowNs) {
        if (!latest.isEmpty() && nowNs - sampledNs < INTERVAL_NS) {
            return;
        }
        sampledNs = nowNs;
        latest = source.get();
        for (CapacityUse use : latest) {
            if (use.isNearlyFull() && warned.add(use.table())) {
                warnings.accept("capacity is nearly exhausted, " + use.text());
            } else if (use.used() * 100 < use.limit() * REARM_PERCENT) {
                warned.remove(use.table());
            }
        }
    }

    /** The last sample; any thread may ask. */
    List<CapacityUse> latest() {
        return latest;
    }
}
