package org.calx.grid.api.internal;

import java.util.Optional;
import org.calx.service.method.Field;

/** What buyers send and see when they reach the ports of their jobs. */
public final class Publishing {
    private Publishing() {}

    /** Selects endpoints. */
    public record EndpointFilter(
            @Field("Only those of this job.") Optional<Long> jobId,

            @Field(value = "Only those of the job, instance or service of this name.", max = 200)
            Optional<String> name) {}

    /** The URL of a port. */
    public record EndpointView(
            @Field("`job`, `instance` or `service`.") String kind,

            @Field("The name for which the URL stays the same.")
            String name,

            @Field("The newest job behind it.") Optional<Long> jobId,

            @Field("The port's name in the job file, or else its number.")
            String portName,

            @Field("The TCP port inside the job.") int port,
            @Field("Its URL.") String url,

            @Field("The same, or for a URL below `localhost` one that needs no such name to resolve.")
            String apiUrl,

            @Field("The value for `Authorization: Bearer`, or for the header `Calx-Token`.")
            String token,

            @Field(
                    "Signs a browser in, within an hour, until the caller's key or session ends. A path may be appended. Absent if the venue has no wildcard domain.")
            Optional<String> link) {}

    /** Asks for connections to any port of a running job. */
    public record OpenPort(
            @Field("The lease's number.") long leaseId,

            @Field("One of its jobs; by default the oldest that declares the port, or else the oldest.")
            Optional<Long> jobId,

            @Field(value = "The TCP port inside the job.", min = 1, max = 65_535)
            int port) {}

    /** Where the relay is. */
    public record RelayInfo(
            @Field("Its own TCP port, for a venue whose address does not pass on `/relay/`; 0 if there is no relay.")
            int port) {}
}
