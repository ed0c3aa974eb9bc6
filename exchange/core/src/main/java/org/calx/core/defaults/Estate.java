package org.calx.core.defaults;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.calx.core.clearing.Clearing;
import org.calx.core.clearing.Holds;
import org.calx.core.clearing.Seizures;
import org.calx.core.member.Members;
import org.calx.model.Currency;

/**
 * Everything that a defaulter has at the venue: its own account, its house subaccounts, and what it has advanced to clients. Only its fund
 * contribution in the currency of the debt is left to the {@link Waterfall}.
 */
public final class Estate {
    private final Clearing clearing;
    private final Seizures seizures;
    private final Members members;
    private final Holds holds;
    private final IntPredicate isTrading;
    private final int defaulterId;
    private final Currency currency;

    /** @param isTrading whether an account has positions, orders or deliveries */
    public Estate(
            Clearing clearing,
            Members members,
            Holds holds,
            IntPredicate isTrading,
            int defaulterId,
            Currency currency) {
        this.clearing = clearing;
        this.members = members;
        this.holds = holds;
        this.isTrading = isTrading;
        this.defaulterId = defaulterId;
        this.currency = currency;
        seizures = clearing.collateral().seizures();
    }

    /** Pays as much of the debt as can be paid now, from the defaulter's own account first. */
    public void collect() {
        collect(0);
    }

    /** The same until the defaulter also has this much for other creditors. */
    public void collect(long targetMicros) {
        fill(defaulterId, targetMicros);
        for (int accountId : subaccountIds()) {
            long lackingMicros = targetMicros - clearing.equityMicros(defaulterId, currency);
            if (lackingMicros > 0) {
                fill(accountId, lackingMicros);
                long micros = Math.clamp(availableMicros(accountId, currency), 0, lackingMicros);
                members.payInDefault(accountId, defaulterId, currency, micros);
            }
        }
    }

    /** What the debt exceeds the defaulter's fund contribution by: the part that others would bear. */
    public long shortfallMicros() {
        return Math.max(0, debtMicros() - clearing.defaultFund().contributionMicros(defaulterId, currency));
    }

    private long debtMicros() {
        return Math.max(0, -clearing.equityMicros(defaulterId, currency));
    }

    private List<Integer> subaccountIds() {
        return members.accountsOf(defaulterId).stream()
                .filter(id -> !members.isClient(id))
                .toList();
    }

    /** Raises what an account has in the debt's currency towards a target, from that currency first. */
    private void fill(int accountId, long targetMicros) {
        raise(accountId, currency, targetMicros);
        for (Currency other : Currency.values()) {
            long lackingMicros = targetMicros - availableMicros(accountId, currency);
            if (other != currency && lackingMicros > 0) {
                // Without an exchange rate this still nets a debt in that currency, so that two debts never wait for
                // each other.
                long costMicros = seizures.costMicros(other, currency, lackingMicros);
                raise(accountId, other, costMicros);
                long soldMicros = Math.min(costMicros, availableMicros(accountId, other));
                if (soldMicros > 0) {
                    seizures.exchange(accountId, other, soldMicros, currency);
                }
            }
        }
    }

    /** The same within one currency. Collateral stays while it backs a subaccount's positions. */
    private void raise(int accountId, Currency of, long targetMicros) {
        clearing.payments().returnPending(accountId, of, targetMicros - availableMicros(accountId, of));
        if (!needsMargin(accountId)) {
            seizures.raise(accountId, of, targetMicros);
        }
        if (accountId != defaulterId || of != currency) {
            long contribution = clearing.defaultFund().contributionMicros(accountId, of);
            long refund = Math.clamp(targetMicros - availableMicros(accountId, of), 0, contribution);
            if (refund > 0) {
                clearing.defaultFund().setContribution(accountId, of, contribution - refund);
            }
        }
        for (int clientId : members.accountsOf(accountId)) {
            long micros = Math.clamp(targetMicros - availableMicros(accountId, of), 0, recoverableMicros(clientId, of));
            if (micros > 0) {
                members.payInDefault(clientId, accountId, of, micros);
            }
        }
    }

    private boolean needsMargin(int accountId) {
        return accountId != defaulterId && isTrading.test(accountId);
    }

    /** Without positions, gains that are not settled or not due yet are certain, and count too. */
    private long availableMicros(int accountId, Currency of) {
        return needsMargin(accountId)
                ? clearing.transfers().freeMicros(accountId, of)
                : clearing.equityMicros(accountId, of);
    }

    /** The part of its advances that the member could take back from a client's free cash. */
    private long recoverableMicros(int clientId, Currency of) {
        long advancedMicros = members.advancedMicros(clientId, of);
        return advancedMicros == 0
                ? 0
                : Math.min(advancedMicros, clearing.transfers().freeMicros(clientId, of));
    }

    /** Whether anything is left that {@link #collect} could not turn into cash. */
    public boolean hasAssets() {
        return Stream.concat(Stream.of(defaulterId), subaccountIds().stream()).anyMatch(this::hasAssets);
    }

    private boolean hasAssets(int accountId) {
        return needsMargin(accountId)
                || holds.hasHeldCash(accountId)
                || seizures.isAnyLeft(accountId)
                || clearing.payments().hasPending(accountId)
                || Arrays.stream(Currency.values()).anyMatch(of -> hasMoney(accountId, of));
    }

    private boolean hasMoney(int accountId, Currency of) {
        boolean isInWaterfall = accountId == defaulterId && of == currency;
        return clearing.equityMicros(accountId, of) > 0
                || !isInWaterfall && clearing.defaultFund().contributionMicros(accountId, of) > 0
                || members.accountsOf(accountId).stream().anyMatch(clientId -> recoverableMicros(clientId, of) > 0);
    }
}
