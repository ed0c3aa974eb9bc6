package org.calx.grid.state.parts;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.internal.Choosing.Admission;
import org.calx.grid.api.internal.Choosing.ProviderAccount;
import org.calx.grid.api.internal.Choosing.ProviderChoice;
import org.calx.grid.api.internal.Choosing.ProviderView;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.ProviderRecord;
import org.calx.service.account.Notice;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;

/** Which providers may receive a buyer's jobs and secrets: the operator admits them, and the buyer chooses among them. */
public final class Providers {
    private static final int HOUR_DECIMALS = 2;

    private final Grid grid;
    private boolean needsAdmission;

    /** Decides within this grid. */
    public Providers(Grid grid) {
        this.grid = grid;
    }

    /** Makes providers that join from now on wait for the operator. */
    public void requireAdmission() {
        needsAdmission = true;
    }

    /** Call it before an account's cluster is added. One that had a cluster before admissions existed stays. */
    public void onJoin(Account provider) {
        if (provider.admission == null) {
            boolean isNew = grid.clusters.open().stream().noneMatch(cluster -> cluster.accountId == provider.id);
            provider.admission = needsAdmission && isNew ? Admission.WAITING : Admission.ADMITTED;
        }
    }

    /** An account that no decision concerns counts as admitted. */
    public Admission admission(int accountId) {
        Account account = grid.accounts.get(accountId);
        return account == null || account.admission == null ? Admission.ADMITTED : account.admission;
    }

    /** Whether buyers get this cluster without naming it. */
    public boolean isAdmitted(Cluster cluster) {
        return admission(cluster.accountId) == Admission.ADMITTED;
    }

    /**
     * For the book and auctions, where a buyer cannot name the provider.
     *
     * @throws ApiException unless the cluster is admitted
     */
    public void requireAdmitted(Cluster cluster) {
        if (!isAdmitted(cluster)) {
            throw GridErrors.WRONG_STATE.because("the operator has not admitted provider " + cluster.id);
        }
    }

    /**
     * Checks an account that wants to sell machines.
     *
     * @throws org.calx.service.method.ApiException naming what stops its sales
     */
    public void requireMaySell(int accountId) {
        if (!grid.maySell(accountId)) {
            throw GridErrors.WRONG_STATE.because(
                    !grid.isActive(accountId)
                            ? "your account is restricted, and cannot sell"
                            : grid.account(accountId).owedMicros > 0
                                    ? "your account owes a refund or damages of "
                                            + Amounts.decimal(grid.account(accountId).owedMicros)
                                            + ", and cannot sell until it has paid"
                                    : "the operator has withdrawn your admission, so you cannot sell");
        }
    }

    /** Whether new machines for this buyer may come from a cluster. */
    public boolean serves(Cluster cluster, int buyerId) {
        Account buyer = grid.accounts.get(buyerId);
        boolean isChosen = buyer == null
                || !buyer.excludedProviders.containsValue(cluster.accountId)
                        && (buyer.onlyProviders.isEmpty() || buyer.onlyProviders.containsValue(cluster.accountId));
        return isChosen && mayDeliver(cluster, buyerId);
    }

    /** The same for a forward. Its buyer took any admitted seller, and must not be able to make that one default. */
    public boolean mayDeliver(Cluster cluster, int buyerId) {
        Account buyer = grid.accounts.get(buyerId);
        boolean isNamed =
                cluster.accountId == buyerId || buyer != null && buyer.onlyProviders.containsValue(cluster.accountId);
        return (isAdmitted(cluster) || isNamed && admission(cluster.accountId) == Admission.WAITING)
                && grid.bars.admits(cluster, buyerId);
    }

    /**
     * The clusters for one rental.
     *
     * @param buyerId 0 for a visitor
     * @param providerId the one cluster that the buyer names, admitted or not
     * @throws ApiException if that is unknown, withdrawn or excluded
     */
    public Predicate<Cluster> forRental(int buyerId, Optional<Long> providerId) {
        if (providerId.isEmpty()) {
            return buyerId == 0 ? this::isAdmitted : cluster -> serves(cluster, buyerId);
        }
        Cluster named =
                Optional.ofNullable(grid.clusters.get(providerId.get())).orElseThrow(() -> unknown(providerId.get()));
        if (admission(named.accountId) == Admission.WITHDRAWN) {
            throw GridErrors.NO_CAPACITY.because("the operator has withdrawn the admission of provider " + named.id);
        }
        Account buyer = grid.accounts.get(buyerId);
        if (buyer != null
                && (buyer.excludedProviders.containsValue(named.accountId)
                        || !buyer.onlyProviders.isEmpty() && !buyer.onlyProviders.containsValue(named.accountId))) {
            throw GridErrors.NO_CAPACITY.because("your account's choice of providers leaves out provider " + named.id);
        }
        return cluster -> cluster.id == named.id && (buyerId == 0 || grid.bars.admits(cluster, buyerId));
    }

    /**
     * Anyone can become a waiting provider and set any price, so paying one takes money out of the account.
     *
     * @throws ApiException if the caller may not do that, and no admin has named the provider for the account
     */
    public void requireMayPay(int buyerId, Optional<Long> providerId) {
        Cluster named = providerId.map(grid.clusters::get).orElse(null);
        if (named == null
                || admission(named.accountId) != Admission.WAITING
                || named.accountId == buyerId
                || grid.account(buyerId).onlyProviders.containsValue(named.accountId)
                || grid.actor
                        .caller()
                        .filter(caller -> caller.has(Access.WITHDRAW))
                        .isPresent()
                || grid.actor.isAdmin()) {
            return;
        }
        throw GridErrors.NOT_AUTHORISED.because("the operator has not admitted provider " + named.id
                + ", so only an admin or a caller with the scope " + Access.WITHDRAW.scope() + " names it");
    }

    /** A buyer's choice. */
    public ProviderChoice choice(int buyerId) {
        Account buyer = grid.accounts.get(buyerId);
        return buyer == null
                ? new ProviderChoice(List.of(), List.of())
                : new ProviderChoice(
                        List.copyOf(buyer.onlyProviders.keySet()), List.copyOf(buyer.excludedProviders.keySet()));
    }

    /**
     * Replaces it, for new machines.
     *
     * @throws ApiException if a provider is unknown or in both lists, or the caller is no admin
     */
    public ProviderChoice choose(int buyerId, ProviderChoice choice) {
        if (!grid.actor.isAdmin()) {
            throw GridErrors.NOT_AUTHORISED.because("only an admin chooses who gets the account's jobs and secrets");
        }
        Map<Long, Integer> only = accountsOf(choice.only());
        Map<Long, Integer> excluded = accountsOf(choice.excluded());
        excluded.forEach((providerId, accountId) -> {
            if (only.containsValue(accountId)) {
                throw ApiException.invalid("excluded", "has provider " + providerId + ", which is also named in only");
            }
        });
        Account buyer = grid.account(buyerId);
        buyer.onlyProviders = only;
        buyer.excludedProviders = excluded;
        return choice(buyerId);
    }

    /** By account, so that a provider does not escape by joining under another name. */
    private Map<Long, Integer> accountsOf(List<Long> providerIds) {
        Map<Long, Integer> accounts = new TreeMap<>();
        providerIds.forEach(id -> accounts.put(id, grid.clusters.find(id).orElseThrow(() -> unknown(id)).accountId));
        return accounts;
    }

    private static ApiException unknown(long providerId) {
        return GridErrors.NOT_FOUND.because("there is no provider " + providerId + "; calx provider list shows them");
    }

    /**
     * Records an operator's decision.
     *
     * @throws ApiException if there is no such account
     */
    public ProviderAccount admit(int accountId, boolean isAdmitted) {
        if (grid.runtime.venue().accounts().find(accountId).isEmpty()) {
            throw GridErrors.NOT_FOUND.because("there is no account " + accountId);
        }
        Admission admission = isAdmitted ? Admission.ADMITTED : Admission.WITHDRAWN;
        if (grid.account(accountId).admission != admission) {
            String name = "provider " + accountId + " " + admission + " " + grid.nowS();
            Notice notice = Notice.of(Notice.Topic.STANDING).inState("provider_" + admission.name());
            grid.notifier.add(accountId, name, notice);
        }
        grid.account(accountId).admission = admission;
        return account(
                accountId,
                grid.clusters.open().stream()
                        .filter(cluster -> cluster.accountId == accountId)
                        .toList());
    }

    /** Changes the record of the provider that ran a lease at a time, unless it is related to the buyer. */
    public void record(Lease lease, long atS, Consumer<ProviderRecord> change) {
        int providerId = grid.cluster(lease.clusterAt(atS)).accountId;
        if (lease.origin != Lease.Origin.DISK
                && grid.relations.partyOf(providerId) != grid.relations.partyOf(lease.accountId)) {
            change.accept(grid.account(providerId).providerRecord);
        }
    }

    /** Every cluster that has joined. */
    public List<ProviderView> list() {
        return grid.clusters.open().stream().map(this::view).toList();
    }

    /** The same by account. */
    public List<ProviderAccount> accounts() {
        return grid.clusters.open().stream()
                .collect(Collectors.groupingBy(cluster -> cluster.accountId, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(entry -> account(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** The accounts that wait for an operator. */
    public List<Integer> waiting() {
        return grid.clusters.open().stream()
                .map(cluster -> cluster.accountId)
                .distinct()
                .filter(accountId -> admission(accountId) == Admission.WAITING)
                .toList();
    }

    private ProviderAccount account(int accountId, List<Cluster> clusters) {
        return new ProviderAccount(
                accountId,
                admission(accountId),
                clusters.stream().map(this::view).toList());
    }

    private ProviderView view(Cluster cluster) {
        ProviderRecord record = grid.account(cluster.accountId).providerRecord;
        return new ProviderView(
                cluster.id,
                cluster.name,
                cluster.region,
                cluster.simulated,
                admission(cluster.accountId),
                List.copyOf(cluster.prices.keySet()),
                hours(record.deliveredUnitS),
                hours(record.lostUnitS),
                record.upheldDisputes);
    }

    private static BigDecimal hours(long unitS) {
        return BigDecimal.valueOf(unitS)
                .divide(BigDecimal.valueOf(Amounts.HOUR_S), HOUR_DECIMALS, RoundingMode.HALF_UP);
    }
}
