package org.calx.testkit.service;

import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.calx.testkit.process.Poll;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

/** A real SMTP server on a free local port, which keeps what it receives as Jakarta Mail reads it. */
public final class MailServer implements AutoCloseable {
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final SMTPServer server;
    private final AtomicInteger rejections = new AtomicInteger();
    private volatile String rejection;
    private volatile Predicate<String> isRejected = _ -> true;

    /** A decoded mail. @param to its envelope's recipient */
    public record Received(String from, String to, String subject, String text) {
        /** The token of its confirmation link. */
        public String token() {
            return text.split("#confirm=")[1].lines().findFirst().orElseThrow();
        }
    }

    /** One mail on its way in. */
    private final class Receipt implements MessageHandler {
        private String sender;
        private String recipient;

        @Override
        public void from(String address) {
            sender = address;
        }

        @Override
        public void recipient(String address) throws RejectException {
            String reply = rejection;
            if (reply != null && isRejected.test(address)) {
                rejections.incrementAndGet();
                String[] parts = reply.split(" ", 2);
                throw new RejectException(Integer.parseInt(parts[0]), parts[1]);
            }
            recipient = address;
        }

        @Override
        public String data(InputStream data) throws IOException {
            received.add(read(sender, recipient, data.readAllBytes()));
            return null;
        }

        @Override
        public void done() {}
    }

    /** Without TLS or passwords. */
    public MailServer() {
        server = local().messageHandlerFactory(_ -> new Receipt()).build();
        server.start();
    }

    /** With further options of the server, in place of {@link #rejectWith}. */
    public MailServer(UnaryOperator<SMTPServer.Builder> options) {
        server = options.apply(local().messageHandler((_, from, to, data) -> received.add(read(from, to, data))))
                .build();
        server.start();
    }

    private static SMTPServer.Builder local() {
        return SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .hostName("localhost")
                .insertReceivedHeaders(false);
    }

    /** Attachments follow the text, each as its name, a colon and its content. */
    private static String text(Object content) throws IOException, MessagingException {
        if (!(content instanceof Multipart parts)) {
            return (String) content;
        }
        StringBuilder text = new StringBuilder((String) parts.getBodyPart(0).getContent());
        for (int index = 1; index < parts.getCount(); index++) {
            BodyPart file = parts.getBodyPart(index);
            text.append('\n')
                    .append(file.getFileName())
                    .append(": ")
                    .append(new String(file.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        }
        return text.toString();
    }

    private static Received read(String from, String to, byte[] data) {
        try {
            MimeMessage message = new MimeMessage((Session) null, new ByteArrayInputStream(data));
            return new Received(from, to, message.getSubject(), text(message.getContent()));
        } catch (IOException | MessagingException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Answers every recipient so from now on.
     *
     * @param reply such as {@code 550 relay not permitted}; null to accept them again
     */
    public void rejectWith(String reply) {
        rejectWith(reply, _ -> true);
    }

    /** The same for some recipients only. */
    public void rejectWith(String reply, Predicate<String> recipients) {
        isRejected = recipients;
        rejection = reply;
    }

    /** How many recipients it has rejected. */
    public int rejections() {
        return rejections.get();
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
