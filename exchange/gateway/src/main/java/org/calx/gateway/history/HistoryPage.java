package org.calx.gateway.history;

import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;
import tools.jackson.databind.JsonNode;

/** The answer to a {@link HistoryQuery}. */
public record HistoryPage(
        @Field("The rows, each as the gateway's own method for the subject gives it.")
        List<JsonNode> rows,

        @Field("Gives the next page; absent on the last.") Optional<String> continuation,

        @Field("For deposits, withdrawals and transfers: the rows of all pages.")
        Optional<Long> total,

        @Field(value = "Present if rows before this time may be missing, because recording began later.", unit = "ms")
        Optional<Long> completeFrom) {}
