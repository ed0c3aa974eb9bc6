package org.calx.grid.recovery;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.instance.Instances;
import org.calx.grid.job.FileStore;
import org.calx.grid.job.Volumes;
import org.calx.grid.market.Leases;
import org.calx.grid.money.Settlement;
import org.calx.grid.money.journal.BillAudit;
import org.calx.grid.money.journal.DealHolds;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.recovery.lost.LostUsage;
import org.calx.grid.state.Document;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.model.Currency;
import org.calx.service.history.Losses;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;
import org.calx.service.method.ServiceApi;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.SelfAudit;
import org.calx.service.recovery.CashCommand;
import org.calx.service.recovery.DealHooks;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.EntryNote;
import org.calx.service.recovery.LostMove;
import org.calx.service.recovery.OpenItem;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.recovery.TailNotes;
import org.calx.service.store.Transaction;
import tools.jackson.databind.JsonNode;

/** The compute market's open items about deals that it knows, and its lost payments. {@link UnclaimedDesk} has those without an owner. */
public final class GridRecovery implements DealHooks {
    private static final String MISSING_DISK = "instance";
    private static final String MISSING_VOLUME = "volume";

    /** The commands that give a lease's hours or rent away. What runs on it, and its renewal, go on. */
    private static final Pattern DISPOSES =
            Pattern.compile(".*\\.(release|resell|sell|transfer_lease|set_idle_floor|(pay|terminate)_contract)");

    /** An instance may be recorded as running for this long after a loss, before its agent has been heard. */
    private static final long SHOWN_SLACK_S = 3_600;

    /** The types of entry whose period is the time that a lease has given up. */
    private static final Set<String> ENDING_TYPES =
            Set.of(GridEntryType.RELEASE.word(), GridEntryType.RELEASE_FEE.word());

    private final Grid grid;
    private final Leases leases;
    private final Settlement settlement;
    private final Instances instances;
    private final FileStore files;
    private final UnclaimedDesk unclaimedDesk;
    private final Volumes volumes;
    private boolean areVolumesCompared;

    public GridRecovery(
            Grid grid,
            Leases leases,
            Settlement settlement,
            Instances instances,
            FileStore files,
            UnclaimedDesk unclaimedDesk) {
        this.grid = grid;
        this.leases = leases;
        this.settlement = settlement;
        this.instances = instances;
        this.files = files;
        this.unclaimedDesk = unclaimedDesk;
        volumes = new Volumes(grid, files);
    }

    /** Registers the kinds of open items, their remedies and their methods. */
    public void declare(ServiceApi api, DealHolds dealHolds) {
        Recovery recovery = grid.runtime.recovery();
        recovery.offer(api);
        recovery.useDeals(this);
        settlement.journal.outageHours().declare();
        SelfAudit.declare(grid.runtime, api, new GridAudit(dealHolds, grid.tables, grid.cardCredit));
        recovery.useAuditor(new BillAudit(recovery));
        recovery.useTransactions(work -> grid.transact(() -> {
            work.accept(grid.sql());
            return null;
        }));
        unclaimedDesk.declare(recovery);
        new LostUsage(grid, grid.clock, grid.runtime, grid.supply, grid.leases).declare();
        recovery.compareBy(sql -> Losses.last(sql).ifPresent(loss -> {
            compareDisks(
                    sql,
                    TimeUnit.NANOSECONDS.toSeconds(grid.runtime.venue().venue().venueTimeNs(loss.toNs())));
            compareVolumes(sql);
        }));
        onBooking(MISSING_DISK, item -> grid.instances
                .find(item.difference.dataAs(Long.class))
                .filter(GridRecovery::lacksDisk)
                .ifPresent(instances::giveUpDisk));
        onBooking(
                MISSING_VOLUME,
                item -> volumes.empty(item.difference.accounts().getFirst(), item.difference.dataAs(String.class)));
        recovery.onLostNote(TailNotes.JOB, (sql, note) -> new OpenItems(sql)
                .report(Difference.of(
                                "submission",
                                "job " + note.number(1),
                                "account " + note.id(2)
                                        + " submitted it after the backup; any results have an item of their own",
                                note.id(2))
                        .withRemedies(null, "it does not run again; inform the customer")));
    }

    private void onBooking(String kind, Consumer<OpenItem> booking) {
        grid.runtime.recovery().onDecision(kind, (_, item, decision) -> {
            if (decision.decision() == ItemDecision.BOOK) {
                booking.accept(item);
            }
            return Optional.of(Recovery.outcomeOf(decision));
        });
    }

    private static boolean lacksDisk(Instance instance) {
        return instance.isDiskMissing && instance.isKept();
    }

    private void compareDisks(Transaction sql, long lossS) {
        new OpenItems(sql)
                .replace(
                        MISSING_DISK,
                        grid.instances.open().stream()
                                .filter(instance -> lacksDisk(instance) && instance.shownS <= lossS + SHOWN_SLACK_S)
                                .map(instance -> Difference.of(
                                                MISSING_DISK,
                                                "instance " + instance.id,
                                                "cluster %d no longer has its disk %d, which may have been deleted or moved in the lost time"
                                                        .formatted(instance.clusterId, instance.diskId),
                                                instance.accountId)
                                        .withKey(instance.diskId)
                                        .withRemedies("the disk and its rent end; a saved copy stays", null)
                                        .withData(instance.id))
                                .toList());
    }

    /** Once in each process, after the newer contents have been taken. */
    private void compareVolumes(Transaction sql) {
        if (areVolumesCompared || grid.owners.lacksSaves() || files.problem().isPresent()) {
            return;
        }
        try {
            grid.accounts.open().forEach(account -> volumes.missing(account.accountId)
                    .forEach(volume -> new OpenItems(sql)
                            .reportOnce(Difference.of(
                                            MISSING_VOLUME,
                                            "the volume of job " + volume.jobId(),
                                            "the storage no longer has its contents, which may have been deleted in the lost time",
                                            account.accountId)
                                    .withKey(account.accountId + " " + volume.archive())
                                    .withRemedies("the volume is empty, and jobs can use it again", null)
                                    .withData(volume.archive()))));
            areVolumesCompared = true;
        } catch (ApiException _) {
            // The file store reports the failure.
        }
    }

    @Override
    public Currency currency(String purpose, long units) {
        return grid.settings.currency();
    }

    @Override
    public boolean takesSuccessor(String key) {
        return true;
    }

    @Override
    public boolean sharesReferences() {
        return true;
    }

    /** The log names a payment's deal. Only that of an earlier release has a bare number, for which the accounts decide. */
    @Override
    public String name(Transaction sql, String key, List<Integer> accounts) {
        long id = DealHooks.number(key);
        if (id == 0 || !key.equals(DealHooks.ofReference(id))) {
            return key;
        }
        return openDeals(key)
                .filter(deal -> accounts.contains(deal.accountId))
                .map(GridDeals::of)
                .findFirst()
                .orElse(new DealId(GridDeals.LEASE, id))
                .toString();
    }

    /** A deal that is over still pays while one of its debts is being collected. */
    @Override
    public boolean isOpen(Transaction sql, String key) {
        return openDeals(key).findAny().isPresent()
                || settlement.journal.payments().isCollecting(sql, DealHooks.number(key));
    }

    /** Returns the open deal of a key, or each one that a bare number may stand for. */
    private Stream<Document> openDeals(String key) {
        long id = DealHooks.number(key);
        return Stream.of(grid.leases, grid.contracts, grid.orders)
                .<Document>flatMap(table -> table.find(id).stream())
                .filter(Document::isOpen)
                .filter(deal -> key.equals(DealHooks.ofReference(id))
                        || key.equals(GridDeals.of(deal).toString()));
    }

    /** Metering repeats the rent. A lease that was released must not be charged on. */
    @Override
    public List<CashCommand> book(Transaction sql, String key, List<LostMove> moves) {
        Optional<Lease> released = openDeals(key)
                .filter(Lease.class::isInstance)
                .map(Lease.class::cast)
                .findFirst()
                .filter(lease -> lease.isLive() && lease.jobs.isEmpty() && lease.origin == Lease.Origin.RENT)
                .filter(lease -> key.equals(DealHooks.ofReference(lease.id))
                        ? lacksComingRent(lease, moves)
                        : wasReleased(lease, moves));
        released.ifPresent(lease -> leases.end(lease, "it was released before the venue lost data"));
        // Its fee stands, as if the buyer had paid it out of the returned rent.
        return moves.stream()
                .filter(move ->
                        released.isPresent() && GridEntryType.RELEASE_FEE.word().equals(move.type()))
                .map(LostMove::cash)
                .filter(cash -> !cash.isHold())
                .flatMap(fee -> Stream.of(fee.held(), fee))
                .toList();
    }

    /** Returns whether lost entries have given up all of a lease's coming hours. */
    private boolean wasReleased(Lease lease, List<LostMove> moves) {
        long endS = lease.endS;
        for (EntryNote entry :
                moves.stream().flatMap(move -> move.entry().stream()).toList()) {
            if (ENDING_TYPES.contains(entry.type()) && entry.toS() >= endS) {
                endS = Math.min(endS, entry.fromS());
            }
        }
        return endS < lease.endS && endS <= Math.max(grid.nowS(), lease.startS);
    }

    /** The log of an earlier release names no entries. There a release shows only if the remaining cash cannot pay the coming hours. */
    private boolean lacksComingRent(Lease lease, List<LostMove> moves) {
        long heldMicros = lease.heldMicros
                + moves.stream()
                        .map(LostMove::cash)
                        .filter(cash -> cash.accountId() == lease.accountId)
                        .mapToLong(cash -> cash.isHold() ? cash.micros() : -cash.micros())
                        .sum();
        long nowS = Math.clamp(grid.nowS(), lease.settledS, lease.endS);
        return moves.stream().anyMatch(move -> move.cash().isRelease())
                && heldMicros >= 0
                && heldMicros <= lease.valueMicros(lease.settledS, nowS) + lease.paidMicros.size()
                && heldMicros < lease.valueMicros(nowS, lease.endS);
    }

    @Override
    public List<String> changedBy(String method, JsonNode params) {
        return Stream.of(GridDeals.LEASE, GridDeals.CONTRACT)
                .filter(kind -> DISPOSES.matcher(method).matches() && params.hasNonNull(kind + "_id"))
                .map(kind -> new DealId(kind, params.get(kind + "_id").asLong()))
                .flatMap(deal -> Stream.of(deal.toString(), DealHooks.ofReference(deal.number())))
                .toList();
    }

    @Override
    public ApiError frozenError() {
        return GridErrors.WRONG_STATE;
    }
}
