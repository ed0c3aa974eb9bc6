package org.calx.grid.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.Optional;
import org.calx.annotation.Internal;
import org.calx.service.method.Field;
import org.jspecify.annotations.NullMarked;

/** Logins to one of a lease's servers. These records extend released ones and keep their names, which the SDKs use. */
@Internal
@NullMarked
public final class RankLogins {
    private static final String RANK = "The node to log in to, in a cluster of servers. Default: 0.";

    private RankLogins() {}

    /** Asks for an SSH connection to a lease. */
    public record OpenSsh(
            @JsonUnwrapped Tasks.OpenSsh login,
            @Field(value = RANK, min = 0) Optional<Integer> rank) {}

    /** Asks for an SSH connection to one of a lease's jobs. */
    public record OpenJobSsh(
            @JsonUnwrapped Tasks.OpenJobSsh login,
            @Field(value = RANK, min = 0) Optional<Integer> rank) {}
}
