package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;

import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Tasks.VolumeName;
import org.calx.grid.api.internal.Versioning.CachedVolumes;
import org.calx.grid.api.internal.Versioning.DeletedVolumes;
import org.calx.grid.api.internal.Versioning.GetLastSave;
import org.calx.grid.api.internal.Versioning.LastSave;
import org.calx.grid.api.internal.Versioning.OpenVolume;
import org.calx.grid.api.internal.Versioning.OpenedVolume;
import org.calx.grid.api.internal.Versioning.SaveVolume;
import org.calx.grid.api.internal.Versioning.SetVolume;
import org.calx.grid.api.internal.Versioning.VolumeDetails;
import org.calx.grid.api.internal.Versioning.VolumeUse;
import org.calx.grid.api.internal.Versioning.VolumeVersion;
import org.calx.grid.job.storage.VolumeDesk;
import org.calx.grid.market.Registry;
import org.calx.grid.state.Grid;
import org.calx.service.ServiceMethods;

/** The methods for volumes' versions. */
record VolumeMethods(VolumeDesk desk, Registry registry, ServiceMethods<Grid> methods) {
    private static final String NAME = "cache";
    private static final VolumeDetails DETAILS = new VolumeDetails(
            NAME, 10, false, List.of(new VolumeVersion(3, HEX, 10_240, Examples.NOW_S, 5)), false, List.of());

    void declare() {
        buyers();
        agents();
    }

    private void buyers() {
        methods.stored(
                query("get_volume", READ, "Returns a volume's versions and settings.", new VolumeName(NAME), DETAILS)
                        .errors(NOT_FOUND),
                (caller, request) -> desk.details(caller.accountId(), request.name()));
        methods.stored(
                command(
                                "open_volume",
                                RENT,
                                "Returns a version of a volume, with a ticket to read it or to upload the next.",
                                new OpenVolume(NAME, VolumeUse.PUT, Optional.empty(), Optional.empty()),
                                new OpenedVolume(HEX, 3, Optional.of(HEX)))
                        .errors(NOT_AUTHORISED, NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> desk.open(caller.accountId(), caller.keyId(), request));
        methods.stored(
                command(
                                "save_volume",
                                RENT,
                                "Applies an uploaded archive to a volume's latest version, unless a job writes the volume exclusively.",
                                new SaveVolume(NAME, 2, Optional.of(HEX), Optional.empty()),
                                DETAILS)
                        .errors(NOT_AUTHORISED, NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> desk.save(caller.accountId(), caller.keyId(), request));
        methods.stored(
                command(
                                "set_volume",
                                RENT,
                                "Sets how many versions a volume keeps, who may change it, and whether jobs write it side by side.",
                                new SetVolume(NAME, Optional.of(10), Optional.empty(), Optional.empty()),
                                DETAILS)
                        .errors(NOT_AUTHORISED, NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> desk.set(caller.accountId(), request));
    }

    private void agents() {
        methods.stored(
                query(
                                "agent_get_last_save",
                                PUBLIC,
                                "Returns the archive on which a job's next save may build.",
                                new GetLastSave(HEX, 5, 1, Optional.of(NAME)),
                                new LastSave(Optional.of(HEX), Optional.of(HEX)))
                        .errors(NOT_AUTHORISED, NOT_FOUND),
                (_, request) -> desk.lastSave(registry.authenticate(request.secret()), request));
        methods.stored(
                query(
                                "agent_get_deleted_volumes",
                                PUBLIC,
                                "Returns the cached volumes that an agent must delete.",
                                new CachedVolumes(HEX, List.of(HEX)),
                                new DeletedVolumes(List.of()))
                        .errors(NOT_AUTHORISED),
                (_, request) -> {
                    registry.authenticate(request.secret());
                    return desk.deleted(request.cacheIds());
                });
    }
}
