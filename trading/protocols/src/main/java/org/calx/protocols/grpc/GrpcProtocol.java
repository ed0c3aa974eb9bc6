package org.calx.protocols.grpc;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.ClientProtocol;
import org.calx.protocols.client.Listener;

/** The protocol {@code grpc}. */
public final class GrpcProtocol implements ClientProtocol {
    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public Set<String> configKeys() {
        return Listener.KEYS;
    }

    @Override
    public AutoCloseable start(
            ClientPort broker, ConfigFile config, String section, Path folder, Map<String, HostPort> addresses) {
        InetSocketAddress address = Listener.address(config, section, true);
        GrpcServer server = new GrpcServer(broker, section, address);
        addresses.put(name(), new HostPort(address.getHostString(), server.port()));
        return server;
    }
}
