package org.calx.gateway.web;

import io.helidon.http.HttpPrologue;
import io.helidon.http.WritableHeaders;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.websocket.WsConfig;
import io.helidon.webserver.websocket.WsUpgrader;
import org.calx.gateway.session.FrameReader;

/** Lets the web server agree on a WebSocket, and reads it with {@link FrameReader}. */
public final class WebSocketUpgrade extends WsUpgrader {
    private final Entrance entrance;
    private final int maxMessage;

    /** @param maxMessage longest message, characters */
    public WebSocketUpgrade(WsConfig config, Entrance entrance, int maxMessage) {
        super(config);
        this.entrance = entrance;
        this.maxMessage = maxMessage;
    }

    @Override
    public ServerConnection upgrade(ConnectionContext context, HttpPrologue prologue, WritableHeaders<?> headers) {
        ServerConnection agreed = super.upgrade(context, prologue, headers);
        return agreed == null
                ? null
                : new FrameReader(
                        context,
                        entrance.inside().connections().get(),
                        maxMessage,
                        entrance.exposure().clientAddress(context.remotePeer().host(), headers));
    }

    boolean isProxy(String address) {
        return entrance.exposure().trustedProxies().contains(address);
    }
}
