package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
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
            Optional<String> link,

            @Field("True if this port needs no token.") Optional<Boolean> isPublic,

            @Field("The callers that have a token of their own, if any.")
            Optional<List<String>> callers) {}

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

    /** Changes who may use the URLs of one job, instance or service. */
    public record SetEndpointAccess(
            @JsonUnwrapped EndpointFilter filter,

            @Field("True lets anyone use a port without a token, and false ends that.")
            Optional<Boolean> isPublic,

            @Field(value = "That port, if it has several. Without it, all become private.", min = 1, max = 65_535)
            Optional<Integer> port,

            @Field(value = "Gives the caller of this name a new token, in place of any earlier one.", min = 1, max = 40)
            Optional<String> addCaller,

            @Field(value = "Ends this caller's token and connections.", min = 1, max = 40)
            Optional<String> revokeCaller) {}

    /** Who may use the URLs, beside their owner. */
    public record EndpointAccess(
            @Field("The ports that need no token.") List<Integer> publicPorts,

            @Field("The callers that have a token of their own.")
            List<String> callers,

            @Field("The added caller's token. It is shown only this once.")
            Optional<String> token) {}
}
