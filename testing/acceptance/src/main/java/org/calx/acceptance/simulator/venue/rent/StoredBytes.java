package org.calx.acceptance.simulator.venue.rent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.World;

/** Measures what an account stores on the venue's disk, without the product's own counters. */
public final class StoredBytes {
    /** The simulated venues' free quota at every trust level. It is far above what simulated jobs write, and fits one piece. */
    public static final int FREE_BYTES = 6 << 20;

    private static final long GB_BYTES = 1_000_000_000;

    private StoredBytes() {}

    /** Returns the begun GB above the free quota. */
    static long excessGb(World world, int accountId) {
        Path folder = world.venue().folder().resolve("services/job-files/" + accountId);
        if (!Files.exists(folder)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            long bytes = files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
            return Math.max(0, Math.ceilDiv(bytes - FREE_BYTES, GB_BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
