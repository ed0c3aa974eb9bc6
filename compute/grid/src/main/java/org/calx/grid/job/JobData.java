package org.calx.grid.job;

import java.util.Map;
import java.util.Optional;

/**
 * The data of a job file that is kept outside its working folder.
 *
 * @param inputs the S3 address of each path
 * @param volumes the name of the volume at each path
 */
public record JobData(Map<String, String> inputs, Optional<String> outputsTo, Map<String, String> volumes) {
    boolean usesS3() {
        return !inputs.isEmpty() || outputsTo.isPresent();
    }
}
