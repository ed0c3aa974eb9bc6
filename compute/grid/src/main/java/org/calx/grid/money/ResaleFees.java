package org.calx.grid.money;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.calx.grid.internal.money.LeaseMoney;
import org.calx.grid.internal.money.PaymentCause;
import org.calx.grid.internal.money.PaymentCause.Purpose;
import org.calx.grid.internal.money.Sale;
import org.calx.grid.internal.state.ContractValue;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;

/** Pays for resold hours that are released. Each reseller ends as if they had been delivered, and the provider, who has them back, gets less. */
record ResaleFees(Grid grid, Escrow escrow, Bills bills) {
    private static final String FLOW = "FEE ";

    /** @param feeMicros what the buyer pays in all */
    void pay(Lease lease, long feeMicros, long fromS) {
        PaymentCause fee = PaymentCause.ofLease(lease.id, Purpose.FEE).during(fromS, lease.endS, 0);
        PaymentCause cover = PaymentCause.ofLease(lease.id, Purpose.COVER).during(fromS, lease.endS, 0);
        Placement placement = lease.current(fromS).getFirst();
        Map<Shares.Route, Long> totals =
                new TreeMap<>(Comparator.comparingInt(Shares.Route::payer).thenComparingInt(Shares.Route::payee));
        totals.putAll(Shares.rates(lease, placement, lease.priceMicros()));
        totals.replaceAll((_, rate) -> ContractValue.valueMicros(rate, lease.units * (lease.endS - fromS)));
        long rentMicros = totals.entrySet().stream()
                .filter(total -> total.getKey().payer() == Shares.BUYER)
                .mapToLong(Map.Entry::getValue)
                .sum();
        totals.merge(new Shares.Route(Shares.BUYER, placement.payee), feeMicros - rentMicros, Long::sum);
        Proceeds proceeds = new Proceeds(grid, escrow, bills, lease);
        Sale sale = bills.sale(lease, Bills.Kind.FEE, grid.nowS(), 0);
        totals.forEach((route, micros) -> {
            int payer = takeFrom(lease, route, micros);
            if (route.payer() == Shares.BUYER) {
                proceeds.payFee(sale, payer, route.payee(), micros, fee);
            } else {
                proceeds.payFee(proceeds.cover(grid.nowS()), payer, route.payee(), micros, cover);
                bills.earn(payer, -micros);
            }
        });
        bills.charge(lease, Bills.Kind.FEE, fromS, lease.endS, 0, feeMicros, sale);
    }

    /** What an account has received of a resold lease's fee. */
    static long receivedMicros(Lease lease, int accountId) {
        return lease.paidMicros.getOrDefault(FLOW + accountId, 0L);
    }

    /** Returns the payer's account. */
    private int takeFrom(Lease lease, Shares.Route route, long micros) {
        LeaseMoney money = new LeaseMoney(grid);
        String flow = FLOW + route.payee();
        if (route.payer() == Shares.BUYER) {
            money.payFromHeld(lease, flow, micros);
            return lease.accountId;
        }
        if (route.payer() == Shares.SELLER) {
            money.payFromCover(lease, flow, micros);
            return lease.seller;
        }
        Lease.Reseller reseller = lease.resellers.get(route.payer());
        money.payFromReseller(lease, reseller, flow, micros);
        return reseller.accountId;
    }
}
