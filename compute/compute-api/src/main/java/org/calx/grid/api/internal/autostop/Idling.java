package org.calx.grid.api.internal.autostop;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.Tasks;
import org.calx.service.method.Field;

/** The messages by which autostop waits for running work. Records that extend others keep their names, which the SDKs use. */
public final class Idling {
    /** Max leases in one {@link ReportIdle}. */
    public static final int MAX_LEASES = 2_000;

    /** Describes the field {@code wait_for_work} of an instance. */
    public static final String WAIT_FOR_WORK = "Whether autostop also waits until its cores and GPUs are idle.";

    private Idling() {}

    /** Sets when an idle instance stops. */
    public record InstanceAutostop(
            @JsonUnwrapped Instancing.InstanceAutostop limit,

            @Field(WAIT_FOR_WORK + " If absent, this stays as it is.")
            Optional<Boolean> waitForWork) {}

    /** Sets when an idle lease is released. */
    public record Autostop(
            @JsonUnwrapped Tasks.Autostop limit,

            @Field("Whether it also waits for the processes that logins have left. If absent, this stays as it is.")
            Optional<Boolean> waitForWork) {}

    /** Reports the leases that have done no work since the last report. All others count as busy. */
    public record ReportIdle(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The idle leases.", max = MAX_LEASES)
            List<Long> leaseIds) {}
}
