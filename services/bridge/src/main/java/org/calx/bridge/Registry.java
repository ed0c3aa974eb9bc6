package org.calx.bridge;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.chain.Order;
import org.calx.bridge.chain.Order.Action;
import org.calx.grid.api.Transferring.ReceivedLease;
import org.calx.grid.api.Transferring.TransferLease;
import org.calx.grid.client.Rpc;
import org.calx.grid.state.Amounts;
import org.calx.service.method.ApiJson;
import org.calx.service.method.NoParams;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A service that keeps assets, which the bridge's own account takes into custody like any customer. Calls block. */
enum Registry {
    LEASES(Kind.LEASE, Action.MINT_LEASE) {
        @Override
        List<Asset> inCustody(Rpc venue) {
            return venue.list("private/grid.get_received_leases", new NoParams(), ReceivedLease.class).stream()
                    .map(lease -> new Asset(
                            lease.leaseId(),
                            lease.fromAccount(),
                            lease.reference(),
                            lease.startS(),
                            lease.endS(),
                            lease.gpus() * (lease.endS() - lease.startS()) / Amounts.HOUR_S,
                            metadata(
                                    lease.gpus() + " " + lease.model() + " in " + lease.region() + ", "
                                            + Instant.ofEpochSecond(lease.startS()) + " to "
                                            + Instant.ofEpochSecond(lease.endS()),
                                    Map.of(
                                            "lease_id",
                                            lease.leaseId(),
                                            "model",
                                            lease.model(),
                                            "gpus",
                                            lease.gpus(),
                                            "region",
                                            lease.region()))))
                    .toList();
        }

        @Override
        void handOver(Rpc venue, long assetId, int toAccountId, String requestId) {
            venue.call(
                    "private/grid.transfer_lease",
                    new TransferLease(requestId, assetId, toAccountId, requestId),
                    JsonNode.class);
        }
    },
    TITLES(Kind.TITLE, Action.MINT_TITLE) {
        @Override
        List<Asset> inCustody(Rpc venue) {
            return venue.list("private/finance.get_titles", new NoParams(), JsonNode.class).stream()
                    .filter(title -> title.has("from_account"))
                    .map(title -> new Asset(
                            title.path("title_id").asLong(),
                            title.path("from_account").asInt(),
                            title.path("reference").asString(""),
                            0,
                            0,
                            1,
                            metadata(
                                    "A node with " + title.path("gpus") + " "
                                            + title.path("model").asString(),
                                    Stream.of("title_id", "model", "gpus", "grade", "uuids", "simulated")
                                            .collect(Collectors.toMap(Function.identity(), title::path)))))
                    .toList();
        }

        @Override
        void handOver(Rpc venue, long assetId, int toAccountId, String requestId) {
            venue.call(
                    "private/finance.transfer_title",
                    Map.of(
                            "request_id",
                            requestId,
                            "title_id",
                            assetId,
                            "to_account",
                            toAccountId,
                            "reference",
                            requestId),
                    JsonNode.class);
        }
    };

    private static final String METADATA_PREFIX = "data:application/json;base64,";

    final Kind kind;
    final Action mint;

    /** @param reference what its sender wrote, which should be an address @param endS 0 if it does not end @param units tokens to mint */
    record Asset(long id, int fromAccountId, String reference, long startS, long endS, long units, String metadata) {}

    Registry(Kind kind, Action mint) {
        this.kind = kind;
        this.mint = mint;
    }

    /** All that the bridge's account holds. */
    abstract List<Asset> inCustody(Rpc venue);

    /** Gives an asset to an account. Repeating a request does nothing. */
    abstract void handOver(Rpc venue, long assetId, int toAccountId, String requestId);

    /** The registry whose tokens an order mints; empty for another order. */
    static Optional<Registry> mintedBy(Order order) {
        return Stream.of(values()).filter(each -> each.mint == order.action()).findFirst();
    }

    /** The lease or title that a mint's metadata names; empty if it has another form than the bridge gives it. */
    Optional<Long> assetIdOf(Order order) {
        try {
            JsonNode id = ApiJson.MAPPER
                    .readTree(Base64.getDecoder().decode(order.text().replace(METADATA_PREFIX, "")))
                    .path("properties")
                    .path(noun() + "_id");
            return Optional.of(id).filter(JsonNode::isIntegralNumber).map(JsonNode::asLong);
        } catch (IllegalArgumentException | JacksonException _) {
            return Optional.empty();
        }
    }

    String noun() {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /** A token's metadata as a URI that needs no server. */
    private static String metadata(String name, Map<String, Object> properties) {
        return METADATA_PREFIX
                + Base64.getEncoder()
                        .encodeToString(ApiJson.MAPPER.writeValueAsBytes(
                                new TreeMap<>(Map.of("name", name, "properties", new TreeMap<>(properties)))));
    }
}
