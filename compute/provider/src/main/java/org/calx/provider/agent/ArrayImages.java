package org.calx.provider.agent;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.internal.Pinning;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;

/** Agrees with the venue on the digest of an array's image, before the first of its jobs starts here. One thread uses an instance. */
final class ArrayImages {
    private final Engine engine;
    private final Link link;
    private final Map<JobKey, String> agreed = new HashMap<>();

    ArrayImages(Engine engine, Link link) {
        this.engine = engine;
        this.link = link;
    }

    /** The image in which a job must run; empty while its tag is being resolved. */
    Optional<String> resolve(Assignment lease, Job job, String image) {
        if (image.contains("@") || !job.order().env().containsKey("CALX_ARRAY_SIZE")) {
            return Optional.of(image);
        }
        return Optional.ofNullable(agreed.computeIfAbsent(job.key(), key -> engine.resolveImage(lease, job, image)
                .map(resolved -> resolved.equals(image) ? image : agree(key, resolved))
                .orElse(null)));
    }

    private String agree(JobKey job, String resolved) {
        Pinning.PinImage request =
                new Pinning.PinImage(link.secret(), link.idOf(job), job.attempt(), resolved.split("@")[1]);
        try {
            return link.rpc()
                    .call("public/grid.agent_pin_image", request, Pinning.PinnedImage.class)
                    .image();
        } catch (RpcException e) {
            if (e.isTransient()) {
                throw e;
            }
            // A venue of an earlier release has no such method.
            return resolved;
        }
    }

    /** Forgets all other jobs. */
    void retain(Set<JobKey> jobs) {
        agreed.keySet().retainAll(jobs);
    }
}
