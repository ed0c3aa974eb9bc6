package org.calx.broker.money;

import java.util.List;

/**
 * Client money in one currency on one day. One client's deficit never reduces what is owed to the others.
 *
 * @param heldMicros at the bank and at the venues
 * @param owedMicros the clients' positive equities
 * @param deficitMicros their negative equities, which the broker must fund
 * @param marginShortfallMicros the margin that clients' equities do not cover, which the broker must fund too
 * @param excessMicros what is held beyond what is owed and the shortfall; if negative, the broker must add it
 */
public record Segregation(
        String date,
        String currency,
        long heldMicros,
        long owedMicros,
        long deficitMicros,
        long marginShortfallMicros,
        long excessMicros) {

    /** From each client's balance in the currency. */
    public static Segregation of(String date, String currency, long heldMicros, List<Statement.Balance> clients) {
        long owed = 0;
        long deficit = 0;
        long shortfall = 0;
        for (Statement.Balance client : clients) {
            long funds = Math.max(0, client.equityMicros());
            owed += funds;
            deficit += funds - client.equityMicros();
            shortfall += Math.max(0, client.marginMicros() - funds);
        }
        return new Segregation(date, currency, heldMicros, owed, deficit, shortfall, heldMicros - owed - shortfall);
    }
}
