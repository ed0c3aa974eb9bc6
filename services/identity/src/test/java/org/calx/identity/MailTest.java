package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.calx.app.config.CertificateFiles;
import org.calx.app.config.ConfigFile;
import org.calx.service.mail.Mail;
import org.calx.service.mail.Mailer;
import org.calx.testkit.client.SelfSigned;
import org.calx.testkit.service.MailServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;

/** The service's mail settings, against a real server. */
class MailTest {
    private static final Mail MAIL =
            new Mail("ada@lab.example", "请确认您在算力交易所的邮箱 😀\r\nBcc: x@y.example", "Grüße\r\n.\r\nend");

    @TempDir
    Path folder;

    private ConfigFile config(String text) throws IOException {
        return ConfigFile.readWithAnyKeys(Files.writeString(folder.resolve("identity.conf"), text));
    }

    private Mailer mailer(String host, MailServer server, String keys) throws IOException {
        return new Mailer(
                config("mail { server = \"%s:%d\", from = \"venue@venue.example\", %s }"
                        .formatted(host, server.port(), keys)),
                "mail");
    }

    @Test
    void mailGoesOnlyToARelayWhoseCertificateFits() throws IOException, GeneralSecurityException, InterruptedException {
        SelfSigned signed = SelfSigned.create(folder.resolve("store"), "EC");
        var tls = new CertificateFiles(
                        signed.writeCertificate(folder.resolve("ca.pem")), signed.writeKey(folder.resolve("key.pem")))
                .read()
                .sslContext();
        Files.writeString(folder.resolve("right"), "secret\n");
        Files.writeString(folder.resolve("wrong"), "guess\n");
        String login = "username = venue, password-file = right";
        try (MailServer plain = new MailServer();
                MailServer server = new MailServer(options -> options.requireTLS()
                        .startTlsSocketFactory(tls)
                        .requireAuth()
                        .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory((user, password, _) -> {
                            if (!"venue secret".equals(user + " " + password)) {
                                throw new LoginFailedException();
                            }
                        })));
                MailServer implicit = new MailServer(options -> options.serverSocketFactory(tls))) {
            mailer("127.0.0.1", server, login + ", ca-file = ca.pem").send(MAIL);
            assertThat(server.take(MAIL.to()))
                    .isEqualTo(new MailServer.Received("venue@venue.example", MAIL.to(), MAIL.subject(), MAIL.text()));
            mailer("127.0.0.1", implicit, "security = tls, ca-file = ca.pem").send(MAIL);
            assertThat(implicit.unread()).hasSize(1);

            assertThatThrownBy(() -> mailer("127.0.0.1", server, login).send(MAIL))
                    .hasMessageContaining("certification path");
            assertThatThrownBy(() -> mailer("localhost", server, login + ", ca-file = ca.pem")
                            .send(MAIL))
                    .hasMessageContaining("localhost found");
            assertThatThrownBy(() -> mailer(
                                    "127.0.0.1", server, "username = venue, password-file = wrong, ca-file = ca.pem")
                            .send(MAIL))
                    .hasMessageContaining("username and password");
            assertThatThrownBy(() -> mailer("127.0.0.1", plain, login).send(MAIL))
                    .hasMessageContaining("STARTTLS");
            assertThatThrownBy(() -> mailer("127.0.0.1", plain, login + ", security = none"))
                    .hasMessageContaining("mail.security");
            assertThat(server.unread()).isEmpty();
            assertThat(plain.unread()).isEmpty();
        }
    }

    @Test
    void signUpIsOffByDefaultNeedsMailAndIsCutOffInACopy() throws IOException {
        assertThat(SelfService.read(config("")).signUp()).isEmpty();
        assertThatThrownBy(() -> SelfService.read(config("sign-up {}"))).hasMessageContaining("needs the section mail");
        assertThatThrownBy(
                        () -> SelfService.read(config("pay-in.EUR { holder = V, account = DE03120300000000202051 }")))
                .hasMessageContaining("check digits");
        assertThat(new IdentityProvider().outsideKeys()).contains("mail", "sign-up", "pay-in");
    }

    @Test
    void anOddReplyCountsAgainstTheRelayOnlyIfItRefusesTheVenue() throws IOException {
        try (MailServer server = new MailServer()) {
            Mailer mailer = mailer("127.0.0.1", server, "security = none");
            for (String reply :
                    List.of("550 Administrative prohibition", "554 5.4.4 no route", "550 sender is not my friend")) {
                server.rejectWith(reply, MAIL.to()::equals);
                assertThat(isAboutRecipient(mailer)).as(reply).isTrue();
                server.rejectWith(reply);
                assertThat(isAboutRecipient(mailer)).as(reply).isFalse();
            }
            server.rejectWith("554 5.7.1 Relay access denied", MAIL.to()::equals);
            assertThat(isAboutRecipient(mailer))
                    .as("it takes only its own domain's mail")
                    .isFalse();
            assertThat(server.unread()).isEmpty();
        }
    }

    private static boolean isAboutRecipient(Mailer mailer) {
        return Mailer.isAboutRecipient(assertThrows(IOException.class, () -> mailer.send(MAIL)));
    }
}
