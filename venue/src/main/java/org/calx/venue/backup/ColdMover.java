package org.calx.venue.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.calx.annotation.Internal;
import org.calx.api.internal.env.Waits;
import org.calx.app.UserError;
import org.calx.service.store.StoreException;
import org.calx.support.cold.ColdBucket;
import org.calx.venue.JsonFile;
import org.calx.venue.VenueFolder;
import org.calx.venue.folder.LiveMark;
import org.calx.venue.settings.Upkeep;

/** Moves old cold files to the bucket of {@code venue.conf} while {@code calx up} runs. A copy of the venue only reads the bucket. */
@Internal
public final class ColdMover {
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    /** What {@code calx status} reads while the last attempt has failed. */
    record Failure(String error) {}

    private ColdMover() {}

    /**
     * Starts moving.
     *
     * @return what stops it
     */
    public static Runnable start(VenueFolder folder, Consumer<String> notices) {
        IoUtil.deleteIfExists(failureFile(folder).toFile());
        Optional<ColdBucket> bucket = Upkeep.bucket(folder);
        if (bucket.isEmpty()) {
            IoUtil.deleteIfExists(ColdScrub.file(folder).toFile());
            return () -> {};
        }
        return Thread.ofPlatform()
                .daemon()
                .name("cold-files")
                .start(() -> Waits.repeat(INTERVAL, () -> {
                    move(folder, bucket.get(), notices);
                    scrub(folder, bucket.get(), notices);
                }))::interrupt;
    }

    private static void move(VenueFolder folder, ColdBucket bucket, Consumer<String> notices) {
        try {
            if (!LiveMark.isCopy(folder)) {
                bucket.moveOld(Upkeep.coldFolder(folder), Instant.now());
            }
            IoUtil.deleteIfExists(failureFile(folder).toFile());
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                report(folder, "old history stays in " + Upkeep.coldFolder(folder) + ": " + e.getMessage(), notices);
            }
        }
    }

    private static void scrub(VenueFolder folder, ColdBucket bucket, Consumer<String> notices) {
        try {
            if (!LiveMark.isCopy(folder)) {
                ColdScrub.run(folder, bucket, TimeUnit.MILLISECONDS.toDays(System.currentTimeMillis()));
            }
        } catch (IOException | UserError | StoreException e) {
            if (!Thread.currentThread().isInterrupted()) {
                report(folder, "old history in the bucket cannot be checked: " + e.getMessage(), notices);
            }
        }
    }

    private static void report(VenueFolder folder, String error, Consumer<String> notices) {
        notices.accept(error);
        try {
            JsonFile.write(failureFile(folder), new Failure(error));
        } catch (UserError e) {
            notices.accept(e.getMessage());
        }
    }

    /** Why the last attempt has failed, or what the bucket has lost; empty if neither. */
    public static Optional<String> problem(VenueFolder folder) {
        return JsonFile.read(failureFile(folder), Failure.class)
                .map(Failure::error)
                .or(() -> ColdScrub.problem(folder));
    }

    private static Path failureFile(VenueFolder folder) {
        return folder.run().resolve("cold.json");
    }
}
