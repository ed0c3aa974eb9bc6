package org.calx.acceptance.simulator.venue.story;

import java.util.List;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;
import tools.jackson.databind.JsonNode;

/**
 * Watches a story and reports to {@link World#violate}. It reads with {@link Caller#read}; a read that a fault
 * prevents ends the callback, and is counted.
 */
public interface Check {
    /** An actor is about to call a method. */
    default void beforeCall(String method, JsonNode params) {}

    /** After each call of an actor, whatever its answer. */
    default void onCall(Call call) {}

    /**
     * After each commit of {@code grid} or {@code finance} that wrote an entry or one of the service's own tables, before its entries are
     * handed over. It may query the store, but cannot call the venue.
     */
    default void onCommit(String service, Transaction sql, List<PostedEntry> entries) {}

    /** For each new journal entry of {@code grid} or {@code finance}, after {@link #onCommit}. It cannot call the venue. */
    default void onEntry(String service, PostedEntry posted) {}

    /** When a service's store has gone back and lost these entries, before the service starts again. */
    default void onStoreBack(String service, List<PostedEntry> lost) {}

    /** Before the operator books the payments of an account that a restore has lost for a new one. */
    default void onSuccessor(int lostId, int successorId) {}

    /** After the operator has made a correcting transfer. */
    default void onCorrection(String service, int payerId, int payeeId, long micros) {}

    /** When a fault begins. */
    default void onIncident(Incident incident) {}

    /** When a fault has been repaired. After one that loses data, the venue is healthy. */
    default void afterRepair(Incident incident) {}

    /** After each of a day's few rounds of steps, if no fault of the venue is open. */
    default void afterRound() {}

    /** After each day's close, after {@link Quiet#await}, if no fault of the venue is open. */
    default void daily() {}

    /** Once, when all faults are repaired, deals are wound down and the quiet days have passed. */
    default void atEnd() {}
}
