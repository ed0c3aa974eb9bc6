package org.calx.sdk.api;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: Session. */
public final class SessionApi {
    private SessionApi() {}

    /** Signs in and returns tokens. Optional: client_id, client_secret, timestamp, nonce, data, signature, refresh_token, scope. */
    public static Request<Tokens> auth(String grantType) {
        return Request.of("public/auth", Tokens.class).with("grant_type", grantType);
    }

    /** Revokes all tokens of this sign-in and closes its connections. */
    public static Request<String> logout() {
        return Request.of("private/logout", String.class);
    }

    /** Starts heartbeats. */
    public static Request<String> setHeartbeat(long interval) {
        return Request.of("public/set_heartbeat", String.class).with("interval", interval);
    }

    /** Stops heartbeats. */
    public static Request<String> disableHeartbeat() {
        return Request.of("public/disable_heartbeat", String.class);
    }

    /** Subscribes to public channels. */
    public static Request<List<String>> publicSubscribe(List<String> channels) {
        return Request.of("public/subscribe", new TypeReference<List<String>>() {})
                .with("channels", channels);
    }

    /** Subscribes to public and private channels. */
    public static Request<List<String>> subscribe(List<String> channels) {
        return Request.of("private/subscribe", new TypeReference<List<String>>() {})
                .with("channels", channels);
    }

    /** Unsubscribes from channels. */
    public static Request<List<String>> publicUnsubscribe(List<String> channels) {
        return Request.of("public/unsubscribe", new TypeReference<List<String>>() {})
                .with("channels", channels);
    }

    /** Same as {@code public/unsubscribe}. */
    public static Request<List<String>> unsubscribe(List<String> channels) {
        return Request.of("private/unsubscribe", new TypeReference<List<String>>() {})
                .with("channels", channels);
    }

    /** Unsubscribes from all channels. */
    public static Request<String> publicUnsubscribeAll() {
        return Request.of("public/unsubscribe_all", String.class);
    }

    /** Same as {@code public/unsubscribe_all}. */
    public static Request<String> unsubscribeAll() {
        return Request.of("private/unsubscribe_all", String.class);
    }

    /** Returns the gateway's clock, in ms since 1970-01-01. */
    public static Request<Long> getTime() {
        return Request.of("public/get_time", Long.class);
    }

    /** Tests the connection and returns the API version. */
    public static Request<Version> test() {
        return Request.of("public/test", Version.class);
    }

    /** Same as {@code public/test}. */
    public static Request<Version> hello() {
        return Request.of("public/hello", Version.class);
    }

    /** Reports whether the gateway can take orders. */
    public static Request<PlatformStatus> status() {
        return Request.of("public/status", PlatformStatus.class);
    }

    /** Returns venue time, business dates, trading phases, halts and notices. */
    public static Request<Venue> getVenue() {
        return Request.of("public/calx.get_venue", Venue.class);
    }

    /** Lists the venue's services and whether each is available. */
    public static Request<List<ServiceStatus>> getServices() {
        return Request.of("public/calx.get_services", new TypeReference<List<ServiceStatus>>() {});
    }
}
