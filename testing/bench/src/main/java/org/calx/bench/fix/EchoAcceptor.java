package org.calx.bench.fix;

import java.nio.file.Path;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.calx.service.supervisor.FreePorts;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FileStoreFactory;
import quickfix.LogFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketAcceptor;

/** QuickFIX/J as it comes, with its file store and dictionary but no log. It answers every request with an execution report. */
public final class EchoAcceptor extends ApplicationAdapter implements AutoCloseable {
    private static final Logger ENGINE_LOG = Logger.getLogger("quickfix");

    private final SocketAcceptor acceptor;
    private final int port = FreePorts.find(1);

    /** Starts one with its store in a folder. */
    public EchoAcceptor(Path folder) throws ConfigError {
        ENGINE_LOG.setLevel(Level.WARNING);
        SessionID id = new SessionID("FIX.4.4", "CALX", RawClient.NAME);
        SessionSettings settings = new SessionSettings();
        Map.of(
                        "ConnectionType",
                        "acceptor",
                        "SocketAcceptAddress",
                        "127.0.0.1",
                        "SocketAcceptPort",
                        Integer.toString(port),
                        "NonStopSession",
                        "Y",
                        "FileStorePath",
                        folder.toString())
                .forEach((key, value) -> settings.setString(id, key, value));
        acceptor = new SocketAcceptor(
                this,
                new FileStoreFactory(settings),
                settings,
                new CompositeLogFactory(new LogFactory[0]),
                new DefaultMessageFactory());
        acceptor.start();
    }

    public int port() {
        return port;
    }

    @Override
    public void fromApp(Message request, SessionID id) throws FieldNotFound {
        Message report = new Message();
        report.getHeader().setString(35, "8");
        for (int tag : new int[] {11, 55, 54, 38, 60}) {
            report.setString(tag, request.getString(tag));
        }
        Map.of(37, "1", 17, "1", 150, "0", 39, "0", 151, "1", 14, "0", 6, "0").forEach(report::setString);
        Session.lookupSession(id).send(report);
    }

    @Override
    public void close() {
        acceptor.stop(true);
    }
}
