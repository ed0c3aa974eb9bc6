package org.calx.grid.job;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.calx.grid.api.GridErrors;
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
import org.calx.grid.state.Account;
import org.calx.grid.state.Actor;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Document;
import org.calx.grid.state.Job;
import org.calx.grid.state.Ownership;
import org.calx.grid.state.Volume;
import org.calx.grid.state.VolumeHistory;
import org.calx.service.method.ApiException;

/** Checks and answers the requests about volumes' versions. */
record VolumeRequests(Volumes volumes, VolumeVersions versions, JobFiles jobFiles, Ownership ownership, Actor actor)
        implements VolumeDesk {
    /** How many versions a volume keeps that an upload has created. */
    private static final int UPLOADED_KEEP = 10;
    /** Longer than a ticket, whose renewal extends it. */
    private static final long DOWNLOAD_S = Duration.ofHours(2).toSeconds();

    private static final long UPLOAD_S = KeptArchives.UPLOAD_KEPT.toSeconds();
    private static final int MAX_UPLOADS = 200;
    private static final int REMEMBERED_UPLOADS = 16;

    @Override
    public VolumeDetails details(int accountId, String name) {
        volumes.require(accountId, name);
        VolumeHistory history = versions.read(accountId, name);
        return new VolumeDetails(
                name,
                history.keep,
                volumes.owner(accountId, name).isShared,
                List.copyOf(history.versions),
                history.isConcurrent,
                volumes.saves().clashes(accountId, name));
    }

    @Override
    public OpenedVolume open(int accountId, String keyId, OpenVolume request) {
        String name = request.name();
        boolean isPut = request.use() == VolumeUse.PUT;
        if (isPut) {
            beginUpload(accountId, name, uploadKey(keyId, request.uploadId()));
        }
        volumes.require(accountId, name);
        VolumeHistory history = versions.read(accountId, name);
        long number = request.version().orElse(history.lastNumber);
        Optional<String> archive = history.find(number).map(VolumeVersion::archive);
        if (archive.isEmpty() && request.version().isPresent()) {
            throw GridErrors.NOT_FOUND.because("the volume " + name + " has no version " + number);
        }
        if (request.use() == VolumeUse.GET) {
            VolumeHistory.Download download =
                    new VolumeHistory.Download(number, versions.clock().nowS() + DOWNLOAD_S);
            versions.edit(accountId, name).downloads.put(actor.userOf(accountId), download);
        }
        return new OpenedVolume(
                volumes.files().ticket(accountId, FileStore.VOLUME + name, isPut, keyId), number, archive);
    }

    /** Keeps the version on which an upload builds. A renewal of its ticket only extends that. */
    private void beginUpload(int accountId, String name, String upload) {
        if (create(accountId, name)) {
            versions.edit(accountId, name).keep = UPLOADED_KEEP;
        }
        requireFree(accountId, name);
        VolumeHistory history = versions.edit(accountId, name);
        long nowS = versions.clock().nowS();
        history.uploads.values().removeIf(each -> each.untilS() <= nowS);
        VolumeHistory.Download begun = history.uploads.get(upload);
        if (begun == null && history.uploads.size() >= MAX_UPLOADS) {
            throw GridErrors.LIMIT_REACHED.because("a volume has at most " + MAX_UPLOADS + " unfinished uploads");
        }
        history.uploads.put(
                upload,
                new VolumeHistory.Download(begun == null ? history.lastNumber : begun.version(), nowS + DOWNLOAD_S));
        history.uploadUntilS = nowS + UPLOAD_S;
    }

    /** Returns false if the volume exists already. */
    private boolean create(int accountId, String name) {
        if (!versions.customers().isActive(accountId)) {
            throw GridErrors.WRONG_STATE.because("the account is not active");
        }
        if (!name.matches(Volumes.NAME)) {
            throw ApiException.invalid("name", "must be small letters, digits and hyphens");
        }
        volumes.requireUsable(accountId, List.of(name), List.of());
        Account account = versions.customers().account(accountId);
        if (account.volumes.containsKey(name)) {
            return false;
        }
        account.volumes.put(name, new Volume(null, 0, 0));
        versions.edit(accountId, name).ownerId = actor.userOf(accountId);
        return true;
    }

    /** An exclusive writer must see all files of its volume. */
    private void requireFree(int accountId, String name) {
        volumes.requireWritable(accountId, name);
        new VolumeClaims(volumes, accountId)
                .obstacle(0, List.of(name), Set.of())
                .ifPresent(reason -> {
                    throw GridErrors.WRONG_STATE.because(reason);
                });
    }

    @Override
    public VolumeDetails save(int accountId, String keyId, SaveVolume request) {
        String name = request.name();
        volumes.require(accountId, name);
        String upload = uploadKey(keyId, request.uploadId());
        String digest = Digests.hex(upload + request.baseVersion() + request.archive());
        if (versions.read(accountId, name).savedUploads.contains(digest)) {
            return details(accountId, name);
        }
        requireFree(accountId, name);
        request.archive().ifPresent(archive -> volumes.saves()
                .apply(accountId, name, base(accountId, request, archive), archive, 0));
        VolumeHistory history = versions.edit(accountId, name);
        history.uploads.remove(upload);
        if (request.archive().isEmpty()) {
            versions.sweep(accountId, name, volumes.files());
        } else {
            history.savedUploads.add(digest);
            if (history.savedUploads.size() > REMEMBERED_UPLOADS) {
                history.savedUploads.removeFirst();
            }
            versions.tidy(accountId, name, volumes.files());
        }
        return details(accountId, name);
    }

    private String base(int accountId, SaveVolume request, String archive) {
        VolumeHistory history = versions.read(accountId, request.name());
        String latest = volumes.saves().latest(accountId, request.name());
        if (request.baseVersion() == history.lastNumber || archive.equals(latest)) {
            return latest;
        }
        return request.baseVersion() == 0
                ? ""
                : history.find(request.baseVersion())
                        .map(VolumeVersion::archive)
                        .orElseThrow(() -> GridErrors.WRONG_STATE.because(
                                "the volume " + request.name() + " has changed meanwhile; repeat the upload"));
    }

    private static String uploadKey(String keyId, Optional<String> uploadId) {
        return Digests.hex(keyId + " " + uploadId.orElse(""));
    }

    @Override
    public VolumeDetails set(int accountId, SetVolume request) {
        String name = request.name();
        if (request.concurrent().orElse(false)) {
            create(accountId, name);
        }
        volumes.require(accountId, name);
        Document owner = ownership.requireDeletion(volumes.owner(accountId, name));
        int userId = actor.userOf(accountId);
        if (request.shared().isPresent() && userId != 0 && userId != owner.ownerId && !actor.isAdmin()) {
            throw GridErrors.NOT_AUTHORISED.because("only a volume's owner or an admin can change its sharing");
        }
        VolumeHistory history = versions.edit(accountId, name);
        request.shared().ifPresent(isShared -> {
            history.ownerId = owner.ownerId;
            history.isShared = isShared;
        });
        if (request.concurrent().orElse(history.isConcurrent) != history.isConcurrent) {
            switchWriters(accountId, name, history);
        }
        request.keep().ifPresent(count -> volumes.keep(accountId, name, count));
        return details(accountId, name);
    }

    private void switchWriters(int accountId, String name, VolumeHistory history) {
        Account account = versions.customers().account(accountId);
        Volume volume = account.volumes.get(name);
        if (history.isConcurrent) {
            new VolumeClaims(volumes, accountId).use(name).ifPresent(reason -> {
                throw GridErrors.WRONG_STATE.because(reason);
            });
            history.writers.clear();
            // A late save from a provider that is away would replace the others' files.
            account.volumeFirstJobs.putIfAbsent(name, volume.jobId());
            account.volumes.put(name, new Volume(volume.archive(), volume.bytes(), 0));
        } else if (versions.maySave(volume.jobId())) {
            history.writers.put(volume.jobId(), volumes.saves().latest(accountId, name));
        }
        history.isConcurrent = !history.isConcurrent;
    }

    @Override
    public LastSave lastSave(Cluster cluster, GetLastSave request) {
        Job job = jobFiles.latest(cluster, request.jobId(), request.attempt());
        if (request.volume().isEmpty()) {
            return new LastSave(whole(job, FileStore.outputsOf(job.id), job.outputsArchive), Optional.empty());
        }
        String name = request.volume().get();
        boolean isReader = job.isOpen() && job.readOnlyVolumes.contains(name);
        String archive = isReader ? null : volumes.baseOf(job, name).orElse(null);
        return new LastSave(
                whole(job, FileStore.VOLUME + name, archive),
                Optional.ofNullable(versions.read(job.accountId, name).cacheId));
    }

    private Optional<String> whole(Job job, String space, String archive) {
        return Optional.ofNullable(archive).filter(id -> volumes.files()
                .archives
                .namesIfWhole(new PieceStorage.Space(job.accountId, space), List.of(id))
                .isPresent());
    }

    @Override
    public DeletedVolumes deleted(List<String> cacheIds) {
        Set<String> unknown = new TreeSet<>(cacheIds);
        for (Account account : versions.customers().accounts().open()) {
            account.volumeHistories.values().forEach(history -> unknown.remove(history.cacheId));
        }
        return new DeletedVolumes(List.copyOf(unknown));
    }
}
