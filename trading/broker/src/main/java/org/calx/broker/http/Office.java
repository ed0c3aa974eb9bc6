package org.calx.broker.http;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Input;
import org.calx.broker.core.Reports;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.Exercise;
import org.calx.broker.internal.office.OfficeStore;

/** What the API needs beyond {@link ClientPort}: reports, and operators' requests. */
public interface Office {
    boolean isOperator(String name, String secret);

    CompletableFuture<OrderView> request(Input.Request request);

    /** Runs a query on the broker's thread, within the user's rate limit. */
    <T> CompletableFuture<T> read(String user, Function<Reports, T> query);

    /** Runs a query on the broker's thread, for no particular user. */
    default <T> CompletableFuture<T> read(Function<Reports, T> query) {
        return read("", query);
    }

    /** The staff's roles, proposals and audit log, if it keeps them. Internal: not a supported API. */
    default Optional<OfficeStore> store() {
        return Optional.empty();
    }

    /** Sets the secret of a client or a member of staff; an empty one ends the login. Only its hash is stored. */
    default CompletableFuture<?> setSecret(String name, boolean isStaff, String secret) {
        return CompletableFuture.failedFuture(
                new BrokerException(BrokerException.Reason.INVALID_REQUEST, "secrets cannot be changed here"));
    }

    /** Asks for an early exercise, within the client's rate limit. @return its parts */
    default CompletableFuture<List<Exercise>> exercise(Change.ExerciseOption request) {
        return CompletableFuture.failedFuture(
                new BrokerException(BrokerException.Reason.INVALID_REQUEST, "options cannot be exercised here"));
    }
}
