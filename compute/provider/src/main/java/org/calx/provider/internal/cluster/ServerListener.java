package org.calx.provider.internal.cluster;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.calx.api.client.SigningKey;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.service.method.ApiJson;
import org.calx.support.internal.tls.LinkTls;

/** Lets a head that has the cluster's key use this server's engine. Jobs outlive the listener. */
public record ServerListener(Engine engine, ServerHardware hardware, Path folder) {
    private static final System.Logger LOG = System.getLogger(ServerListener.class.getName());
    private static final Map<String, Method> METHODS = Stream.of(Engine.class, ServerHardware.class, ServerJobs.class)
            .flatMap(type -> Stream.of(type.getMethods()))
            .collect(Collectors.toMap(Method::toString, method -> method));

    /** Serves until the process ends. It creates the key if the file is missing. */
    public void serve(InetSocketAddress address, Path keyFile, Runnable onReady) throws IOException {
        SigningKey.open(keyFile);
        new ServerSession(engine, hardware, folder).holdAgain();
        try (SSLServerSocket listener = (SSLServerSocket)
                LinkTls.context(keyFile).getServerSocketFactory().createServerSocket()) {
            listener.setNeedClientAuth(true);
            listener.bind(address);
            onReady.run();
            while (true) {
                SSLSocket socket = (SSLSocket) listener.accept();
                Wire.inBackground(() -> converse(socket));
            }
        }
    }

    private void converse(SSLSocket socket) {
        try (socket;
                ServerSession session = new ServerSession(engine, hardware, folder)) {
            Wire wire = Wire.open(socket);
            while (true) {
                wire.send(answer(wire.receive(Wire.Call.class, 0), session));
            }
        } catch (IOException | IllegalAccessException e) {
            LOG.log(System.Logger.Level.DEBUG, "a connection has ended", e);
        }
    }

    private Wire.Answer answer(Wire.Call call, ServerSession session) throws IllegalAccessException {
        Method method = METHODS.get(call.method());
        if (method == null) {
            return new Wire.Answer(null, "it runs another version of Calx", false);
        }
        Object[] arguments = new Object[method.getParameterCount()];
        Arrays.setAll(
                arguments,
                at -> ApiJson.MAPPER.treeToValue(
                        call.arguments().get(at), ApiJson.MAPPER.constructType(method.getGenericParameterTypes()[at])));
        Object target = Stream.of(engine, hardware, session)
                .filter(method.getDeclaringClass()::isInstance)
                .findFirst()
                .orElseThrow();
        // A slow packer must not hold up other calls.
        synchronized (method.getReturnType() == ServerJobs.Piece.class ? session : engine) {
            try {
                return new Wire.Answer(ApiJson.MAPPER.valueToTree(method.invoke(target, arguments)), null, false);
            } catch (InvocationTargetException e) {
                return new Wire.Answer(
                        null, String.valueOf(e.getCause().getMessage()), e.getCause() instanceof InvalidJobException);
            }
        }
    }
}
