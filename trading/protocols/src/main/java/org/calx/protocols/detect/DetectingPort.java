package org.calx.protocols.detect;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.calx.app.config.CertificateFiles;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.ClientProtocol;
import org.calx.protocols.client.Listener;

/** The protocol {@code detect}: it ends TLS, detects the protocol, and relays the connection to that protocol's own port. */
public final class DetectingPort implements ClientProtocol {
    @Override
    public String name() {
        return "detect";
    }

    @Override
    public Set<String> configKeys() {
        return Set.of("address", "insecure", "certificate", "key");
    }

    @Override
    public AutoCloseable start(
            ClientPort broker, ConfigFile config, String section, Path folder, Map<String, HostPort> addresses) {
        Supplier<SSLContext> tls = config.has(section + ".certificate") || config.has(section + ".key")
                ? renewing(CertificateFiles.checked(config, section))
                : null;
        boolean allowsPlain = tls == null || config.yes(section + ".insecure", false);
        Map<String, HostPort> targets = Map.copyOf(addresses);
        Listener listener =
                new Listener(section, Listener.address(config, section, allowsPlain), (socket, onGreeted) -> {
                    Sniffer.Result first = Sniffer.sniff(socket.getInputStream());
                    if (!Sniffer.TLS.equals(first.protocol()) && allowsPlain) {
                        relay(socket, first, targets, onGreeted);
                    } else if (Sniffer.TLS.equals(first.protocol()) && tls != null) {
                        try (SSLSocket inner = (SSLSocket) tls.get()
                                .getSocketFactory()
                                .createSocket(socket, new ByteArrayInputStream(first.consumed()), true)) {
                            inner.setEnabledProtocols(CertificateFiles.PROTOCOLS.toArray(String[]::new));
                            // gRPC clients offer only h2. Browsers offer both, and must not get it: HTTP/2 here is
                            // gRPC.
                            inner.setHandshakeApplicationProtocolSelector((_, offered) -> Stream.of("http/1.1", "h2")
                                    .filter(offered::contains)
                                    .findFirst()
                                    .orElse(""));
                            relay(inner, Sniffer.sniff(inner.getInputStream()), targets, onGreeted);
                        }
                    }
                });
        addresses.put(name(), listener.address());
        return listener;
    }

    private static void relay(Socket client, Sniffer.Result start, Map<String, HostPort> targets, Runnable onGreeted)
            throws IOException {
        HostPort target = targets.get(start.protocol());
        if (target == null) {
            return;
        }
        InetAddress host = InetAddress.getByName(target.host());
        try (Socket server =
                new Socket(host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host, target.port())) {
            onGreeted.run();
            server.setTcpNoDelay(true);
            server.getOutputStream().write(start.consumed());
            Thread.ofVirtual().start(() -> {
                try {
                    client.getInputStream().transferTo(server.getOutputStream());
                    server.shutdownOutput();
                } catch (IOException _) {
                    Listener.close(server);
                }
            });
            server.getInputStream().transferTo(client.getOutputStream());
        }
    }

    private static Supplier<SSLContext> renewing(CertificateFiles files) {
        AtomicReference<SSLContext> context = new AtomicReference<>(files.read().sslContext());
        return () -> {
            files.changed().ifPresent(renewed -> context.set(renewed.sslContext()));
            return context.get();
        };
    }
}
