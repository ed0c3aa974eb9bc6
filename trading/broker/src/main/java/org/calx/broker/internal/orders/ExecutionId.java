package org.calx.broker.internal.orders;

/**
 * The parts of a fill's execution id. The journal's fills have no instrument, so a trade in a spread's leg names it here.
 *
 * @param legSymbol empty unless the trade is a leg of a match with a spread
 */
public record ExecutionId(String tradeId, String legSymbol) {
    private static final String UNIT_SEPARATOR = "\u001f";

    /** Splits the result of {@link #encode}. */
    public static ExecutionId decode(String id) {
        String[] parts = id.split(UNIT_SEPARATOR, 2);
        return new ExecutionId(parts[0], parts.length > 1 ? parts[1] : "");
    }

    /** Returns the id for a fill. */
    public String encode() {
        return legSymbol.isEmpty() ? tradeId : tradeId + UNIT_SEPARATOR + legSymbol;
    }
}
