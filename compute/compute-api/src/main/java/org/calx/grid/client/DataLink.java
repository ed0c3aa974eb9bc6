package org.calx.grid.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.HttpURLConnection;
import java.util.function.Supplier;
import org.calx.grid.state.Texts;

/** Moves bulk data to and from the service, below {@code /data/grid/}. */
@FunctionalInterface
public interface DataLink {
    /** The status of an answer with its body. */
    record Answer(int status, byte[] body) {}

    /** @param body null for a {@code GET}, otherwise a {@code PUT} @throws RpcException if there is no answer */
    Answer exchange(String path, String ticket, byte[] body);

    /** The same with a ticket that is renewed when the service rejects it. Not thread-safe. */
    default Session with(Supplier<String> tickets) {
        return new Session(this, tickets);
    }

    /** Requests with one kind of ticket. */
    final class Session {
        private final DataLink link;
        private final Supplier<String> tickets;
        private String ticket;

        private Session(DataLink link, Supplier<String> tickets) {
            this.link = link;
            this.tickets = tickets;
        }

        /** @return the answer's body @throws RpcException unless it succeeds */
        public byte[] exchange(String path, byte[] body) {
            Answer answer = ticket == null ? null : link.exchange(path, ticket, body);
            // A gateway that has just started does not know the service yet. The request for a ticket can wait for it.
            boolean mayBeStarting =
                    answer != null && answer.status() == HttpURLConnection.HTTP_NOT_FOUND && path.startsWith("pieces/");
            if (answer == null || mayBeStarting || answer.status() == HttpURLConnection.HTTP_FORBIDDEN) {
                ticket = tickets.get();
                answer = link.exchange(path, ticket, body);
            }
            String error =
                    switch (answer.status()) {
                        case HttpURLConnection.HTTP_OK -> null;
                        case HttpURLConnection.HTTP_NOT_FOUND -> "not_found";
                        case HttpURLConnection.HTTP_BAD_GATEWAY,
                                HttpURLConnection.HTTP_UNAVAILABLE,
                                HttpURLConnection.HTTP_GATEWAY_TIMEOUT -> "service_unavailable";
                        default -> "rejected";
                    };
            if (answer.status() == HttpURLConnection.HTTP_ENTITY_TOO_LARGE) {
                throw new RpcException(
                        error,
                        "a proxy in front of the venue rejects bodies of 8 MiB (HTTP 413); its operator must raise the limit, in nginx client_max_body_size");
            }
            if (error != null) {
                throw new RpcException(
                        error,
                        answer.body().length == 0
                                ? "HTTP status " + answer.status()
                                : Texts.line(new String(answer.body(), UTF_8)));
            }
            return answer.body();
        }
    }
}
