package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.internal.Sharing.SetSharing;
import org.calx.grid.api.internal.Sharing.SharedKind;
import org.calx.grid.api.internal.Sharing.SharedThing;
import org.calx.grid.api.internal.Sharing.SharingView;
import org.calx.grid.job.JobRuns;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Document;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.service.ServiceMethods;
import org.calx.service.method.ApiException;

/** Opens a person's job, lease, instance or service to their colleagues. */
record SharingMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final String UNSHARED = "unshared";

    void declare() {
        Grid grid = service.grid;
        grid.runtime.recovery().onLostNote(UNSHARED, (_, note) -> Stream.of(
                        grid.jobs, grid.leases, grid.instances, grid.deployments)
                .<Document>flatMap(table -> table.find(note.number(2)).stream())
                .filter(thing -> thing.getClass().getSimpleName().equals(note.word(1)))
                .forEach(thing -> thing.isShared = false));
        SharingView example = new SharingView(Optional.of(8), true, true);
        methods.stored(
                query(
                                "get_sharing",
                                READ,
                                "Returns whose a job, lease, instance or service is, and whether colleagues may use it.",
                                new SharedThing(SharedKind.JOB, "5"),
                                example)
                        .errors(NOT_FOUND),
                (caller, thing) -> view(find(caller.accountId(), thing.kind(), thing.id())));
        methods.stored(
                command(
                                "set_sharing",
                                RENT,
                                "Lets colleagues enter and end it, or stops that. A job stands for its whole array.",
                                new SetSharing(SharedKind.JOB, "5", true),
                                example)
                        .errors(NOT_FOUND, NOT_AUTHORISED, WRONG_STATE),
                (caller, request) -> share(find(caller.accountId(), request.kind(), request.id()), request.shared()));
    }

    private Document find(int accountId, SharedKind kind, String id) {
        Grid grid = service.grid;
        return grid.ownership.root(
                switch (kind) {
                    case JOB -> grid.jobs.owned(accountId, number(id));
                    case LEASE -> grid.leases.owned(accountId, number(id));
                    case INSTANCE -> service.instances.named(accountId, id);
                    case SERVICE -> service.services.owned(accountId, id);
                });
    }

    private static long number(String id) {
        if (!id.matches("\\d{1,18}")) {
            throw ApiException.invalid("id", "must be the number of a job or lease");
        }
        return Long.parseLong(id);
    }

    private SharingView share(Document thing, boolean isShared) {
        if (thing.ownerId == 0) {
            if (isShared) {
                return view(thing);
            }
            throw WRONG_STATE.because("no person has made it, so it belongs to the whole account");
        }
        if (!mayShare(thing)) {
            throw NOT_AUTHORISED.because("only user " + thing.ownerId + " or an admin changes who may use it");
        }
        List<? extends Document> all = thing instanceof Job job && job.arrayId != 0
                ? new JobRuns(service.grid).array(job.accountId, job.arrayId)
                : List.of(thing);
        for (Document each : all) {
            if (each.isShared && !isShared) {
                service.endpoints.replaceToken(each);
                service.grid
                        .runtime
                        .recovery()
                        .note(service.grid.sql(), UNSHARED, each.getClass().getSimpleName(), each.id);
            }
            each.isShared = isShared;
        }
        return new SharingView(Optional.of(thing.ownerId), isShared, true);
    }

    private boolean mayShare(Document thing) {
        return thing.ownerId != 0
                && (service.grid.actor.userOf(thing.accountId) == thing.ownerId || service.grid.actor.isAdmin());
    }

    private SharingView view(Document thing) {
        return new SharingView(
                Optional.of(thing.ownerId).filter(id -> id != 0),
                thing.isShared || thing.ownerId == 0,
                mayShare(thing));
    }
}
