package org.calx.maker;

import java.time.LocalDate;
import org.calx.model.Decimals;

/**
 * What a business date has brought and why, in micros of money. The parts sum to the total, which is the ledger's.
 *
 * @param businessDay days since 1970-01-01
 * @param totalMicros change of equity less what was deposited
 * @param deltaMicros moves of the futures, times delta
 * @param gammaMicros half their squares, times gamma
 * @param vegaMicros moves of volatilities, times vega
 * @param thetaMicros what time has taken, or brought
 * @param tradesMicros what trades in options were better than the value at the time
 * @param hedgingMicros the same of trades in futures
 * @param feesMicros fees, below zero where paid
 * @param restMicros everything else: marks that are not the maker's values, and what the parts above leave out
 */
public record DayProfit(
        int businessDay,
        long totalMicros,
        long deltaMicros,
        long gammaMicros,
        long vegaMicros,
        long thetaMicros,
        long tradesMicros,
        long hedgingMicros,
        long feesMicros,
        long restMicros) {

    /** What the date has brought at the maker's own values, after fees. */
    long theoreticalMicros() {
        return totalMicros - restMicros;
    }

    /** One line, money with all its digits. @param tellsHedging else it is among the trades */
    String text(boolean tellsHedging) {
        String trades = tellsHedging
                ? money(tradesMicros) + " hedging " + money(hedgingMicros)
                : money(tradesMicros + hedgingMicros);
        return LocalDate.ofEpochDay(businessDay) + " total " + money(totalMicros) + " delta " + money(deltaMicros)
                + " gamma " + money(gammaMicros) + " vega " + money(vegaMicros) + " theta " + money(thetaMicros)
                + " trades " + trades + " fees " + money(feesMicros) + " rest " + money(restMicros);
    }

    private static String money(long micros) {
        return Decimals.format(micros, 6, 2);
    }
}
