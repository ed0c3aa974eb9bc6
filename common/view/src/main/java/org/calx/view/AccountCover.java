package org.calx.view;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.calx.margin.internal.Backing;
import org.calx.margin.internal.Guarantee;
import org.calx.margin.internal.NetPosition;
import org.calx.model.CollateralOrder.SetContractHedge;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.Side;

/** What covers an account besides its cash and securities: guarantees, contracts' secured gains, and options that repay a loss. */
public final class AccountCover {
    private final AccountView account;
    private final Accounts accounts;

    AccountCover(AccountView account, Accounts accounts) {
        this.account = account;
        this.accounts = accounts;
    }

    /** Its guarantees, contracts and stress calls. */
    public Backing backing() {
        return accounts.backings.of(account.accountId);
    }

    /** The guarantees that it has received or given. */
    public List<Guarantee> guarantees() {
        return accounts.backings.guarantees().stream()
                .filter(each -> each.accountId() == account.accountId || each.guarantorId() == account.accountId)
                .toList();
    }

    /** The accounts to which it has given a guarantee. */
    public List<Integer> guaranteedAccountIds() {
        return guarantees().stream()
                .filter(each -> each.guarantorId() == account.accountId)
                .map(Guarantee::accountId)
                .toList();
    }

    /** The sum of the guarantees that it has given. */
    public long givenMicros(Currency currency) {
        return backing().givenMicros(currency);
    }

    /** An empty position in a product at the view's prices, with the contracts of a backing. */
    public NetPosition emptyPosition(ProductView product, Backing backing) {
        NetPosition position = new NetPosition(new ListedPrices(accounts.listings));
        long fixingMicros =
                product.fixings.last().map(last -> last.fixing().priceMicros()).orElse(0L);
        position.begin(product.stressMargin(), product.spec, product.parameters(), fixingMicros, backing);
        return position;
    }

    /** Equity with contracts' secured gains, and without an overdraft that options are certain to repay. */
    public long equityMicros(Currency currency) {
        long micros = account.equityMicros(currency) + backing().gainMicros(currency);
        return micros >= 0 ? micros : Math.min(0, micros + certainGainMicros(currency));
    }

    /** What a margin call asks for; not above 0 for nothing. */
    public long missingMicros(Currency currency) {
        return Math.max(account.requirementMicros(currency) - account.coverMicros(currency), -equityMicros(currency));
    }

    /**
     * What the account must pay in before it may sell a firm contract's rent or hours, because the contract backs its futures.
     *
     * @param requiredMicros the larger of its margin and stress margin now
     */
    public long lackingWithoutMicros(long contractId, Currency currency, long requiredMicros) {
        long backedMicros = backing().contracts().stream()
                        .filter(each -> each.contractId() == contractId)
                        .mapToLong(SetContractHedge::gainMicros)
                        .sum()
                + sumMicros(currency, backing().withoutContract(contractId), NetPosition::worstMicros)
                - sumMicros(currency, backing(), NetPosition::worstMicros);
        if (backedMicros <= 0) {
            return 0;
        }
        return Math.max(0, requiredMicros + backedMicros - account.coverMicros(currency));
    }

    private long certainGainMicros(Currency currency) {
        return sumMicros(currency, Backing.NONE, NetPosition::certainGainMicros);
    }

    private long sumMicros(Currency currency, Backing backing, ToLongFunction<NetPosition> figure) {
        Map<InstrumentView, long[]> workingLots = new HashMap<>();
        account.positions().forEach(position -> addLots(workingLots, position.instrument(), Side.BUY, 0));
        account.openOrders()
                .forEach(order -> addLots(workingLots, order.instrument, order.side, order.remainingLots()));
        Map<ProductView, NetPosition> positions = new HashMap<>();
        workingLots.forEach((instrument, lots) -> {
            ProductView product = instrument.product;
            if (product.spec.currency() == currency
                    && product.stressMargin().isOn()
                    && product.follows(ProtocolVersion.KEPT_PROMISES)) {
                positions
                        .computeIfAbsent(product, _ -> emptyPosition(product, backing))
                        .add(
                                instrument.spec.instrumentId(),
                                account.position(instrument).lots(),
                                lots[Side.BUY.ordinal()],
                                lots[Side.SELL.ordinal()]);
            }
        });
        return positions.values().stream().mapToLong(figure).sum();
    }

    private static void addLots(Map<InstrumentView, long[]> bySide, InstrumentView instrument, Side side, long lots) {
        if (instrument.legs().isEmpty()) {
            bySide.computeIfAbsent(instrument, _ -> new long[2])[side.ordinal()] += lots;
        } else {
            addLots(
                    bySide,
                    instrument.legs().getFirst(),
                    side,
                    lots * instrument.spec.spread().firstLots());
            addLots(
                    bySide,
                    instrument.legs().getLast(),
                    side.opposite(),
                    lots * instrument.spec.spread().secondLots());
        }
    }
}
