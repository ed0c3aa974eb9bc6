package org.calx.testkit.service;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.calx.testkit.process.Poll;
import org.subethamail.smtp.server.SMTPServer;

/** A real SMTP server on a free local port, which keeps what it receives as Jakarta Mail reads it. */
public final class MailServer implements AutoCloseable {
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final SMTPServer server;

    /** A decoded mail. @param to its envelope's recipient */
    public record Received(String from, String to, String subject, String text) {
        /** The token of its confirmation link. */
        public String token() {
            return text.split("#confirm=")[1].lines().findFirst().orElseThrow();
        }
    }

    /** Without TLS or passwords. */
    public MailServer() {
        this(UnaryOperator.identity());
    }

    /** With further options of the server. */
    public MailServer(UnaryOperator<SMTPServer.Builder> options) {
        server = options.apply(SMTPServer.port(0)
                        .bindAddress(InetAddress.getLoopbackAddress())
                        .hostName("localhost")
                        .insertReceivedHeaders(false)
                        .messageHandler((_, from, to, data) -> received.add(read(from, to, data))))
                .build();
        server.start();
    }

    private static Received read(String from, String to, byte[] data) {
        try {
            MimeMessage message = new MimeMessage((Session) null, new ByteArrayInputStream(data));
            return new Received(from, to, message.getSubject(), (String) message.getContent());
        } catch (IOException | MessagingException e) {
            throw new IllegalStateException(e);
        }
    }

    public int port() {
        return server.getPortAllocated();
    }

    /** The keys of the identity service that open sign-up through this server, with the terms of version 1. */
    public String signUpConfig() {
        return """
            page-url = "https://venue.example/"
            mail { server = "127.0.0.1:%d", from = "noreply@venue.example", security = none }
            sign-up { terms-url = "https://venue.example/terms", terms-version = "1" }
            """.formatted(port());
    }

    /** Waits for a mail to this address, and removes it. */
    public Received take(String to) {
        Poll.until("a mail to " + to, () -> received.stream()
                .anyMatch(mail -> mail.to().equals(to)));
        Received first = received.stream()
                .filter(mail -> mail.to().equals(to))
                .findFirst()
                .orElseThrow();
        received.remove(first);
        return first;
    }

    /** What has arrived and was not taken. */
    public List<Received> unread() {
        return List.copyOf(received);
    }

    @Override
    public void close() {
        server.stop();
    }
}
