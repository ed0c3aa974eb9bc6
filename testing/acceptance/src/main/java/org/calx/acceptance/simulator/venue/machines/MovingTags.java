package org.calx.acceptance.simulator.venue.machines;

import java.util.Optional;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.state.Digests;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Job;

/** An engine whose registry moves each tag for every job, so that only the venue keeps an array in one image. */
interface MovingTags extends Engine {
    @Override
    default Optional<String> resolveImage(Assignment lease, Job job, String image) {
        return Optional.of(image + "@sha256:" + Digests.hex(job.key().name()));
    }

    @Override
    default boolean submit(Assignment lease, Job job, String image) {
        return submit(lease, job);
    }
}
