package org.calx.view.internal;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.model.Currency;

/**
 * What a statement shows beside an account's cash.
 *
 * @param moves the date's entries in which a service has held, released or paid the account's cash, or has paid the account
 * @param purposes what those are for, by journal id. The log does not have this, so only a running service can add it.
 * @param initialMarginMicros what margin withholds at the end of the date
 */
public record HeldMoney(
        List<HeldCash> parts,
        List<ServiceMove> moves,
        Map<Long, Purpose> purposes,
        Map<Currency, Long> initialMarginMicros) {
    /** Nothing beside cash. */
    public static final HeldMoney NONE = new HeldMoney(List.of(), List.of(), Map.of(), Map.of());

    /** The same with more tables. */
    public HeldMoney with(List<HeldCash> more) {
        return new HeldMoney(
                Stream.concat(parts.stream(), more.stream()).toList(), moves, purposes, initialMarginMicros);
    }

    /**
     * A journal entry that a service has ordered.
     *
     * @param eventSequence the number of the entry's event
     * @param line the entry as its payer sees it
     */
    public record ServiceMove(long eventSequence, int senderId, int payerId, HeldCash.Line line) {}

    /**
     * A service's words for a payment.
     *
     * @param word such as {@code rent}
     * @param subject such as {@code lease}; empty for none
     * @param legs what the service's journal has for it; none for a payment of an earlier release
     */
    public record Purpose(String word, String subject, long subjectId, List<Leg> legs) {}

    /**
     * A leg of an entry in a service's journal.
     *
     * @param type the entry's type, such as {@code usage}
     * @param pocket the pocket of held cash that the amount leaves or enters
     */
    public record Leg(long entryId, String type, String purpose, String pocket, long micros) {}
}
