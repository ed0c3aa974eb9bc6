package org.calx.gateway.contract;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.service.method.Field;
import tools.jackson.databind.JsonNode;

/** Signing in, subscriptions and the state of the venue. */
final class SessionTypes {
    private SessionTypes() {}

    record Credentials(
            @Field(
                    value = "How the client proves who it is.",
                    values = {"client_credentials", "client_signature", "refresh_token"})
            String grantType,

            @Field("The API key's id; not needed with `refresh_token`.")
            Optional<String> clientId,

            @Field("With `client_credentials`: the key's secret.")
            Optional<String> clientSecret,

            @Field("With `client_signature`: ms since 1970-01-01, within 60 s of the gateway's clock.")
            Optional<Long> timestamp,

            @Field(value = "With `client_signature`: makes the signature unique.", max = 64)
            Optional<String> nonce,

            @Field("With `client_signature`: any further text to sign.")
            Optional<String> data,

            @Field("With `client_signature`: hex HMAC-SHA256 of timestamp, nonce and data, joined by line feeds.")
            Optional<String> signature,

            @Field("With `refresh_token`. Each works once.") Optional<String> refreshToken,

            @Field("Narrows the token's rights, such as `trade:read`.")
            Optional<String> scope) {}

    record Tokens(
            @Field("For the `Authorization: Bearer` header.")
            String accessToken,

            @Field("Gets the next pair of tokens.") String refreshToken,
            @Field("Always `bearer`.") String tokenType,

            @Field(value = "Lifetime of the access token.", unit = Units.SECONDS)
            long expiresIn,

            @Field("What the token allows.") String scope) {}

    record HeartbeatRequest(
            @Field(value = "Time between heartbeats.", unit = Units.SECONDS, min = 10, max = 3_600)
            long interval) {}

    record ChannelList(@Field("Channel names.") List<String> channels) {}

    record Version(@Field("Version of the API.") String version) {}

    record PlatformStatus(
            @Field(
                    value = "The string `true` while the gateway has no complete view of the exchange.",
                    values = {"true", "false"})
            String locked,

            @Field("Always empty.") List<String> lockedIndices) {}

    record ServiceStatus(
            @Field("The service, and the namespace of its methods and channels.")
            String name,

            @Field("Whether this gateway is connected to it.")
            boolean available) {}

    record Venue(
            @Field(value = "The venue's clock.", unit = Units.VENUE_TIME)
            long venueTime,

            @Field("Venue seconds per real second; 0 while the clock is stopped.")
            BigDecimal venueTimeRate,

            @Field("Business date by market.") Map<String, LocalDate> businessDates,

            @Field("By market: `closed`, `auction`, `open`, `closing` or `halted`.")
            Map<String, String> phases,

            @Field("Numeric id by market.") Map<String, Integer> marketIds,
            @Field("Halted markets.") Map<String, Halt> halts,
            @Field("Numeric id by product.") Map<String, Integer> productIds,
            @Field("Halted products.") Map<String, Halt> productHalts,
            @Field("Halted instruments.") Map<String, Halt> instrumentHalts,
            @Field("Today's settlement by market.") Map<String, SettlementProgress> settlements,

            @Field("The operator's notice to all users; may be empty.")
            String notice,

            @Field("The notice by language code.") Map<String, String> noticeTranslations,
            @Field("Sources of the benchmark data.") List<String> attribution,

            @Field("Origins of market makers' dashboards that the web page may call.")
            Optional<List<String>> makerPages,

            @Field("Only in a demo.") Optional<DemoClock> demoClock,

            @Field("Only in a demo that shows its market maker.")
            Optional<Boolean> demoMaker,

            @Field("Only in a demo that has the tour.") Optional<Boolean> demoTour,

            @Field("Only in a demo, with or without its controls.")
            Optional<Boolean> demo) {}

    record Halt(
            @Field(value = "When it began.", unit = Units.TIMESTAMP, nullable = true)
            Long since,

            @Field(value = "The operator's reason.", nullable = true)
            String reason) {}

    record SettlementProgress(
            @Field("Instruments settled.") int done,
            @Field("Instruments to settle.") int all) {}

    record DemoClock(
            @Field(value = "Real length of a business day.", unit = Units.MILLISECONDS)
            long dayMs,

            @Field("Whether venue time is stopped.") boolean paused,

            @Field("Whether it is fast-forwarding to the next expiry.")
            boolean skipping) {}

    record DemoClockRequest(
            @Field(value = "Real length of a business day.", unit = Units.MILLISECONDS, min = 2_000, max = 86_400_000)
            Optional<Long> dayMs,

            @Field("Stops or restarts venue time.") Optional<Boolean> paused,

            @Field(value = "Fast-forward to the next expiry.", byDefault = "false")
            boolean skipToExpiry) {}

    record DemoMakerRequest(
            @Field("New values by parameter name.") Map<String, JsonNode> parameters) {}
}
