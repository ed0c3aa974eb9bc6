package org.calx.service.mail;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.commons.net.smtp.AuthenticatingSMTPClient;
import org.apache.commons.net.smtp.SMTPReply;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;

/**
 * Hands mail to an SMTP relay, over one connection for each. Thread-safe. A service that uses it must name its section in
 * {@link org.calx.service.ServiceProvider#outsideKeys}, so that a copy of the venue sends nothing.
 */
public final class Mailer {
    private static final Set<String> KEYS =
            Set.of("server", "from", "security", "username", "password-file", "ca-file");
    private static final int TIMEOUT_MS = 20_000;

    private final HostPort server;
    private final String from;
    private final Security security;
    private final String username;
    private final String password;
    private final SSLContext tls;

    private enum Security {
        STARTTLS,
        TLS,
        NONE
    }

    /** The relay works, but rejects this recipient for good. */
    public static final class RecipientRejectedException extends IOException {
        RecipientRejectedException(int code) {
            super("the mail server rejects the recipient with " + code);
        }
    }

    /** Reads a section of a file, and connects to nothing. @throws org.calx.app.UserError naming the key that is wrong */
    public Mailer(ConfigFile file, String section) {
        file.refuseUnknown(section, KEYS);
        server = file.address(section + ".server");
        from = file.text(section + ".from");
        if (!Mail.isAddress(from)) {
            throw file.wrong(section + ".from", "must be a bare address such as noreply@venue.example");
        }
        security = file.oneOf(section + ".security", Security.class, Security.STARTTLS);
        boolean signsIn = file.has(section + ".username") || file.has(section + ".password-file");
        if (security == Security.NONE && (signsIn || file.has(section + ".ca-file"))) {
            throw file.wrong(
                    section + ".security", "must be starttls or tls with a username, password-file or ca-file");
        }
        username = signsIn ? file.text(section + ".username") : "";
        password = signsIn ? password(file, section + ".password-file") : "";
        tls = file.has(section + ".ca-file") ? trusting(file, section + ".ca-file") : null;
    }

    private static String password(ConfigFile file, String key) {
        try {
            return Files.readString(file.path(key)).strip();
        } catch (IOException e) {
            throw file.wrong(key, "cannot be read: " + e);
        }
    }

    private static SSLContext trusting(ConfigFile file, String key) {
        Path path = file.path(key);
        try (InputStream in = Files.newInputStream(path)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca" + store.size(), each);
            }
            if (store.size() == 0) {
                throw file.wrong(key, "must hold PEM certificates, but is empty");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw file.wrong(key, "must hold PEM certificates: " + e);
        }
    }

    /**
     * Blocks until the relay has accepted the mail, so never call it on a service's thread.
     *
     * @throws IOException with a message that names the cause, and no recipient
     */
    public void send(Mail mail) throws IOException {
        send(mail, UUID.randomUUID().toString());
    }

    /** The same with the first part of its {@code Message-ID}, by which mailboxes recognise a repeat. @param id letters, digits, - and _ */
    public void send(Mail mail, String id) throws IOException {
        try {
            new Conversation().send(mail, id);
        } catch (RecipientRejectedException e) {
            throw e;
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException("the mail server " + server + " fails: " + e.getMessage(), e);
        }
    }

    /** Its own class, so that a venue without mail does not load the library. */
    private final class Conversation {
        private final AuthenticatingSMTPClient client;

        Conversation() throws GeneralSecurityException {
            client =
                    new AuthenticatingSMTPClient(security == Security.TLS, tls == null ? SSLContext.getDefault() : tls);
            client.setEndpointCheckingEnabled(true);
            client.setConnectTimeout(TIMEOUT_MS);
            client.setDefaultTimeout(TIMEOUT_MS);
        }

        void send(Mail mail, String id) throws IOException, GeneralSecurityException {
            try {
                open();
                require(client.setSender(from), "the sender");
                boolean hasRecipient = client.addRecipient(mail.to());
                if (isAboutMailbox()) {
                    throw new RecipientRejectedException(client.getReplyCode());
                }
                require(hasRecipient, "the recipient");
                require(client.sendShortMessageData(mail.render(from, Instant.now(), id)), "the message");
                quit();
            } finally {
                client.disconnect();
            }
        }

        /** The enhanced codes 5.7 are about policy, such as a relay that does not serve this venue. */
        private boolean isAboutMailbox() {
            return client.getReplyCode() >= SMTPReply.MAILBOX_UNAVAILABLE
                    && client.getReplyCode() <= SMTPReply.MAILBOX_NAME_NOT_ALLOWED
                    && !client.getReplyString().contains(" 5.7.");
        }

        private void open() throws IOException, GeneralSecurityException {
            client.connect(server.host(), server.port());
            require(SMTPReply.isPositiveCompletion(client.getReplyCode()), "the connection");
            greet();
            if (security == Security.STARTTLS) {
                require(client.execTLS(), "STARTTLS");
                greet();
            }
            if (!username.isEmpty()) {
                boolean offersPlain = client.getReplyString().matches("(?si).*\\n250.AUTH[^\\n]* PLAIN.*");
                require(
                        client.auth(
                                offersPlain
                                        ? AuthenticatingSMTPClient.AUTH_METHOD.PLAIN
                                        : AuthenticatingSMTPClient.AUTH_METHOD.LOGIN,
                                username,
                                password),
                        "the username and password");
            }
        }

        private void greet() throws IOException {
            InetAddress own = client.getLocalAddress();
            String literal = own.getHostAddress();
            require(client.elogin("[" + (literal.contains(":") ? "IPv6:" : "") + literal + "]"), "the greeting");
        }

        private void quit() {
            try {
                client.logout();
            } catch (IOException _) {
                // The relay has the mail already.
            }
        }

        /** Only the code, since a reply's text may repeat the recipient. */
        private void require(boolean isAccepted, String what) throws IOException {
            if (!isAccepted) {
                throw new IOException("it rejects " + what + " with " + client.getReplyCode());
            }
        }
    }
}
