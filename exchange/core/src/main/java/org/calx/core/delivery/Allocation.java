package org.calx.core.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.calx.core.clearing.Transfers.Holder;

/** Lots that one seller delivers to one buyer. */
record Allocation(int buyerId, int sellerId, long lots) {

    /** Pairs the largest positions first, of equal ones the lower account: fewer pairs than holders, and few sellers for a buyer. */
    static List<Allocation> of(List<Holder> buyers, List<Holder> sellers) {
        Comparator<Holder> largestFirst = Comparator.comparingLong(holder -> -Math.abs(holder.lots()));
        List<Holder> inTurn = sellers.stream().sorted(largestFirst).toList();
        List<Allocation> pairs = new ArrayList<>();
        int seller = -1;
        long offered = 0;
        for (Holder buyer : buyers.stream().sorted(largestFirst).toList()) {
            long wanted = buyer.lots();
            while (wanted > 0) {
                if (offered == 0) {
                    offered = -inTurn.get(++seller).lots();
                }
                long lots = Math.min(wanted, offered);
                pairs.add(new Allocation(buyer.accountId(), inTurn.get(seller).accountId(), lots));
                wanted -= lots;
                offered -= lots;
            }
        }
        return pairs;
    }
}
