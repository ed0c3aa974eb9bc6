package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.SessionTypes.ChannelList;
import org.calx.gateway.contract.SessionTypes.Credentials;
import org.calx.gateway.contract.SessionTypes.HeartbeatRequest;
import org.calx.gateway.contract.SessionTypes.PlatformStatus;
import org.calx.gateway.contract.SessionTypes.ServiceStatus;
import org.calx.gateway.contract.SessionTypes.Tokens;
import org.calx.gateway.contract.SessionTypes.Venue;
import org.calx.gateway.contract.SessionTypes.Version;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;

/** Declarations of the methods under "Session". */
final class SessionApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.query(
                            "public/auth",
                            Access.PUBLIC,
                            "Signs in and returns tokens. On a WebSocket it also signs in the connection.")
                    .params(Credentials.class)
                    .returns(Tokens.class)
                    .errors(Errors.of(
                            ErrorCode.INVALID_CREDENTIALS, ErrorCode.UNAUTHORIZED, ErrorCode.NOT_IMPLEMENTED)),
            MethodSpec.query(
                            "private/logout",
                            Access.READ,
                            "Revokes all tokens of this sign-in and closes its connections.")
                    .webSocketOnly(),
            MethodSpec.query(
                            "public/set_heartbeat",
                            Access.PUBLIC,
                            "Starts heartbeats. The gateway closes a connection that stays silent for two intervals.")
                    .webSocketOnly()
                    .params(HeartbeatRequest.class),
            MethodSpec.query("public/disable_heartbeat", Access.PUBLIC, "Stops heartbeats.")
                    .webSocketOnly(),
            MethodSpec.query(
                            "public/subscribe",
                            Access.PUBLIC,
                            "Subscribes to public channels. Returns those that exist.")
                    .webSocketOnly()
                    .params(ChannelList.class)
                    .returnsList(String.class)
                    .errors(Errors.of(ErrorCode.TOO_MANY_SUBSCRIPTIONS, ErrorCode.AUTHORIZATION_REQUIRED)),
            MethodSpec.query(
                            "private/subscribe",
                            Access.READ,
                            "Subscribes to public and private channels. Returns those that exist.")
                    .webSocketOnly()
                    .params(ChannelList.class)
                    .returnsList(String.class)
                    .errors(Errors.of(ErrorCode.TOO_MANY_SUBSCRIPTIONS)),
            MethodSpec.query(
                            "public/unsubscribe",
                            Access.PUBLIC,
                            "Unsubscribes from channels. Returns those that were subscribed.")
                    .webSocketOnly()
                    .params(ChannelList.class)
                    .returnsList(String.class),
            MethodSpec.query("private/unsubscribe", Access.READ, "Same as `public/unsubscribe`.")
                    .webSocketOnly()
                    .params(ChannelList.class)
                    .returnsList(String.class),
            MethodSpec.query("public/unsubscribe_all", Access.PUBLIC, "Unsubscribes from all channels.")
                    .webSocketOnly(),
            MethodSpec.query("private/unsubscribe_all", Access.READ, "Same as `public/unsubscribe_all`.")
                    .webSocketOnly(),
            MethodSpec.query("public/get_time", Access.PUBLIC, "Returns the gateway's clock, in ms since 1970-01-01.")
                    .returns(Long.class),
            MethodSpec.query("public/test", Access.PUBLIC, "Tests the connection and returns the API version.")
                    .returns(Version.class),
            MethodSpec.query("public/hello", Access.PUBLIC, "Same as `public/test`.")
                    .returns(Version.class),
            MethodSpec.query("public/status", Access.PUBLIC, "Reports whether the gateway can take orders.")
                    .returns(PlatformStatus.class),
            MethodSpec.query(
                            "public/calx.get_venue",
                            Access.PUBLIC,
                            "Returns venue time, business dates, trading phases, halts and notices.")
                    .returns(Venue.class),
            MethodSpec.query(
                            "public/calx.get_services",
                            Access.PUBLIC,
                            "Lists the venue's services and whether each is available.")
                    .returnsList(ServiceStatus.class));

    private SessionApi() {}
}
