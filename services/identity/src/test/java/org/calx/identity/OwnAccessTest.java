package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.identity.IdentityVenue.PASSWORD;
import static org.calx.identity.IdentityVenue.error;
import static org.calx.identity.IdentityVenue.json;
import static org.calx.identity.OwnAccessStage.ACCOUNT;
import static org.calx.identity.OwnAccessStage.PRIVATE;
import static org.calx.identity.OwnAccessStage.PUBLIC;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.calx.identity.IdentityVenue.Person;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A person changes their own credentials and address, and closes their account. */
class OwnAccessTest {
    private static final String NEW_PASSWORD = "seven amber kilns cool";
    private static OwnAccessStage stage;
    private static IdentityVenue venue;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException {
        stage = new OwnAccessStage(folder);
        venue = stage.venue;
    }

    @AfterAll
    static void close() {
        stage.close();
    }

    @BeforeEach
    void leaveEarlierFailuresBehind() {
        stage.pass(Duration.ofMinutes(1));
    }

    private static int openAccount(String name) {
        return venue.staff()
                .result(PRIVATE + "open_account", json("'name':'%s'", name))
                .get("account_id")
                .asInt();
    }

    @Test
    void aNewPasswordNeedsBothFactorsAndEndsOtherSessionsAndRecoveryLinks() {
        Person person = venue.person("word@lab.example", "viewer", ACCOUNT);
        TestClient client = venue.client(person.session());
        stage.signIn(person.name(), PASSWORD, venue.nextCode(person.totpSecret()));
        String link = stage.recoveryLink(person.name());
        String method = PRIVATE + "change_password";
        String change = "'password':'" + NEW_PASSWORD + "',%s";
        for (String wrong : List.of(
                stage.proof(person).replace(PASSWORD, "a guess"),
                stage.proof(person).replaceAll("\\d{6}", "x"),
                "\"proof\":{}")) {
            assertThat(error(client.call(method, json(change, wrong)))).isEqualTo("sign_in_failed");
        }
        client.result(method, json(change, stage.proof(person)));

        assertThat(client.result(PRIVATE + "get_sessions", "{}")).hasSize(1);
        assertThat(error(stage.stranger.call(PUBLIC + "get_recovery", json("'token':'%s'", link))))
                .isEqualTo("invitation_invalid");
        assertThat(error(stage.signIn(person.name(), PASSWORD, venue.nextCode(person.totpSecret()))))
                .isEqualTo("sign_in_failed");
        assertThat(error(stage.signIn(person.name(), NEW_PASSWORD, venue.nextCode(person.totpSecret()))))
                .isEmpty();
        stage.mailed(person.name(), "Your password at Calx was changed");
    }

    @Test
    void commonPasswordsAreRejected() {
        String token = venue.invite("quintana.vasquez@lab.example", "viewer", ACCOUNT)
                .get("token")
                .asString();
        for (String common : List.of(
                "123456789012",
                "passwordpassword",
                "Password1234!",
                "qwertyuiopasdf",
                "１２３４５６７８９０１２",
                "a".repeat(256),
                "quintana.vasquez@lab.example")) {
            assertThat(stage.stranger
                            .call(
                                    PUBLIC + "accept_invitation",
                                    json("'token':'%s','password':'%s','code':''", token, common))
                            .toString())
                    .as(common)
                    .contains("is common or easy to guess");
        }
    }

    @Test
    void aBackupCodeSignsInOnceAndEnrolsANewAuthenticator() {
        Person person = venue.person("phone@lab.example", "viewer", ACCOUNT);
        TestClient client = venue.client(person.session());
        String create = PRIVATE + "create_backup_codes";
        String replaced = client.result(create, "{" + stage.proof(person) + "}")
                .at("/backup_codes/0")
                .asString();
        JsonNode codes = client.result(create, "{" + stage.proof(person) + "}").get("backup_codes");
        String typed = codes.get(0).asString().toUpperCase(Locale.ROOT).replace('-', ' ');
        assertThat(error(stage.signIn(person.name(), PASSWORD, replaced))).isEqualTo("sign_in_failed");
        assertThat(error(stage.signIn(person.name(), "a guess", typed))).isEqualTo("sign_in_failed");
        assertThat(error(stage.signIn(person.name(), PASSWORD, typed))).isEmpty();
        assertThat(error(stage.signIn(person.name(), PASSWORD, typed))).isEqualTo("sign_in_failed");
        stage.mailed(person.name(), "A backup code was used");

        String secret = client.result(PRIVATE + "start_authenticator", "{}")
                .get("totp_secret")
                .asString();
        String enrol = "'totp_secret':'%s','totp_code':'%s','proof':{'password':'%s','code':%s}";
        assertThat(error(client.call(PRIVATE + "set_authenticator", json(enrol, secret, "x", PASSWORD, codes.get(1)))))
                .isEqualTo("invalid_params");
        client.result(
                PRIVATE + "set_authenticator", json(enrol, secret, venue.nextCode(secret), PASSWORD, codes.get(1)));
        assertThat(client.result(PRIVATE + "get_credentials", "{}")
                        .get("backup_codes")
                        .asInt())
                .isEqualTo(8);
        assertThat(error(stage.signIn(person.name(), PASSWORD, venue.nextCode(person.totpSecret()))))
                .isEqualTo("sign_in_failed");
        assertThat(error(stage.signIn(person.name(), PASSWORD, venue.nextCode(secret))))
                .isEmpty();
    }

    @Test
    void anAddressChangesOnceTheNewMailboxConfirmsAndTheOldOnesLinksEnd() {
        Person person = venue.person("old@lab.example", "viewer", ACCOUNT);
        venue.invite("taken@lab.example", "viewer", ACCOUNT);
        TestClient client = venue.client(person.session());
        client.result(PRIVATE + "change_email", json("'email':'taken@lab.example',%s", stage.proof(person)));
        assertThat(stage.mailed("taken@lab.example", "already used").text()).doesNotContain("#email=");
        client.result(PRIVATE + "change_email", json("'email':'new@lab.example',%s", stage.proof(person)));
        stage.mailed("old@lab.example", "will become new@lab.example");
        String oldLink = stage.recoveryLink("old@lab.example");
        String token = json("'token':'%s'", stage.token("new@lab.example", "email"));
        assertThat(error(stage.stranger.call(PUBLIC + "get_recovery", token))).isEqualTo("invitation_invalid");
        stage.stranger.result(PUBLIC + "confirm_new_email", token);

        List.of("old@lab.example", "new@lab.example").forEach(to -> stage.mailed(to, "has changed"));
        assertThat(error(stage.stranger.call(PUBLIC + "get_recovery", json("'token':'%s'", oldLink))))
                .isEqualTo("invitation_invalid");
        assertThat(error(stage.signIn("old@lab.example", PASSWORD, venue.nextCode(person.totpSecret()))))
                .isEqualTo("sign_in_failed");
        assertThat(error(stage.signIn("new@lab.example", PASSWORD, venue.nextCode(person.totpSecret()))))
                .isEmpty();
    }

    @Test
    void aScriptThatUsesUpTheKeysLocksNobodyOut() {
        Person admin = venue.person("keys@lab.example", "admin", openAccount("Keys"));
        TestClient client = venue.client(admin.session());
        String scope = json("'max_scope':'trade:read'");
        for (int key = 0; key < 64; key++) {
            client.result("private/create_api_key", scope);
        }
        assertThat(error(client.call("private/create_api_key", scope))).isEqualTo("too_many_api_keys");
        TestClient second = venue.client(stage.signIn(admin.name(), PASSWORD, venue.nextCode(admin.totpSecret()))
                .get("result"));
        second.result(PRIVATE + "end_session", json("'id':%s", admin.session().get("client_id")));
        assertThat(error(second.call("private/create_api_key", scope))).isEqualTo("too_many_api_keys");
    }

    @Test
    void anAdminClosesTheAccountOnceItsCashHasLeft() {
        int account = openAccount("Leaving");
        venue.invoiced.add(account);
        Person admin = venue.person("leaving@lab.example", "admin", account);
        Person trader = venue.person("staying@lab.example", "trader", account);
        TestClient client = venue.client(admin.session());
        String close = PRIVATE + "close_account";
        venue.done(venue.operator.deposit(account, Currency.USD, 1_506_314));
        assertThat(error(venue.client(trader.session()).call(close, "{" + stage.proof(trader) + "}")))
                .isEqualTo("admin_needed");
        awaitObligations(client, "[{'kind':'cash','detail':'1.5 USD'}]");
        assertThat(client.call(close, "{" + stage.proof(admin) + "}").toString())
                .contains("not empty", "1.5 USD");
        long withdrawal = client.result("private/withdraw", OwnAccessStage.WITHDRAWAL)
                .get("id")
                .asLong();
        awaitObligations(client, "[{'kind':'withdrawal','detail':'1.5 USD'}]");
        venue.done(venue.operator.settleWithdrawal(account, withdrawal, true, 0, ""));
        awaitObligations(client, "[]");

        // Its connection ends with the session, and waits only a second for the answer.
        client.send(json("'jsonrpc':'2.0','id':0,'method':'%s','params':{%s}", close, stage.proof(admin)));
        assertThat(stage.mailed(trader.name(), "is closed").text())
                .contains("RENT-000001.html: <p>Größe</p>", "RENT-000001.xml: <Invoice/>");
        assertThat(venue.staff()
                        .result(PRIVATE + "get_customers", json("'account_id':%d", account))
                        .at("/0/status")
                        .asString())
                .isEqualTo("closed");
    }

    @Test
    void anOperatorsClosingMailsTheLastInvoicesOnceTheirServiceAnswers() {
        int account = openAccount("Dismissed");
        Person admin = venue.person("dismissed@lab.example", "admin", account);
        venue.invoiced.add(account);
        venue.failsNextPapers.set(true);

        venue.done(venue.operator.setAccountStatus(account, AccountStatus.CLOSED));

        assertThat(stage.mailed(admin.name(), "is closed").text()).contains("RENT-000001.xml: <Invoice/>");
    }

    private static void awaitObligations(TestClient client, String expected) {
        Poll.until("the obligations are " + expected, () -> client.result(PRIVATE + "get_closing", "{}")
                .get("obligations")
                .toString()
                .equals(expected.replace('\'', '"')));
    }
}
