package org.calx.gateway.web;

import io.helidon.http.HeaderNames;
import io.helidon.http.HttpPrologue;
import io.helidon.http.WritableHeaders;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.websocket.WsConfig;
import io.helidon.webserver.websocket.WsUpgrader;
import java.util.function.Function;
import org.calx.gateway.session.Connection;
import org.calx.gateway.session.FrameReader;

/** Lets the web server agree on a WebSocket, and reads it with {@link FrameReader}. */
public final class WebSocketUpgrade extends WsUpgrader {
    /** The header by which a trusted proxy says that it is a relay. A browser cannot set it. */
    public static final String RELAY_HEADER = "Calx-Relay";

    private final Exposure exposure;
    private final Function<Boolean, Connection> connections;
    private final int maxMessage;

    /** @param maxMessage longest message, characters */
    public WebSocketUpgrade(WsConfig config, Entrance entrance, int maxMessage) {
        this(config, entrance.exposure(), _ -> entrance.inside().connections().get(), maxMessage);
    }

    /** One whose connections are made by a function, which gets whether the peer is a relay. Not part of the API. */
    public WebSocketUpgrade(
            WsConfig config, Exposure exposure, Function<Boolean, Connection> connections, int maxMessage) {
        super(config);
        this.exposure = exposure;
        this.connections = connections;
        this.maxMessage = maxMessage;
    }

    @Override
    public ServerConnection upgrade(ConnectionContext context, HttpPrologue prologue, WritableHeaders<?> headers) {
        ServerConnection agreed = super.upgrade(context, prologue, headers);
        String address = exposure.clientAddress(context.remotePeer().host(), headers);
        boolean isRelay = headers.contains(HeaderNames.create(RELAY_HEADER)) && isProxy(address);
        return agreed == null ? null : new FrameReader(context, connections.apply(isRelay), maxMessage, address);
    }

    boolean isProxy(String address) {
        return exposure.trustedProxies().contains(address);
    }
}
