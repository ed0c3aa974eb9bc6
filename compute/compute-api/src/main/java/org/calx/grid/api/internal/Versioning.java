package org.calx.grid.api.internal;

import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** A volume's versions, and how buyers and agents read and add them. */
public final class Versioning {
    /** The feature of reading volumes that are stored by file. Other agents get them as tar archives. */
    public static final String FEATURE = "volume-versions";
    /** Max ids in one {@link CachedVolumes}. */
    public static final int MAX_CACHE_IDS = 500;

    private Versioning() {}

    /** One saved state of a volume. */
    public record VolumeVersion(
            @Field("Its number, which rises with each save.")
            long version,

            @Field("The id of its archive.") String archive,

            @Field(value = "Its stored size, with what it shares with other versions.", unit = "bytes")
            long bytes,

            @Field(value = "When it was saved; 0 if that is not recorded.", unit = "seconds")
            long savedS,

            @Field("The job that saved it; 0 for an upload.")
            long jobId) {}

    /** A save that has replaced or deleted files that another writer had changed meanwhile. */
    public record VolumeClash(
            @Field("The version that still has the losing files.")
            long lostVersion,

            @Field("The job whose save has won; 0 for an upload.")
            long jobId,

            @Field("How many files have lost.") int files,
            @Field("The first of their paths.") String path,

            @Field(value = "Until when that version is kept.", unit = "seconds")
            long untilS) {}

    /** A volume's versions and settings. */
    public record VolumeDetails(
            @Field("Its name.") String name,

            @Field("How many versions it keeps, not counting those that are being read.")
            int keep,

            @Field("Whether its owner's colleagues may change it.")
            boolean isShared,

            @Field("Oldest first.") List<VolumeVersion> versions,

            @Field("Whether jobs write it side by side.") boolean isConcurrent,

            @Field("Oldest first.") List<VolumeClash> clashes) {}

    /** Why a buyer opens a volume. */
    public enum VolumeUse {
        /** Reads the list of a version's files. */
        LIST,
        /** Downloads a version, which then outlasts the ticket. */
        GET,
        /** Uploads a version, and creates the volume if it is new. */
        PUT
    }

    /** Asks for a ticket for a volume's pieces. */
    public record OpenVolume(
            @Field(value = "Its name.", max = 60) String name,

            @Field("`get` keeps the version for two hours. `put` allows uploads, and creates a new volume.")
            VolumeUse use,

            @Field(value = "By default the latest.", min = 1)
            Optional<Long> version,

            @Field(value = "A random name that tells an upload from others with the same key.", max = 64)
            Optional<String> uploadId) {}

    /** The answer to {@link OpenVolume}. */
    public record OpenedVolume(
            @Field("The value of the header `Calx-Ticket`.") String ticket,

            @Field("The version's number; 0 if there is none.")
            long version,

            @Field("The version's archive.") Optional<String> archive) {}

    /** Ends an upload. */
    public record SaveVolume(
            @Field(value = "Its name.", max = 60) String name,

            @Field("The version that was opened. The archive's changes to it are applied to the latest.")
            long baseVersion,

            @Field(value = "The new version's archive; absent to discard the upload.", min = 64, max = 64)
            Optional<String> archive,

            @Field(value = "As given to `open_volume`.", max = 64)
            Optional<String> uploadId) {}

    /** Changes a volume's settings. */
    public record SetVolume(
            @Field(value = "Its name.", max = 60) String name,

            @Field(
                    value =
                            "How many versions to keep. Older ones and unfinished uploads are deleted; with 1, also those of clashes.",
                    min = 1,
                    max = 100)
            Optional<Integer> keep,

            @Field("Whether colleagues may change it.") Optional<Boolean> shared,

            @Field("Whether jobs write it side by side. If true, a new volume is created.")
            Optional<Boolean> concurrent) {}

    /** Names a job's outputs, or one of its volumes. */
    public record GetLastSave(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The job's number.") long jobId,
            @Field("The attempt, which must be the latest.") int attempt,

            @Field(value = "The volume's name; absent for the outputs.", max = 60)
            Optional<String> volume) {}

    /** The answer to {@link GetLastSave}. */
    public record LastSave(
            @Field("What the next save may build on; absent if nothing is saved, or it is damaged.")
            Optional<String> archive,

            @Field("The random name under which to cache this volume, and no other.")
            Optional<String> cacheId) {}

    /** Lists the volumes in an agent's cache. */
    public record CachedVolumes(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "Their cache ids.", max = MAX_CACHE_IDS)
            List<String> cacheIds) {}

    /** The answer to {@link CachedVolumes}. */
    public record DeletedVolumes(
            @Field("The cache ids whose volumes no longer exist.")
            List<String> cacheIds) {}
}
