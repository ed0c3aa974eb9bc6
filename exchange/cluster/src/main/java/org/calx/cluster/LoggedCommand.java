package org.calx.cluster;

import java.util.List;
import java.util.Set;
import org.calx.api.event.ExchangeEvent;

/**
 * A command of the log and what it did.
 *
 * @param timestampNs its log time
 * @param lastEvent number of its last event, which is its result
 */
public record LoggedCommand(Header header, long timestampNs, long lastEvent, List<ExchangeEvent> events) {
    /** Who sent which command. @param name as in the catalogue */
    public record Header(String name, int senderId, int epoch, long sequence) {
        private static final Set<String> HOUSEKEEPING =
                Set.of("Heartbeat", "RetainEvents", "RequestImage", "QueryOutcome", "NoteBatch", "ReportPresence");

        /** Whether it only keeps a sender connected and informed, so that losing or repeating it does no harm. */
        public boolean isHousekeeping() {
            return HOUSEKEEPING.contains(name);
        }
    }
}
