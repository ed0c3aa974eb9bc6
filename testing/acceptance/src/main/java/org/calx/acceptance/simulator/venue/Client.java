package org.calx.acceptance.simulator.venue;

import java.util.Map;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** The public API through the product's own HTTP client. A call moves virtual time until it is answered or times out. */
public final class Client implements Rpc, DataLink {
    private final SimulatedVenue venue;
    private final HttpRpc http;
    private final String clientId;
    private final String secret;

    Client(SimulatedVenue venue, String clientId, String secret) {
        this.venue = venue;
        this.clientId = clientId;
        this.secret = secret;
        http = venue.run(() -> new HttpRpc(venue.url(), clientId, secret));
    }

    /**
     * Calls a method with the fields of a JSON object, in which single quotes stand for double ones.
     *
     * @throws org.calx.grid.client.RpcException if the venue rejects the call or does not answer
     */
    public JsonNode call(String method, String fields) {
        return call(method, ApiJson.MAPPER.readTree("{" + fields.replace('\'', '"') + "}"));
    }

    @Override
    public JsonNode call(String method, JsonNode params) {
        return venue.run(() -> {
            try {
                return http.call(method, params);
            } catch (RpcException e) {
                if (!"must_be_websocket_request".equals(e.error())) {
                    throw e;
                }
                if (clientId == null) {
                    return SocketCall.call(venue.url(), Map.of(), method, params);
                }
                return SocketCall.call(
                        venue.url(),
                        Map.of("grant_type", "client_credentials", "client_id", clientId, "client_secret", secret),
                        method,
                        params);
            }
        });
    }

    @Override
    public DataLink.Answer exchange(String path, String ticket, byte[] body) {
        return venue.run(() -> http.exchange(path, ticket, body));
    }

    /** Sends bulk data to another service than the compute market. */
    public DataLink.Answer upload(String service, String path, String ticket, byte[] body) {
        return venue.run(() -> http.exchange(service, path, ticket, body));
    }
}
