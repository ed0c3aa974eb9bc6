package org.calx.finance.fund;

import java.util.TreeMap;
import org.calx.finance.state.Money;

/** An investor's creations and redemptions whose cost of trading is not final. It is stored as JSON of its public fields. */
final class Deal {
    /** What the fund owes the investor so far. Below zero, it is paid with units at the next NAV. */
    public long valueMicros;

    /** The part of its value that is a dealing fee. It pays for the trades first, and the manager gets the rest. */
    public long feeMicros;

    /** Its value if the trades cost exactly that fee. */
    public long agreedMicros;

    /** New units whose futures have yet to be traded. */
    public long createdUnits;

    /** The futures still to buy at the investor's risk, in units of the underlying, by symbol; below zero, to sell. */
    public TreeMap<String, Long> open = new TreeMap<>();

    long openSize(String symbol) {
        return open.getOrDefault(symbol, 0L);
    }

    void add(String symbol, long size) {
        if (open.merge(symbol, size, Math::addExact) == 0) {
            open.remove(symbol);
        }
    }

    /** Books a trade. @param moveMicros its price less the last settlement price */
    void fill(String symbol, long size, long moveMicros) {
        add(symbol, -size);
        valueMicros -= Math.multiplyExact(size, moveMicros);
    }

    /** Adds the proceeds of units that are redeemed at the day's value. */
    void redeem(long proceedsMicros) {
        valueMicros += proceedsMicros;
        agreedMicros += proceedsMicros;
    }

    /** Lets part of the dealing fee pay for the deal's own trades. */
    void creditFee(long micros) {
        valueMicros += micros;
        feeMicros += micros;
    }

    /** Adds a gain, or a loss if it is negative. */
    void addResult(long micros) {
        valueMicros += micros;
    }

    /** Leaves a debt above this amount to the fund. */
    void limitDebt(long maxMicros) {
        valueMicros = Math.max(valueMicros, -maxMicros);
    }

    /** Reduces its value in proportion to all claims on the fund. */
    void writeDown(long afterMicros, long beforeMicros) {
        valueMicros = Money.share(valueMicros, afterMicros, beforeMicros);
    }

    /** Gives it a known final value, and the fee that its trades have not used. */
    void repeatResult(long finalMicros, long unusedFeeMicros) {
        valueMicros = finalMicros + unusedFeeMicros;
        agreedMicros = finalMicros;
        feeMicros = unusedFeeMicros;
    }

    long unusedFeeMicros() {
        return Math.clamp(valueMicros - agreedMicros, 0, feeMicros);
    }

    /** Takes out, in micros, the credited fee that its trades have not used. */
    long takeUnusedFee() {
        long micros = unusedFeeMicros();
        valueMicros -= micros;
        feeMicros = 0;
        agreedMicros = 0;
        return micros;
    }

    /** Takes out its whole value, in micros. */
    long takeValue() {
        long micros = valueMicros;
        valueMicros = 0;
        return micros;
    }
}
