package org.calx.grid.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;

/** Whose each job, lease, instance and service is within its account, and what that person's colleagues may do with it. */
public final class Ownership {
    /** The kinds of things whose makers are recorded. */
    public static final String JOB = "job";

    public static final String LEASE = "lease";
    public static final String INSTANCE = "instance";
    public static final String SERVICE = "service";
    public static final String ORDER = "order";

    /** Why something does not start or renew. */
    public static final String ORPHANED = "its maker has gone, and an admin has yet to keep it";

    /** Why a bid has ended. */
    public static final String MAKER_LEFT = "its maker has left the account";

    /** Running work goes on this long without a maker, so that an admin can keep it before it loses anything. */
    private static final long GRACE_S = Duration.ofDays(1).toSeconds();

    private final Transactions transactions;
    private final GridClock clock;
    private final ServiceRuntime runtime;
    private final Actor actor;
    private final Table<Lease> leases;
    private final Table<Job> jobs;
    private final Table<Instance> instances;
    private final Table<Deployment> deployments;
    private final Map<Document, Caller> made = new LinkedHashMap<>();

    Ownership(
            Transactions transactions,
            GridClock clock,
            ServiceRuntime runtime,
            Actor actor,
            Table<Lease> leases,
            Table<Job> jobs,
            Table<Instance> instances,
            Table<Deployment> deployments) {
        this.transactions = transactions;
        this.clock = clock;
        this.runtime = runtime;
        this.actor = actor;
        this.leases = leases;
        this.jobs = jobs;
        this.instances = instances;
        this.deployments = deployments;
    }

    /** The thing whose owner and sharing apply: a job's instance or service, a lease's instance or job, or else the document itself. */
    public Document root(Document document) {
        Document parent =
                switch (document) {
                    case Job job when job.instanceId != 0 -> instances.get(job.instanceId);
                    case Job job -> deployments.get(job.serviceId);
                    case Lease lease when lease.instanceId != 0 -> instances.get(lease.instanceId);
                    case Lease lease
                    when lease.origin == Lease.Origin.JOB ->
                        lease.jobs.stream()
                                .filter(job -> !job.isCheck)
                                .findFirst()
                                .orElse(null);
                    default -> null;
                };
        return parent == null ? document : root(parent);
    }

    /** Whether a user of its account may enter it. User 0 is a key that no person has created, which stands for the account. */
    public boolean mayEnter(Document document, int userId) {
        Document root = root(document);
        return root.ownerId == 0 || root.isShared || userId == 0 || userId == root.ownerId;
    }

    /** Whether the user who asks may enter it. */
    public boolean mayEnter(Document document) {
        return mayEnter(document, actor.userOf(document.accountId));
    }

    /** @throws ApiException unless the user who asks may read its output, log in to it and run things on it */
    public <T extends Document> T requireEntry(T document) {
        if (!mayEnter(document)) {
            throw notShared(document, "its owner or an admin can share it");
        }
        return document;
    }

    /** Whether the user who asks may enter it, or is an admin. */
    public boolean mayControl(Document document) {
        return mayEnter(document) || actor.isAdmin();
    }

    /**
     * Guards the deletion of its stored data. All may use what no person has made, but nobody has chosen to share that.
     *
     * @throws ApiException unless the user who asks owns it, its owner has shared it, or the user is an admin
     */
    public <T extends Document> T requireDeletion(T document) {
        if (root(document).ownerId == 0 && actor.userOf(document.accountId) != 0 && !actor.isAdmin()) {
            throw GridErrors.NOT_AUTHORISED.because("this belongs to the whole account; only an admin can delete it");
        }
        return requireControl(document);
    }

    /** @throws ApiException unless the user who asks may enter it, or is an admin */
    public <T extends Document> T requireControl(T document) {
        if (!mayControl(document)) {
            throw notShared(document, "only its owner or an admin can change it");
        }
        return document;
    }

    private ApiException notShared(Document document, String remedy) {
        return GridErrors.NOT_AUTHORISED.because(
                "this belongs to user " + root(document).ownerId + " and is not shared; " + remedy);
    }

    /** Whether the person who made it has left its account. */
    public boolean hasMakerLeft(Document document) {
        return runtime.makers().people().hasLeft(transactions.sql(), document.accountId, document.userId);
    }

    /** Whether it waits for an admin's decision, and so does not start. A service's replicas start while it may renew. */
    public boolean isPaused(Document document) {
        Document root = root(document);
        return root instanceof Deployment ? isOverdue(root) : root.orphanedS != 0;
    }

    /** Whether a job that has a lease is kept from starting. One that has its own machines is not, since it would only waste them. */
    public boolean waitsOnLease(Job job) {
        return !job.hasRun
                && job.instanceId == 0
                && isPaused(job)
                && leases.get(job.leaseId).origin != Lease.Origin.JOB;
    }

    /** Whether it has waited for an admin so long that it no longer renews. */
    public boolean isOverdue(Document document) {
        long sinceS = root(document).orphanedS;
        return sinceS != 0 && clock.nowS() >= clock.outages().endS(sinceS, GRACE_S);
    }

    /** Makes the caller, if there is one, the maker of a numbered document when the transaction ends. */
    public void noteMaker(Document document) {
        actor.caller()
                .filter(caller -> caller.accountId() == document.accountId)
                .ifPresent(caller -> {
                    document.orphanedS = 0;
                    made.put(document, caller);
                });
    }

    /**
     * Records the makers of the transaction's new things, and forgets the makers and secrets of things that are over.
     *
     * @return the documents that this has changed
     */
    List<Document> beforeCommit(Collection<Document> changed) {
        List<Document> cleared = new ArrayList<>();
        made.forEach((document, caller) -> kind(document)
                .filter(_ -> root(document) == document)
                .ifPresent(kind -> runtime.makers().record(transactions.sql(), caller, kind, document.id)));
        for (Document document : changed) {
            if (isOver(document)) {
                UrlGrant.of(document)
                        .forEach(grant -> runtime.makers().forget(transactions.sql(), UrlGrant.KIND, grant.digest()));
                kind(document).ifPresent(kind -> runtime.makers().forget(transactions.sql(), kind, document.id));
            }
            if (document instanceof Lease lease && !lease.isOpen()) {
                lease.jobsWithSecrets.forEach(id -> jobs.find(id).ifPresent(job -> {
                    job.sealedSecrets = null;
                    cleared.add(job);
                }));
                lease.jobsWithSecrets.clear();
                cleared.add(lease);
            }
        }
        return cleared;
    }

    void afterTransaction() {
        made.clear();
    }

    /** Whether nothing is left of it to decide on. */
    public static boolean isOver(Document document) {
        return document instanceof Lease lease ? lease.isOver() : !document.isOpen();
    }

    private static Optional<String> kind(Document document) {
        return Optional.ofNullable(
                switch (document) {
                    case Job _ -> JOB;
                    case Instance _ -> INSTANCE;
                    case Deployment _ -> SERVICE;
                    case Order _ -> ORDER;
                    case Lease lease when lease.origin == Lease.Origin.RENT -> LEASE;
                    default -> null;
                });
    }
}
