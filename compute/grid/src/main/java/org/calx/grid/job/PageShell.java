package org.calx.grid.job;

import com.jcraft.jsch.ChannelShell;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.KeyPair;
import com.jcraft.jsch.Proxy;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.SocketFactory;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Base64;
import java.util.Map;
import java.util.function.IntConsumer;
import org.calx.api.internal.env.Environment;
import org.calx.grid.api.internal.OpenTerminal;
import org.calx.grid.state.Texts;

/**
 * The SSH client behind a terminal in the page. It logs in through an ordinary tunnel, and so has no access rules of its own.
 *
 * @param keyboard what the page sends: UTF-8, and changes of size
 * @param screen what the shell prints
 */
record PageShell(Pipe keyboard, Pipe screen) {
    /** No UTF-8 text has this byte. Columns and rows follow it, in two bytes each. */
    private static final int RESIZE = 0xFF;

    private static final int KEY_BITS = 256;
    private static final int SHELL_TIMEOUT_MS = 60_000;

    /** A tenant can replace the server, so it gets no choice of algorithms that are costly for the venue. */
    private static final Map<String, String> OPTIONS = Map.of(
            "kex", "curve25519-sha256,ecdh-sha2-nistp256",
            "server_host_key", "ssh-ed25519",
            "PreferredAuthentications", "publickey",
            "StrictHostKeyChecking", "no",
            "CheckKexes", "",
            "CheckCiphers", "",
            "CheckSignatures", "");

    /** One key serves all terminals, since a server can be reached only through the tunnel for which it was started. */
    private static final KeyPair KEY = newKey();

    private static KeyPair newKey() {
        try {
            return KeyPair.genKeyPair(new JSch(), KeyPair.ECDSA, KEY_BITS);
        } catch (JSchException e) {
            throw new IllegalStateException("every JDK has the curve P-256", e);
        }
    }

    /** The key that logs in, as a line of a {@code .pub} file. */
    static String publicKey() {
        return KEY.getKeyTypeString() + " " + Base64.getEncoder().encodeToString(KEY.getPublicKeyBlob());
    }

    /**
     * Logs in on a thread of its own, which ends with the keyboard or the tunnel.
     *
     * @param pace is given the number of bytes that the server has sent, and may wait
     */
    void start(Pipe fromServer, Pipe toServer, OpenTerminal size, IntConsumer pace) {
        Link link = new Link(new PipeStreams.In(fromServer, pace, screen::end), new PipeStreams.Out(toServer));
        Environment.start(Thread.ofPlatform().daemon().name("calx-terminal").unstarted(() -> {
            try {
                run(link, size);
            } catch (JSchException | IOException e) {
                screen.end(Texts.line("the shell has failed: " + e.getMessage()));
            } finally {
                screen.end("");
                toServer.end("");
            }
        }));
    }

    private void run(Link link, OpenTerminal size) throws JSchException, IOException {
        ByteArrayOutputStream privateKey = new ByteArrayOutputStream();
        KEY.writePrivateKey(privateKey);
        JSch client = new JSch();
        client.addIdentity("page", privateKey.toByteArray(), null, null);
        Session session = client.getSession("calx", "lease");
        OPTIONS.forEach(session::setConfig);
        session.setProxy(link);
        session.setDaemonThread(true);
        try {
            session.connect();
            ChannelShell shell = (ChannelShell) session.openChannel("shell");
            shell.setPtyType("xterm-256color", size.columns(), size.rows(), 0, 0);
            OutputStream printed = new PipeStreams.Out(screen);
            shell.setOutputStream(printed);
            shell.setExtOutputStream(printed);
            OutputStream typed = shell.getOutputStream();
            shell.connect(SHELL_TIMEOUT_MS);
            type(shell, typed);
        } finally {
            session.disconnect();
        }
    }

    private void type(ChannelShell shell, OutputStream typed) throws IOException {
        DataInputStream in = new DataInputStream(new PipeStreams.In(keyboard, _ -> {}, screen::end));
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == RESIZE) {
                shell.setPtySize(in.readUnsignedShort(), in.readUnsignedShort(), 0, 0);
            } else {
                typed.write(next);
            }
            if (in.available() == 0) {
                typed.flush();
            }
        }
    }

    /** Gives JSch the tunnel in place of a socket. */
    private record Link(InputStream in, OutputStream out) implements Proxy {
        @Override
        public void connect(SocketFactory factory, String host, int port, int timeoutMs) {}

        @Override
        public InputStream getInputStream() {
            return in;
        }

        @Override
        public OutputStream getOutputStream() {
            return out;
        }

        @Override
        public Socket getSocket() {
            return null;
        }

        @Override
        public void close() {}
    }
}
