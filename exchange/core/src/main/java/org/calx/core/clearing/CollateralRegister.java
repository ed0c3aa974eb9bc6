package org.calx.core.clearing;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.Margins;
import org.calx.core.position.Recount;
import org.calx.margin.ConcentrationCaps;
import org.calx.model.Currency;

/**
 * Who has deposited what, and what it counts for. That is kept for each account and currency, so that an order reads one number; it is counted
 * anew when a deposit, a price or terms change, when the account pays in or out, and at its daily settlement.
 */
final class CollateralRegister {
    final TreeMap<Integer, CollateralKind> kinds = new TreeMap<>();

    private final Ledger ledger;
    private final Margins margins;
    private final ExchangeEvents events;

    /** What all of it counts for, what does of the kinds that no product excludes, the cash that caps were held against, and what was told last. */
    private final long[] counted;

    private final long[] apart;
    private final long[] cash;
    private final long[] told;
    private final ObjIntConsumer<Currency> tellIfChanged = this::tellIfChanged;

    CollateralRegister(int maxAccounts, Ledger ledger, Margins margins, ExchangeEvents events) {
        this.ledger = ledger;
        this.margins = margins;
        this.events = events;
        int size = (maxAccounts + 1) * Currency.count();
        counted = new long[size];
        apart = new long[size];
        cash = new long[size];
        told = new long[size];
    }

    private static int index(int accountId, Currency currency) {
        return accountId * Currency.count() + currency.ordinal();
    }

    /** What an account's collateral counts for. */
    long countedMicros(int accountId, Currency currency) {
        int index = index(accountId, currency);
        // Most accounts have none, and most kinds count for every product.
        return counted[index] == apart[index] || !isAnyExcluded(accountId, currency) ? counted[index] : apart[index];
    }

    /** What it counts for once the account must hold something for the product. */
    long countedMicros(int accountId, Currency currency, int productId) {
        if (kinds.isEmpty()) {
            return 0;
        }
        int index = index(accountId, currency);
        return counted[index] == apart[index] || !isExcludedBy(accountId, currency, productId)
                ? countedMicros(accountId, currency)
                : apart[index];
    }

    private boolean isAnyExcluded(int accountId, Currency currency) {
        for (CollateralKind kind : kinds.values()) {
            if (kind.terms.covers() == currency && kind.faceMicros(accountId) != 0) {
                for (int productId : kind.excludedProducts) {
                    if (margins.isExposed(accountId, productId)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private boolean isExcludedBy(int accountId, Currency currency, int productId) {
        for (CollateralKind kind : kinds.values()) {
            if (kind.terms.covers() == currency
                    && kind.faceMicros(accountId) != 0
                    && kind.excludedProducts.contains(productId)) {
                return true;
            }
        }
        return false;
    }

    /** What it would count for if the account had this cash. */
    long countedWithCashMicros(int accountId, Currency currency, long cashMicros) {
        return countMicros(accountId, currency, Math.max(0, cashMicros), areApart(accountId, currency), null, 0);
    }

    /** What it would count for if the account had deposited this much of a kind. */
    long countedWithFaceMicros(int accountId, CollateralKind kind, long faceMicros) {
        Currency currency = kind.terms.covers();
        long cashMicros = cash[index(accountId, currency)];
        return countMicros(accountId, currency, cashMicros, areApart(accountId, currency), kind, faceMicros);
    }

    private boolean areApart(int accountId, Currency currency) {
        return countedMicros(accountId, currency) != counted[index(accountId, currency)];
    }

    /** @param other a kind of which the account is taken to have another face amount, null for none */
    private long countMicros(
            int accountId,
            Currency currency,
            long cashMicros,
            boolean areApart,
            CollateralKind other,
            long otherFaceMicros) {
        long[] values = new long[kinds.size()];
        int[] shares = new int[values.length];
        int count = 0;
        for (CollateralKind kind : kinds.values()) {
            if (kind.terms.covers() == currency && !(areApart && !kind.excludedProducts.isEmpty())) {
                values[count] = kind.valueMicros(kind == other ? otherFaceMicros : kind.faceMicros(accountId));
            }
            shares[count++] = kind.terms.maxShareBps();
        }
        return ConcentrationCaps.countedMicros(cashMicros, values, shares);
    }

    /** Something has changed that the account's collateral depends on. */
    void recount(int accountId, Currency currency) {
        if (kinds.isEmpty()) {
            return;
        }
        int index = index(accountId, currency);
        boolean isHeld = isHeld(accountId, currency);
        if (isHeld || cash[index] != 0 || counted[index] != 0) {
            cash[index] = isHeld ? Math.max(0, ledger.balanceMicros(accountId, currency)) : 0;
            count(accountId, currency);
            margins.noteCash(accountId, currency);
        }
    }

    private void count(int accountId, Currency currency) {
        int index = index(accountId, currency);
        counted[index] = countMicros(accountId, currency, cash[index], false, null, 0);
        apart[index] = countMicros(accountId, currency, cash[index], true, null, 0);
    }

    private boolean isHeld(int accountId, Currency currency) {
        for (CollateralKind kind : kinds.values()) {
            if (kind.terms.covers() == currency && kind.faceMicros(accountId) != 0) {
                return true;
            }
        }
        return false;
    }

    /** The same for all who have deposited the kind. */
    void recount(CollateralKind kind) {
        for (int accountId : kind.faceMicros.keySet()) {
            recount(accountId, kind.terms.covers());
        }
    }

    /** Sets what an account has deposited of a kind, and tells it. */
    void setFace(int accountId, CollateralKind kind, long faceMicros) {
        if (faceMicros == 0) {
            kind.faceMicros.remove(accountId);
        } else {
            kind.faceMicros.put(accountId, faceMicros);
        }
        events.collateralChanged(accountId, kind.terms.kindId(), faceMicros);
        recount(accountId, kind.terms.covers());
    }

    /** Tells what has changed in the command at hand of what collateral counts for. */
    void endCommand() {
        if (!kinds.isEmpty()) {
            margins.forEachTouched(tellIfChanged);
        }
    }

    private void tellIfChanged(Currency currency, int accountId) {
        int index = index(accountId, currency);
        if ((counted[index] != 0 || told[index] != 0) && !margins.backlog().isStale(accountId)) {
            long now = countedMicros(accountId, currency);
            if (now != told[index]) {
                told[index] = now;
                events.collateralCounted(accountId, currency, now);
            }
        }
    }

    boolean isHeldBy(int accountId) {
        return kinds.values().stream().anyMatch(kind -> kind.faceMicros(accountId) != 0);
    }

    /** Tells an account's collateral again. @return how many rows */
    int tellOf(int accountId) {
        int rows = 0;
        // Images are told among orders: no object for nothing.
        if (kinds.isEmpty()) {
            return rows;
        }
        for (CollateralKind kind : kinds.values()) {
            if (kind.faceMicros(accountId) != 0) {
                events.collateralChanged(accountId, kind.terms.kindId(), kind.faceMicros(accountId));
                rows++;
            }
        }
        for (int code = 0; code < Currency.count(); code++) {
            long micros = told[index(accountId, Currency.of(code))];
            if (micros != 0) {
                events.collateralCounted(accountId, Currency.of(code), micros);
                rows++;
            }
        }
        return rows;
    }

    /** What belongs to an account and currency beside the kinds, as a snapshot has it. */
    interface Amounts {
        /** An account's, of which one is not zero. */
        void take(int accountId, Currency currency, long cashMicros, long toldMicros);
    }

    void forEachAmounts(Amounts visitor) {
        for (int index = 0; index < cash.length; index++) {
            if (cash[index] != 0 || told[index] != 0) {
                Currency currency = Currency.of(index % Currency.count());
                visitor.take(index / Currency.count(), currency, cash[index], told[index]);
            }
        }
    }

    void restore(int accountId, Currency currency, long cashMicros, long toldMicros) {
        int index = index(accountId, currency);
        cash[index] = cashMicros;
        told[index] = toldMicros;
    }

    /** Counts what everybody's counts for, after the kinds and amounts are read. */
    void endRestore() {
        for (CollateralKind kind : kinds.values()) {
            for (int accountId : kind.faceMicros.keySet()) {
                count(accountId, kind.terms.covers());
            }
        }
    }

    /** Counts it all from scratch. @throws IllegalStateException if something else is kept */
    void audit() {
        long[] sums = new long[Currency.count()];
        for (CollateralKind kind : kinds.values()) {
            for (Map.Entry<Integer, Long> entry : kind.faceMicros.entrySet()) {
                int accountId = entry.getKey();
                Currency currency = kind.terms.covers();
                int index = index(accountId, currency);
                long all = countMicros(accountId, currency, cash[index], false, null, 0);
                Recount.check(all, counted[index], "collateral of account", accountId);
                sums[kind.terms.asset().ordinal()] += kind.terms.isCash() ? entry.getValue() : 0;
            }
        }
        for (int code = 0; code < sums.length; code++) {
            long held = ledger.balanceMicros(HouseAccount.COLLATERAL, Currency.of(code));
            Recount.check(sums[code], held, "cash set aside as collateral", code);
        }
    }
}
