package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;

/** Follows each lease's money from its quote through its bill to the cash that buyer, provider and venue exchange. */
record Bills(Scene scene) implements Check {
    /** Reading all bills is costly, and a wrong one stays wrong. */
    private static final int EVERY_DAYS = 5;

    /** More than the deadline for reports and two dispute windows. */
    private static final long MAX_SETTLING_S = 2 * Draws.DAY_S;

    @Override
    public void daily() {
        if (!scene.isEvery(EVERY_DAYS) || !scene.history.wasCalm(scene.nowS(), scene.nowS())) {
            return;
        }
        Map<Long, CashFlows> flows = CashFlows.read(scene);
        BigDecimal percent = scene.world
                .staff()
                .read("public/grid.get_commission", "")
                .get("percent")
                .decimalValue();
        for (Customer customer : scene.world.customers()) {
            Map<Long, Charges> bills = Charges.read(scene.world, customer);
            for (Deal deal : scene.deals
                    .all()
                    .filter(each -> each.buyer == customer && !each.noted("set aside"))
                    .toList()) {

                Charges bill = bills.getOrDefault(deal.id(), new Charges());
                checkBill(deal, bill);
                if (!deal.hasLostHistory) {
                    checkPrice(deal, bill);
                    checkQuote(deal, bill);
                    checkGuarantee(deal, bill);
                    checkCash(deal, bill, flows.getOrDefault(deal.id(), CashFlows.NONE), percent);
                }
            }
        }
    }

    private void checkBill(Deal deal, Charges bill) {
        LeaseView lease = deal.view;
        if (Money.differs(bill.gross().subtract(bill.credits), lease.billed())) {
            scene.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "bill-differs-from-lease",
                    deal,
                    "shows %s as billed, and the bill has %s less %s"
                            .formatted(lease.billed(), bill.gross(), bill.credits));
        }
        if (deal.isOpen() ? bill.unitS > lease.usedS() : bill.unitS != lease.usedS()) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "bill-differs-from-usage",
                    deal,
                    "used %s unit-seconds, and the bill has %s".formatted(lease.usedS(), bill.unitS));
        }
        long dueS = scene.nowS() - MAX_SETTLING_S;
        long recentS = lease.gpus() * Math.clamp(lease.endS() - dueS, 0, MAX_SETTLING_S);
        boolean isLate = lease.endS() < dueS || !deal.isDisk() && bill.unitS < lease.usedS() - recentS;
        if (isLate
                && deal.isOpen()
                && !lease.disputed()
                && lease.notes().stream()
                        .noneMatch(note -> note.timeS() > dueS && note.text().contains("dispute"))
                && scene.history.wasCalm(dueS, scene.nowS())) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "rent-overdue",
                    deal,
                    "is " + lease.state() + ", with hours that are unsettled after two days");
        }
    }

    private void checkPrice(Deal deal, Charges bill) {
        // A renewal can take a discount, and a moved lease a lower price, that came and went between two readings.
        boolean hasUnseenPrices = deal.noted("bought in")
                || deal.noted("preempted")
                || deal.noted("extended")
                        && !deal.isDisk()
                        && scene.history.calls("sell", "set_falling_price").anyMatch(call -> call.params()
                                .has("cluster_id"));
        if (!hasUnseenPrices && !isPricedWithin(bill.usage, deal.prices, bill.unitS)) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "wrong-rent",
                    deal,
                    "is billed %s for %s unit-seconds at %s".formatted(bill.usage, bill.unitS, deal.prices));
        }
    }

    private static boolean isPricedWithin(BigDecimal amount, NavigableSet<BigDecimal> prices, long unitS) {
        return !Money.exceeds(amount, Money.value(prices.last(), unitS))
                && !Money.exceeds(Money.value(prices.first(), unitS), amount);
    }

    private void checkQuote(Deal deal, Charges bill) {
        if (deal.maxPrice != null && Money.exceeds(bill.usage, Money.value(deal.maxPrice, bill.unitS))) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "rent-above-quote",
                    deal,
                    "was quoted at %s, and is billed %s for %s unit-seconds"
                            .formatted(deal.maxPrice, bill.usage, bill.unitS));
        }
        if (deal.maxTotal != null && Money.exceeds(bill.gross().add(deal.view.held()), deal.maxTotal)) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "total-above-quote",
                    deal,
                    "was to cost at most %s, but %s is billed and %s held"
                            .formatted(deal.maxTotal, bill.gross(), deal.view.held()));
        }
    }

    /** A guaranteed lease is credited for lost time beyond 0.1 %, and for no more than was lost or announced as maintenance. */
    private void checkGuarantee(Deal deal, Charges bill) {
        LeaseView lease = deal.view;
        if (lease.tier() != Tier.GUARANTEED
                || deal.isOpen()
                || !deal.isOfMachines()
                || deal.isOfContract
                || scene.isOfJob(lease)
                || deal.noted("dispute")
                || deal.noted("bought in")) {
            return;
        }
        long soldS = lease.gpus() * (lease.endS() - lease.startS());
        long lostS = soldS - lease.usedS();
        // A provider that gives its buyer a reason to leave owes the rise on the released hours.
        long creditableS = lostS + (bill.fees.signum() == 0 ? deal.releasedUnitS : 0);
        BigDecimal forMaintenance = Money.percent(
                Money.value(deal.prices.last(), lease.gpus() * deal.maintenanceS()),
                scene.world
                        .staff()
                        .read("public/grid.get_info", "")
                        .get("release_fee_percent")
                        .decimalValue());
        BigDecimal returned = mayPayRelativeByCard(deal) ? bill.usage : BigDecimal.ZERO;
        long unbegunS = lease.gpus() * (scene.history.heardS(lease.startS(), lease.endS()) - lease.startS());
        boolean isOwed = lostS - unbegunS > soldS / 100 + Draws.HOUR_S;
        if (isOwed && bill.credits.signum() == 0
                || Money.exceeds(
                        bill.credits,
                        Money.value(deal.prices.last(), creditableS)
                                .add(forMaintenance)
                                .add(returned))) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "wrong-credit",
                    deal,
                    "lost %s of %s GPU-seconds at %s, and is credited %s"
                            .formatted(lostS, soldS, deal.prices, bill.credits));
        }
    }

    private void checkCash(Deal deal, Charges bill, CashFlows cash, BigDecimal percent) {
        Set<Customer> providers = providersOf(deal);
        List<Deal> sources = resaleSources(deal);
        if (hasOtherFlows(deal, providers, sources)) {
            return;
        }
        // The venue's card account stands in for a buyer who has paid by card.
        IntPredicate buyer = id -> id == deal.buyer.accountId()
                || id > 0 && scene.world.allCustomers().stream().noneMatch(each -> each.accountId() == id);
        Map<Integer, BigDecimal> boughtRent = scene.history.boughtRent(providers);
        boolean hasTitles = providers.stream().anyMatch(scene.history::hasTitles);
        // The card account also pays a reseller's loss, under the number of the hours that were bought with cash.
        boolean isCardSellers = !sources.isEmpty()
                && cash.paidBy(id -> id == deal.buyer.accountId()).compareTo(bill.gross()) == 0;
        BigDecimal paid = isCardSellers ? bill.gross() : cash.paidBy(buyer);
        boolean mayOwnGpus = hasTitles && scene.history.ownsTitles(deal.buyer);
        // A buyer who has bought this provider's rent pays up to that much to itself.
        BigDecimal ownRent = boughtRent.getOrDefault(deal.buyer.accountId(), BigDecimal.ZERO);
        if (Money.exceeds(paid, bill.gross()) || Money.exceeds(bill.gross(), paid.add(ownRent)) && !mayOwnGpus) {
            scene.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "payment-differs-from-bill",
                    deal,
                    "is billed %s, and its buyer paid %s".formatted(bill.gross(), paid));
        }
        if (mayOwnGpus
                || ownRent.signum() > 0
                        && (Money.differs(paid, bill.gross())
                                || cash.paidBy(id -> id == deal.buyer.accountId())
                                                .compareTo(paid)
                                        != 0)) {
            return;
        }
        // Resold hours are bought with cash, so the card account then stands in for their seller.
        BigDecimal repaid = cash.paidTo(sources.isEmpty() ? buyer : id -> id == deal.buyer.accountId());
        if (Money.exceeds(repaid, bill.credits)
                || Money.exceeds(bill.credits, repaid)
                        && isCreditCollectable(deal, providers, sources)
                        && Money.exceeds(bill.credits, repaid.add(deal.buyer.estateClaims()))) {
            scene.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "credit-differs-from-bill",
                    deal,
                    "is credited %s, and its buyer got %s".formatted(bill.credits, repaid));
        }
        if (!deal.noted("bought in")) {
            IntPredicate provider = id -> providers.stream().anyMatch(each -> each.accountId() == id)
                    || boughtRent.containsKey(id) && !buyer.test(id);
            if (sources.isEmpty()) {
                checkShares(deal, bill, cash, hasTitles ? buyer.negate().and(id -> id > 0) : provider, percent);
            } else if (!hasTitles && sources.stream().noneMatch(source -> provider.test(source.buyer.accountId()))) {
                checkResale(deal, bill, cash.paidTo(provider), sources, percent);
            }
        }
    }

    private Set<Customer> providersOf(Deal deal) {
        return scene.clusters.all().stream()
                .filter(cluster -> cluster.name.equals(deal.view.provider())
                        || deal.noted("bought in")
                        || deal.noted("started on " + cluster.name)
                        || cluster.engine.truth().deliveredUnitS(deal.id(), deal.view.startS(), deal.view.endS()) > 0)
                .map(cluster -> cluster.owner)
                .collect(Collectors.toSet());
    }

    /** Whether the buyer also pays itself under the lease's number, or pays for something else. */
    private boolean hasOtherFlows(Deal deal, Set<Customer> providers, List<Deal> sources) {
        return providers.contains(deal.buyer)
                || sources.stream().anyMatch(source -> source.buyer == deal.buyer)
                || scene.history
                        .callsOn(deal.id(), "match_energy", "offset_emissions")
                        .findAny()
                        .isPresent()
                || isBoughtBack(deal)
                || mayPayRelativeByCard(deal);
    }

    /** A buyer who rents its own resold hours also pays its loss as their seller. */
    private boolean isBoughtBack(Deal deal) {
        return scene.history
                .callsOf(deal.buyer, "resell")
                .anyMatch(call -> call.params().has("price")
                        && call.params().get("price").decimalValue().compareTo(deal.view.price()) == 0
                        && deal.view.endS() <= call.result().path("end_s").asLong(0));
    }

    /** Card money returns to the buyer, as a credit, if its provider turns out to be related. */
    private boolean mayPayRelativeByCard(Deal deal) {
        return deal.buyer.is(Trait.RELATED)
                && scene.history.callsOf(deal.buyer, "pay_by_card").findAny().isPresent();
    }

    /** A contract's credits are paid under its own number, and those of a provider without cash stay owed. */
    private boolean isCreditCollectable(Deal deal, Set<Customer> providers, List<Deal> sources) {
        return deal.maxTotal != null
                && !deal.isOfContract
                && sources.isEmpty()
                && providers.stream()
                        .allMatch(provider -> provider.hasLeft()
                                || provider.api()
                                                .read(GRID + "get_fleet", "")
                                                .get("owed")
                                                .decimalValue()
                                                .signum()
                                        == 0);
    }

    private void checkShares(Deal deal, Charges bill, CashFlows cash, IntPredicate provider, BigDecimal percent) {
        BigDecimal commission = Money.percent(bill.usage, percent);
        BigDecimal taken = cash.paidTo(id -> id < 0);
        // A principal also keeps back up to the lease's tax, and sets off that of refunds and of contracts'
        // adjustments.
        boolean hasSetOffs = isPrincipal()
                && scene.history.calls("dispute_fee", "accept_answer").findAny().isPresent();
        // A converted lease has its contract's number, under which its provider also compensates later buyers.
        BigDecimal received = new CashFlows(cash.payments().stream()
                        .filter(each -> !deal.noted("converted from")
                                || each.payerId() == deal.buyer.accountId()
                                || !provider.test(each.payerId()))
                        .toList())
                .paidTo(provider);
        boolean isWrongShare = Money.exceeds(commission, taken)
                || Money.exceeds(taken, commission.add(isPrincipal() ? bill.tax : BigDecimal.ZERO));
        if (isWrongShare && !hasSetOffs || Money.differs(received, bill.gross().subtract(taken))) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "wrong-payout",
                    deal,
                    "is billed %s and fees of %s, of which the provider got %s and the venue %s"
                            .formatted(bill.usage, bill.fees, received, taken));
        }
    }

    private boolean isPrincipal() {
        return "principal".equals(TaxArea.role(scene.world.setup()));
    }

    /** The provider gets the price at which it sold the hours, whatever they were resold for. */
    private void checkResale(Deal deal, Charges bill, BigDecimal received, List<Deal> sources, BigDecimal percent) {
        List<BigDecimal> prices = Stream.concat(sources.stream(), Stream.of(deal))
                .flatMap(each -> each.prices.stream())
                .toList();
        NavigableSet<BigDecimal> netPrices = prices.stream()
                .map(price -> price.subtract(Money.percent(price, percent)))
                .collect(Collectors.toCollection(TreeSet::new));
        // Of hours that are released for a fee, the resellers keep their gain or loss.
        BigDecimal maxTax = isPrincipal() ? received.multiply(TaxArea.MAX_RATE) : BigDecimal.ZERO;
        long releasedUnitS = bill.fees.signum() > 0 ? deal.releasedUnitS : 0;
        if (prices.stream()
                .map(first -> Money.value(deal.view.price().subtract(first), releasedUnitS))
                .map(gain -> received.add(gain).subtract(bill.fees))
                .allMatch(rent -> Money.exceeds(rent, Money.value(netPrices.last(), bill.unitS))
                        || Money.exceeds(Money.value(netPrices.first(), bill.unitS), rent.add(maxTax)))) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "wrong-payout",
                    deal,
                    "earned its provider %s for %s GPU-seconds at %s".formatted(received, bill.unitS, netPrices),
                    "resold");
        }
    }

    /** A contract's number is not that of a buyer's lease, so its paid months stand for it. */
    private Stream<Deal> offered(long id) {
        Deal deal = scene.deals.of(id);
        return deal.view != null && deal.isOfMachines()
                ? Stream.of(deal)
                : scene.deals.all().filter(month -> month.isOfContract && month.id() > id);
    }

    /** The leases from which this one's hours may have been resold. A buyer is not told. */
    private List<Deal> resaleSources(Deal deal) {
        List<Deal> sources = scene.history
                .calls("sell", "resell", "set_idle_floor")
                .filter(call -> call.params().has("lease_id") && !deal.isDisk() && !scene.isOfJob(deal.view))
                .filter(call -> call.result().path("start_s").asLong(0) <= deal.view.startS()
                        && deal.view.startS() < call.result().path("end_s").asLong(Long.MAX_VALUE))
                .flatMap(call -> offered(call.params().get("lease_id").asLong()))
                .filter(source -> source.view != null
                        && source.id() < deal.id()
                        && source.view.provider().equals(deal.view.provider()))
                .toList();
        return sources.stream().allMatch(source -> source.buyer == deal.buyer) ? List.of() : sources;
    }
}
