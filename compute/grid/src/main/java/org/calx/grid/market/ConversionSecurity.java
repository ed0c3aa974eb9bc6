package org.calx.grid.market;

import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.market.contracts.Deposits;
import org.calx.grid.money.Escrow;
import org.calx.grid.money.journal.GridJournal;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.BasisQuote;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.service.ServiceRuntime;

/** The deposit of a conversion's provider, from before the futures trade until its contract takes it over. */
record ConversionSecurity(
        ServiceRuntime runtime,
        MarketPolicy policy,
        Customers customers,
        Table<BasisQuote> quotes,
        GridJournal journal) {
    private static final int WHOLE_PERCENT = 100;

    /** Keeps the sum over an account's quotes within what an allowance can be. */
    private static final long MAX_RENT_MICROS = 1_000_000_000_000L;

    /** Asks for the deposit, on a venue with firm leases. Returns whether it has. */
    boolean hold(Conversion conversion, Lease lease) {
        if (policy.hasFirmLeases()) {
            conversion.depositPercent =
                    new Deposits(runtime, customers, customers.accounts()).percent(conversion.seller);
            long micros = lease.netMicros(lease.valueMicros(lease.startS, lease.endS))
                    / WHOLE_PERCENT
                    * conversion.depositPercent;
            journal.requestHold(Escrow.Kind.CONVERSION, Purpose.BOND, Held.deposit(conversion), micros);
        }
        return policy.hasFirmLeases();
    }

    /** Returns the deposit of a conversion that yields no lease. */
    void release(Conversion conversion) {
        journal.release(Purpose.BOND, Held.deposit(conversion), conversion.depositMicros);
    }

    /** What an account should let the service hold for its quotes to sell: their deposits, and calls up to their rent. */
    long allowanceMicros(int accountId) {
        long rentMicros = quotes.open().stream()
                .filter(quote -> policy.hasFirmLeases() && quote.accountId == accountId && quote.side == OrderSide.SELL)
                .mapToLong(this::rentMicros)
                .sum();
        return rentMicros
                + rentMicros
                        / WHOLE_PERCENT
                        * new Deposits(runtime, customers, customers.accounts()).percent(accountId);
    }

    private long rentMicros(BasisQuote quote) {
        return runtime.venue()
                .listings()
                .bySymbol(quote.symbol)
                .map(future -> Math.clamp(
                        (future.markMicros() + quote.basisMicros) * future.spec.unitsPerLot(),
                        0,
                        MAX_RENT_MICROS / quote.lots))
                .map(lotMicros -> lotMicros * quote.lots)
                .orElse(0L);
    }
}
