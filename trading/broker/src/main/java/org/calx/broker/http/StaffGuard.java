package org.calx.broker.http;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.calx.broker.client.BrokerException;
import org.calx.broker.internal.bank.MoneyProof;
import org.calx.broker.internal.office.OfficeStore;
import org.calx.broker.internal.office.OfficeStore.Proposal;
import org.calx.broker.internal.office.OfficeStore.Step;
import org.calx.identity.Role;
import org.calx.service.store.StoreException;

/** Every request of the staff passes here: it needs a role and perhaps a second person, and is logged before it runs. */
final class StaffGuard {
    private static final System.Logger LOG = System.getLogger(StaffGuard.class.getName());
    private static final Set<String> STOPPING = Set.of("POST freeze", "DELETE orders/*");
    private static final int MAX_PROPOSALS_PER_PERSON = 64;
    private static final String PROPOSAL_ID = "proposal_id";
    private static final String STAFF = "POST staff";
    private static final String APPROVE = "POST approvals";
    private static final String WITHDRAW = "DELETE proposals";
    private static final Set<String> FOR_COMPLIANCE = Set.of("POST freeze", "POST unfreeze", WITHDRAW);

    /** The operations that change neither money nor limits. Every other one needs two people. */
    private static final Set<String> FOR_ONE_PERSON =
            Set.of("POST freeze", "POST unfreeze", "POST resolve", "POST clear-breaks", STAFF);

    private final OfficeStore store;
    private final Office office;
    private final Map<String, Methods.Method> byRoute;

    /** The state of the back office. It has proofs only if the broker reconciles with its bank. */
    record Overview(
            String date,
            String currency,
            Role role,
            boolean twoApprovals,
            List<Proposal> proposals,
            List<MoneyProof> proofs) {}

    StaffGuard(OfficeStore store, Office office, Map<String, Methods.Method> byRoute) {
        this.store = store;
        this.office = office;
        this.byRoute = byRoute;
    }

    Map<String, Methods.Method> methods() {
        return Map.of(
                "office", new Methods.Method("GET office", true, List.of(), (user, _) -> overview(user)),
                "approve", method(APPROVE, List.of(PROPOSAL_ID), (user, in) -> approve(user, proposal(in))),
                "withdraw-proposal", method(WITHDRAW, List.of(PROPOSAL_ID), this::withdraw),
                "audit",
                        method(
                                "GET audit",
                                List.of("from"),
                                (_, in) -> store.entries(in.has("from") ? in.scaled("from", 0) : 0)),
                "audit-damage",
                        method("GET audit-damage", List.of(), (_, _) -> store.check().stream()
                                .toList()));
    }

    private static Methods.Method method(
            String route, List<String> fields, BiFunction<Methods.User, Arguments, ?> answer) {
        return new Methods.Method(
                route, true, fields, (user, in) -> CompletableFuture.completedFuture(answer.apply(user, in)));
    }

    private CompletableFuture<Overview> overview(Methods.User user) {
        List<Proposal> proposals = store.proposals();
        Role role = store.role(user.name());
        return office.read(
                user.name(),
                reports -> new Overview(
                        reports.date(),
                        reports.directory().setup().currency(),
                        role,
                        store.needsTwo(),
                        proposals,
                        store.rules().bankStatements() ? reports.moneyProofs() : List.of()));
    }

    /** Returns the method's result, or the {@link Proposal} as which the request waits. */
    Object call(Methods.Method method, Methods.User user, Arguments in) {
        String route = method.route();
        if (route.startsWith("GET ")) {
            return method.run(user, in);
        }
        String fields = in.canonical();
        Role role = store.role(user.name());
        // All staff may replace their own secret, and that method checks the rest itself.
        boolean isAllowed = role == Role.OPERATOR
                || STAFF.equals(route)
                || role == Role.COMPLIANCE && FOR_COMPLIANCE.contains(route);
        if (!isAllowed) {
            throw deny(user, route, fields, "the role " + role.name().toLowerCase(Locale.ROOT) + " may not do this");
        }
        if (APPROVE.equals(route) || WITHDRAW.equals(route)) {
            return method.run(user, in);
        }
        if (!method.forOperator() || FOR_ONE_PERSON.contains(route) || !store.needsTwo()) {
            return runAlone(method, user, in);
        }
        method.check().accept(in);
        Proposal proposal = findOrPropose(user.name(), route, fields);
        return proposal.proposer().equals(user.name()) ? proposal : approve(user, proposal);
    }

    /** Damage to the audit log must not shield a client or a member of staff, so a request that only stops them still runs. */
    private Object runAlone(Methods.Method method, Methods.User user, Arguments in) {
        String route = method.route();
        long entry;
        try {
            entry = store.record(user.name(), Step.REQUESTED, route, in.canonical());
        } catch (BrokerException | StoreException e) {
            boolean endsLogin = STAFF.equals(route) && "none".equals(in.text("login", ""));
            if (!endsLogin && !STOPPING.contains(route)) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "not in the audit log: " + user.name() + " " + route + " " + in.canonical());
            return method.run(user, in);
        }
        return run(method, user, in, entry);
    }

    private synchronized Proposal findOrPropose(String person, String route, String fields) {
        List<Proposal> waiting = store.proposals();
        for (Proposal proposal : waiting) {
            if (proposal.request().equals(route) && proposal.fields().equals(fields)) {
                return proposal;
            }
        }
        if (waiting.stream().filter(each -> each.proposer().equals(person)).count() >= MAX_PROPOSALS_PER_PERSON) {
            throw Arguments.invalid(MAX_PROPOSALS_PER_PERSON + " of your proposals wait; have some approved first");
        }
        return store.propose(person, route, fields);
    }

    private Proposal proposal(Arguments in) {
        long id = in.scaled(PROPOSAL_ID, 0);
        return store.proposals().stream()
                .filter(each -> each.proposalId() == id)
                .findFirst()
                .orElseThrow(() -> ended(id));
    }

    private Object approve(Methods.User user, Proposal proposal) {
        if (proposal.proposer().equals(user.name())) {
            throw deny(user, APPROVE, "proposal " + proposal.proposalId(), "another person must approve your proposal");
        }
        long entry = decide(proposal, user, Step.APPROVED);
        return run(byRoute.get(proposal.request()), user, new Arguments(Json.read(proposal.fields())), entry);
    }

    private String withdraw(Methods.User user, Arguments in) {
        decide(proposal(in), user, Step.WITHDRAWN);
        return "ok";
    }

    private long decide(Proposal proposal, Methods.User user, Step step) {
        return store.decide(proposal, user.name(), step).orElseThrow(() -> ended(proposal.proposalId()));
    }

    private static BrokerException ended(long proposalId) {
        return Arguments.invalid("no proposal " + proposalId + " waits; the audit log shows whether it was decided");
    }

    private Object run(Methods.Method method, Methods.User user, Arguments in, long entry) {
        try {
            Object result = method.run(user, in);
            // Other results may hold a secret.
            String proof = result instanceof MoneyProof ? ": " + Json.write(result) : "";
            store.record(user.name(), Step.DONE, method.route(), "entry " + entry + proof);
            return result;
        } catch (BrokerException | Methods.Denied e) {
            store.record(user.name(), Step.REJECTED, method.route(), "entry " + entry + ": " + e.getMessage());
            throw e;
        }
    }

    private Methods.Denied deny(Methods.User user, String route, String detail, String reason) {
        store.record(user.name(), Step.DENIED, route, detail);
        return new Methods.Denied(true, reason);
    }
}
