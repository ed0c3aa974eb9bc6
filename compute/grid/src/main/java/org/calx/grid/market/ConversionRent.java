package org.calx.grid.market;

import java.time.Instant;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.market.contracts.ContractRules;
import org.calx.grid.money.Escrow;
import org.calx.grid.money.Settlement;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.model.Currency;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;

/**
 * Collects the rent of a buyer whose money is still in its futures, as margin or as an unsettled gain. The buyer deposits the release fee
 * before the futures trade, and the rest as it becomes free. Until then the lease cannot be resold or financed. If it starts before the
 * next settlement, the deposit also pays for the hours until then.
 */
record ConversionRent(
        Grid grid, Leases leases, Settlement settlement, ConversionSecurity conversionSecurity, ContractRules rules) {
    private static final long MAX_WAIT_S = 72 * Amounts.HOUR_S;
    private static final long RETRY_S = 600;

    /** An open market settles within this time. */
    private static final long SETTLES_WITHIN_S = 26 * Amounts.HOUR_S;

    private static final int WHOLE_PERCENT = 100;

    /** Books the exchange's answer to a hold of the buyer's rent, or of the provider's deposit. */
    void onHold(Conversion conversion, Lease lease, Escrow.Movement hold, boolean isAccepted) {
        long micros = isAccepted ? hold.micros() : 0;
        if (hold.accountId() == conversion.seller) {
            leases.journal.confirmHold(Purpose.BOND, Held.deposit(conversion), micros);
        } else {
            leases.journal.leases().finishHold(lease, lease.accountId, micros);
        }
    }

    /** Gives up the lease, and returns both sides' money. */
    void reject(Conversion conversion, Lease lease, String reason) {
        conversionSecurity.release(conversion);
        leases.reject(lease, reason);
    }

    /** Asks for the deposit in place of the whole rent, if closing the futures will free enough. Returns whether it has. */
    boolean holdDeposit(Conversion conversion, Lease lease, InstrumentView future) {
        if (conversion.dueByS > 0
                || conversion.buyerHedgeMicros == null
                || grid.settings.releaseFeePercent() >= WHOLE_PERCENT
                || freeAfterMicros(conversion, future) < rentMicros(lease)) {
            return false;
        }
        conversion.dueByS = Math.clamp(lease.startS, grid.nowS() + SETTLES_WITHIN_S, grid.nowS() + MAX_WAIT_S);
        long firstMicros = lease.valueMicros(lease.startS, conversion.dueByS);
        hold(lease, firstMicros + feeMicros(rentMicros(lease) - firstMicros));
        return true;
    }

    /** An estimate, which shares the margin equally among all lots. A wrong one costs the buyer hours, and the provider gets the fee. */
    private long freeAfterMicros(Conversion conversion, InstrumentView future) {
        Currency currency = grid.settings.currency();
        AccountView buyer = grid.runtime.venue().accounts().get(conversion.buyer);
        long heldLots = Math.max(1, buyer.position(future).lots());
        long allLots = Math.max(
                heldLots,
                buyer.positions().stream()
                        .mapToLong(position -> Math.abs(position.lots()))
                        .sum());
        long unsettledMicros = (conversion.indexMicros - buyer.position(future).sessionPriceMicros())
                * future.spec.unitsPerLot()
                * conversion.lots;
        return buyer.equityMicros(currency)
                - buyer.position(future).floatingMicros() / heldLots * conversion.lots
                + unsettledMicros
                - buyer.requirementMicros(currency) / allLots * (allLots - conversion.lots);
    }

    /** Reserves the lease of a conversion that is done, or starts to collect what it lacks. */
    void begin(Conversion conversion, Lease lease) {
        if (conversion.dueByS > 0) {
            grid.note(
                    lease,
                    "waits for %s of its rent, which is held as it becomes free, until %s"
                            .formatted(Amounts.decimal(dueMicros(lease)), Instant.ofEpochSecond(conversion.dueByS)));
            if (conversion.dueByS > lease.startS) {
                lease.awaitRent(true);
                grid.leaseStates.move(lease, LeaseState.RESERVED);
            }
            collect(conversion);
        } else {
            reserve(conversion, lease);
        }
    }

    boolean isDue(Conversion conversion) {
        return conversion.collectS > 0 && conversion.collectS <= grid.nowS() && conversion.dueByS > 0;
    }

    /** Holds as much of the missing rent as the buyer has free. */
    void collect(Conversion conversion) {
        Lease lease = grid.leases.get(conversion.leaseId);
        conversion.collectS = Math.min(grid.nowS() + RETRY_S, conversion.dueByS);
        if (lease == null || lease.isOver()) {
            conversion.dueByS = 0;
            conversionSecurity.release(conversion);
        } else if (lease.pendingMicros == 0) {
            Currency currency = grid.settings.currency();
            AccountView buyer = grid.runtime.venue().accounts().get(conversion.buyer);
            long freeMicros = Math.min(
                    buyer.balanceMicros(currency), buyer.coverMicros(currency) - buyer.requirementMicros(currency));
            if (freeMicros > 0) {
                hold(lease, Math.min(freeMicros, dueMicros(lease)));
            } else {
                review(conversion, lease);
            }
        }
    }

    /** Reserves the lease once its rent is held. At the deadline it keeps the hours that are paid for, and releases the others. */
    void review(Conversion conversion, Lease lease) {
        if (dueMicros(lease) <= 0) {
            reserve(conversion, lease);
        } else if (grid.nowS() >= conversion.dueByS) {
            long hourMicros = Amounts.valueMicros(lease.priceMicros(), lease.units, Amounts.HOUR_S);
            long droppedHours = Math.ceilDiv(dueMicros(lease), hourMicros - feeMicros(hourMicros));
            long endS = Math.max(lease.payableS, lease.endS - droppedHours * Amounts.HOUR_S);
            String reason = "the rent from " + Instant.ofEpochSecond(endS) + " on was not paid in time";
            settlement.payFee(
                    lease,
                    Math.min(lease.heldMicros, feeMicros(lease.valueMicros(endS, lease.endS))),
                    endS,
                    lease.endS);
            if (endS == lease.startS) {
                conversion.dueByS = 0;
                reject(conversion, lease, reason);
            } else {
                grid.note(lease, reason);
                leases.cut(lease, endS);
                settlement.releaseSurplus(lease);
                reserve(conversion, lease);
            }
        }
    }

    private void reserve(Conversion conversion, Lease lease) {
        conversion.dueByS = 0;
        if (!lease.awaitsRent) {
            grid.leaseStates.move(lease, LeaseState.RESERVED);
        }
        lease.awaitRent(false);
        FirmContract contract = rules.makeFirm(lease, conversion);
        leases.journal.fund(
                Purpose.BOND,
                Held.deposit(conversion),
                Held.security(contract, contract.provider),
                conversion.depositMicros);
    }

    private void hold(Lease lease, long micros) {
        leases.journal.leases().requestHold(Escrow.Kind.CONVERSION, lease, micros);
    }

    private long feeMicros(long valueMicros) {
        return valueMicros * grid.settings.releaseFeePercent() / WHOLE_PERCENT;
    }

    private static long rentMicros(Lease lease) {
        return lease.valueMicros(lease.startS, lease.endS);
    }

    private static long dueMicros(Lease lease) {
        return lease.valueMicros(lease.settledS, lease.endS) - lease.heldMicros;
    }
}
