package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.identity.IdentityVenue.PASSWORD;
import static org.calx.identity.IdentityVenue.error;
import static org.calx.identity.IdentityVenue.json;
import static org.calx.identity.OwnAccessStage.ACCOUNT;
import static org.calx.identity.OwnAccessStage.PRIVATE;
import static org.calx.identity.OwnAccessStage.PUBLIC;
import static org.calx.identity.OwnAccessStage.WITHDRAWAL;
import static org.calx.identity.OwnAccessStage.callConfirmed;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.calx.identity.IdentityVenue.Person;
import org.calx.identity.OwnAccessStage.Holder;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Lost passwords and passkeys, through a gateway and a real mail server. */
class RecoveryTest {
    private static final String NEW_PASSWORD = "seven amber kilns cool";
    private static final String RECOVER = PUBLIC + "recover";
    private static final Duration THREE_DAYS = Duration.ofDays(3);
    private static OwnAccessStage stage;
    private static IdentityVenue venue;
    private static TestClient stranger;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException {
        stage = new OwnAccessStage(folder);
        venue = stage.venue;
        stranger = stage.stranger;
    }

    @AfterAll
    static void close() {
        stage.close();
    }

    @BeforeEach
    void leaveEarlierQuotasBehind() {
        stage.pass(Duration.ofHours(1));
    }

    private static String token(String token) {
        return json("'token':'%s'", token);
    }

    private static JsonNode recover(String token, Device device, String fields) {
        String passkey = device.create(stranger.result(PUBLIC + "start_recovered_passkey", token(token)));
        return stranger.call(RECOVER, json("'token':'%s','passkey':%s" + fields, token, passkey));
    }

    private static TestClient recoverByMailAlone(String email, Device device) {
        stranger.result(PUBLIC + "wait_for_recovery", token(stage.recoveryLink(email)));
        stage.pass(THREE_DAYS);
        return venue.client(recover(stage.recoveryLink(email), device, "").at("/result/session"));
    }

    @Test
    void anOperatorsResetDoesNotEndTheDelay() {
        Person eve = venue.person("reset@lab.example", "admin", ACCOUNT);
        stranger.result(
                RECOVER,
                json(
                        "'token':'%s','password':'%s','code':'%s'",
                        stage.recoveryLink(eve.name()), NEW_PASSWORD, venue.nextCode(eve.totpSecret())));
        String token = venue.staff()
                .result(
                        PRIVATE + "invite",
                        json("'username':'%s','role':'admin','account_id':%d,'reset':true", eve.name(), ACCOUNT))
                .get("token")
                .asString();
        String code = venue.nextCode(venue.totpSecret(token));
        TestClient client = venue.client(stranger.result(
                PUBLIC + "accept_invitation", json("'token':'%s','password':'%s','code':'%s'", token, PASSWORD, code)));

        assertThat(error(client.call("private/withdraw", WITHDRAWAL))).isEqualTo("recovery_hold");
    }

    @Test
    void aResetNeedsTheSecondFactorKeepsTheUserAndDelaysWhatTakesMoneyOut() {
        Person ada = venue.person("ada@lab.example", "admin", ACCOUNT);
        String token = stage.recoveryLink(ada.name());
        String reset = "'token':'%s','password':'" + NEW_PASSWORD + "'";
        assertThat(error(stranger.call(RECOVER, json(reset, token)))).isEqualTo("second_factor_needed");
        assertThat(error(stranger.call(RECOVER, json(reset + ",'code':'x'", token))))
                .isEqualTo("sign_in_failed");
        TestClient client = venue.client(
                stranger.result(RECOVER, json(reset + ",'code':'%s'", token, venue.nextCode(ada.totpSecret())))
                        .get("session"));

        assertThat(error(stranger.call(PUBLIC + "get_recovery", token(token)))).isEqualTo("invitation_invalid");
        assertThat(error(stage.signIn(ada.name(), PASSWORD, venue.nextCode(ada.totpSecret()))))
                .isEqualTo("sign_in_failed");
        assertThat(client.result(PRIVATE + "get_sessions", "{}")).hasSize(1);
        JsonNode team = client.result(PRIVATE + "get_team", "{}");
        assertThat(team.get("user_id").asInt()).isEqualTo(ada.id());
        assertThat(team.get("admin").asBoolean()).isTrue();
        assertThat(stage.mailed(ada.name(), "was recovered").text()).contains("cannot take money out", "不能转出资金");

        Map.of(
                        "private/withdraw",
                        WITHDRAWAL,
                        "private/submit_transfer_between_subaccounts",
                        "{}",
                        "private/create_api_key",
                        json("'max_scope':'wallet:read_write'"),
                        PRIVATE + "deal",
                        "{}",
                        "private/calx.take_up",
                        json("'give_up_id':1"),
                        "private/reset_api_key",
                        json("'id':'any'"),
                        PRIVATE + "add_bank_account",
                        json("'address':'x','code':''"),
                        PRIVATE + "invite_colleague",
                        json("'email':'x@lab.example','roles':['trader']"))
                .forEach((method, params) -> assertThat(error(client.call(method, params)))
                        .as(method)
                        .isEqualTo("recovery_hold"));
        assertThat(error(client.call("private/create_api_key", json("'max_scope':'trade:read_write'"))))
                .as("a key that can make a block trade")
                .isEqualTo("recovery_hold");
        client.result("private/create_api_key", json("'max_scope':'rent'"));
        client.result(PRIVATE + "cancel_deal", "{}");
        assertOnlyReduces(client);
        stage.pass(THREE_DAYS);
        venue.client(stage.signIn(ada.name(), NEW_PASSWORD, venue.nextCode(ada.totpSecret()))
                        .get("result"))
                .result("private/withdraw", WITHDRAWAL);
        assertThat(error(stranger.call(PUBLIC + "stop_recovery", token(stage.token(ada.name(), "stop")))))
                .isEqualTo("invitation_invalid");
    }

    private void assertOnlyReduces(TestClient client) {
        String order = "'instrument_name':'" + IdentityVenue.SYMBOL + "','amount':1,'type':'market'";
        for (String method :
                List.of("buy", "sell", "edit", "mass_quote", "calx.set_backstop", "calx.instruct_exercise")) {
            assertThat(error(client.call("private/" + method, json(order))))
                    .as(method)
                    .isEqualTo("recovery_hold");
        }
        assertThat(client.call("private/sell", json(order + ",'reduce_only':true"))
                        .toString())
                .containsIgnoringCase("nothing_to_reduce");
        client.result("private/cancel_all", "{}");
    }

    @Test
    void aBackupCodeReplacesALostPasskeyAtOnceAndTheMailedLinkUndoesIt() {
        Holder holder = stage.holder("lost@lab.example", "trader", ACCOUNT);
        String code = ",'code':'" + holder.backupCodes().getFirst() + "'";
        Device next = new Device();
        TestClient client = venue.client(
                recover(stage.recoveryLink(holder.email()), next, code).at("/result/session"));
        assertThat(error(stage.signIn(holder.device()))).isEqualTo("sign_in_failed");
        assertThat(error(callConfirmed(client, next, "private/withdraw", WITHDRAWAL)))
                .isEqualTo("recovery_hold");
        String keyId = callConfirmed(client, next, "private/create_api_key", json("'max_scope':'rent'"))
                .at("/result/id")
                .asString();
        assertThat(error(stage.signIn(next))).isEmpty();

        stranger.result(PUBLIC + "stop_recovery", token(stage.token(holder.email(), "stop")));
        assertThat(error(stage.signIn(next))).isEqualTo("sign_in_failed");
        TestClient owner = venue.client(stage.signIn(holder.device()).get("result"));
        assertThat(owner.result(PRIVATE + "get_sessions", "{}")).hasSize(1);
        assertThat(keyId).isNotEmpty();
        Poll.until(
                "the new key is revoked",
                () -> !owner.result("private/list_api_keys", "{}").toString().contains(keyId));
        assertThat(error(recover(stage.recoveryLink(holder.email()), new Device(), code)))
                .as("a used code")
                .isEqualTo("sign_in_failed");
    }

    @Test
    void theMailboxAloneMustWaitAndTheOwnerOrAnAdminCanStopIt() {
        venue.person("boss@lab.example", "admin", ACCOUNT);
        Holder holder = stage.holder("wait@lab.example", "trader", ACCOUNT);
        stranger.result(PUBLIC + "wait_for_recovery", token(stage.recoveryLink(holder.email())));
        stage.pass(THREE_DAYS.minusSeconds(1));
        assertThat(error(recover(stage.recoveryLink(holder.email()), new Device(), "")))
                .isEqualTo("second_factor_needed");
        stage.mailed("boss@lab.example", holder.email());
        stranger.result(PUBLIC + "stop_recovery", token(stage.token("boss@lab.example", "stop")));
        stage.pass(Duration.ofHours(1));
        String token = stage.recoveryLink(holder.email());
        assertThat(error(recover(token, new Device(), ""))).isEqualTo("second_factor_needed");

        stranger.result(PUBLIC + "wait_for_recovery", token(token));
        assertThat(error(stage.signIn(holder.device()))).isEmpty();
        stage.pass(THREE_DAYS);
        assertThat(error(recover(stage.recoveryLink(holder.email()), new Device(), "")))
                .isEqualTo("second_factor_needed");
    }

    @Test
    void aPersonWhoHasLostEverythingButTheMailboxWithdrawsAfterTheWaitAndTheHold() {
        Holder holder = stage.holder("all@lab.example", "trader", ACCOUNT);
        Device next = new Device();
        recoverByMailAlone(holder.email(), next);
        stage.pass(THREE_DAYS);

        assertThat(error(stage.signIn(holder.device()))).isEqualTo("sign_in_failed");
        TestClient client = venue.client(stage.signIn(next).get("result"));
        assertThat(error(callConfirmed(client, next, "private/withdraw", WITHDRAWAL)))
                .isEmpty();
        assertThat(error(recover(
                        stage.recoveryLink(holder.email()),
                        new Device(),
                        ",'code':'" + holder.backupCodes().getLast() + "'")))
                .as("a code from before the recovery")
                .isEqualTo("sign_in_failed");
    }

    @Test
    void oldCredentialsUndoARecoveryByTheMailboxAloneEvenAfterASecondOne() {
        Holder holder = stage.holder("back@lab.example", "trader", ACCOUNT);
        Device first = new Device();
        TestClient client = recoverByMailAlone(holder.email(), first);
        String code = client.result(
                        PRIVATE + "create_backup_codes",
                        "{" + OwnAccessStage.proof(client, first, "create_backup_codes") + "}")
                .at("/backup_codes/0")
                .asString();
        Device second = new Device();
        assertThat(error(recover(stage.recoveryLink(holder.email()), second, ",'code':'" + code + "'")))
                .isEmpty();
        assertThat(error(stage.signIn(holder.device()))).isEmpty();
        assertThat(error(stage.signIn(second))).isEqualTo("sign_in_failed");

        Person person = venue.person("word@lab.example", "trader", ACCOUNT);
        Device other = new Device();
        recoverByMailAlone(person.name(), other);
        assertThat(error(stage.signIn(person.name(), PASSWORD, "x"))).isEqualTo("sign_in_failed");
        assertThat(error(stage.signIn(person.name(), PASSWORD, venue.nextCode(person.totpSecret()))))
                .isEmpty();
        assertThat(error(stage.signIn(other))).isEqualTo("sign_in_failed");
    }

    @Test
    void knownAndUnknownAddressesGetTheSameAnswersAndLinksExpire() {
        stage.holder("known@lab.example", "viewer", ACCOUNT);
        for (String expected : new String[] {"", "", "", "limit_reached"}) {
            JsonNode known = stranger.call(PUBLIC + "request_recovery", json("'email':'KNOWN@lab.example'"));
            JsonNode unknown = stranger.call(PUBLIC + "request_recovery", json("'email':'nobody@lab.example'"));
            assertThat(error(known)).isEqualTo(expected);
            assertThat(unknown.path("result")).isEqualTo(known.path("result"));
            assertThat(unknown.path("error")).isEqualTo(known.path("error"));
        }
        String token = stage.token("known@lab.example", "recover");
        assertThat(stage.matching("nobody@lab.example", "")).isEmpty();
        stage.pass(Duration.ofHours(1));
        assertThat(error(stranger.call(PUBLIC + "get_recovery", token(token)))).isEqualTo("invitation_invalid");
    }

    @Test
    void staffDoNotRecoverByTheMailboxAlone() {
        stage.holder("ops@venue.example", "operator", 0);
        assertThat(error(stranger.call(PUBLIC + "wait_for_recovery", token(stage.recoveryLink("ops@venue.example")))))
                .isEqualTo("not_offered");
    }
}
