package org.calx.acceptance.simulator.venue.people;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Area;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.World;

/** Who may act for an account, from its opening to its closing. */
public final class PeopleArea implements Area {
    private static final int OFFICE_HOUR = 12;

    private Keys keys;
    private Tokens tokens;
    private Teams teams;
    private SignIns signIns;
    private Officers officers;
    private Leaving leaving;
    private AuthorityCheck authority;

    @Override
    public void configure(Setup setup) {
        setup.addSetting("mail { server = \"127.0.0.1:11025\", from = \"noreply@venue.example\" }");
        setup.addSetting(
                "services.identity.sign-up { terms-url = \"https://venue.example/terms\", terms-version = \"1\" }");
    }

    @Override
    public List<Action> actions() {
        return Stream.of(keyAndTeamActions(), personalActions(), supervisionActions())
                .flatMap(List::stream)
                .toList();
    }

    private List<Action> keyAndTeamActions() {
        return List.of(
                Action.of("keys.create", 0.4, turn -> keys.create(turn), "private/create_api_key")
                        .basic(),
                Action.of("keys.end", 0.3, turn -> keys.end(turn), "private/remove_api_key", "private/reset_api_key")
                        .basic(),
                Action.of(
                        "keys.login",
                        0.3,
                        turn -> keys.logIn(turn),
                        "public/identity.start_login",
                        "public/identity.poll_login",
                        "private/identity.approve_login",
                        "private/identity.deny_login"),
                Action.of("keys.token", 0.3, turn -> tokens.use(turn), "private/logout"),
                Action.of("keys.wrong-key", 1, turn -> authority.useWrongKey(turn)),
                Action.of(
                        "people.sign-up",
                        0.06,
                        turn -> teams.signUp(turn),
                        methods(
                                "",
                                "public/identity.sign_up public/identity.confirm_email public/identity.accept_invitation "
                                        + "public/identity.sign_in private/identity.rename_account")),
                Action.of(
                        "people.invite",
                        0.2,
                        turn -> teams.invite(turn),
                        methods("private/identity.", "invite invite_colleague withdraw_invitation")),
                Action.of(
                        "people.change",
                        0.1,
                        turn -> teams.change(turn),
                        methods(
                                "private/identity.",
                                "set_colleague_roles set_colleague_budget set_roles rename_customer")),
                Action.of(
                        "people.remove",
                        0.15,
                        turn -> teams.remove(turn),
                        methods("private/identity.", "remove_colleague remove_user leave_team decide_orphans")),
                Action.of(
                        "people.visit",
                        0.05,
                        turn -> teams.visit(turn),
                        methods("private/identity.", "join_team switch_team")));
    }

    private List<Action> personalActions() {
        return List.of(
                Action.of(
                        "people.credentials",
                        0.1,
                        turn -> signIns.change(turn),
                        methods(
                                "private/identity.",
                                "change_password start_authenticator set_authenticator create_backup_codes")),
                Action.of(
                        "people.address",
                        0.03,
                        turn -> signIns.changeAddress(turn),
                        "private/identity.change_email",
                        "public/identity.confirm_new_email"),
                Action.of(
                        "people.recover",
                        0.05,
                        turn -> signIns.recover(turn),
                        methods("public/identity.", "request_recovery recover wait_for_recovery stop_recovery")),
                Action.of(
                        "people.sign-out",
                        0.1,
                        turn -> signIns.signOut(turn),
                        methods("private/identity.", "end_session end_user_sessions")),
                Action.of("people.walk-away", 0.05, turn -> signIns.walkAway(turn), "private/identity.report_activity"),
                Action.of(
                        "people.bank-account",
                        0.1,
                        turn -> signIns.addBankAccount(turn),
                        methods("private/identity.", "add_bank_account remove_bank_account set_bank_account")),
                Action.of(
                        "people.notifications",
                        0.1,
                        turn -> signIns.setNotifications(turn),
                        methods("private/home.", "add_target confirm_target set_target test_target remove_target")),
                Action.of(
                        "people.leave",
                        0.04,
                        turn -> leaving.start(turn),
                        "private/identity.close_account",
                        "private/identity.erase",
                        "private/supervision.erase_customer"));
    }

    private List<Action> supervisionActions() {
        return List.of(
                Action.of(
                        "supervision.apply",
                        0.1,
                        turn -> officers.apply(turn),
                        methods(
                                "private/supervision.",
                                "submit_application add_document complete_application decide_application")),
                Action.of(
                        "supervision.dispute",
                        0.15,
                        turn -> officers.dispute(turn),
                        methods("private/supervision.", "open_dispute advance_dispute")),
                Action.of(
                        "supervision.case",
                        0.05,
                        turn -> officers.investigate(turn),
                        methods("private/supervision.", "open_case add_note propose approve")),
                Action.of(
                                "supervision.relate",
                                0.03,
                                turn -> officers.relate(turn),
                                "private/supervision.set_control_group")
                        .by(Trait.RELATED));
    }

    @Override
    public List<Check> open(World world) {
        People people = new People(world);
        authority = new AuthorityCheck(world);
        keys = new Keys(people, authority);
        tokens = new Tokens(world, authority);
        teams = new Teams(world, people, keys, authority);
        signIns = new SignIns(world, people, authority);
        officers = new Officers(world);
        leaving = new Leaving(world, people, officers, authority);
        world.everyDay(OFFICE_HOUR, "cases", officers::clearDesk);
        return List.of(people, keys, authority, leaving);
    }

    @Override
    public Map<String, String> uncalledMethods() {
        Map<String, String> reasons = new TreeMap<>();
        BiConsumer<String, String[]> list =
                (reason, methods) -> Stream.of(methods).forEach(method -> reasons.put(method, reason));
        String passkeys = "simulated people have passwords, and no device for passkeys";
        list.accept(
                passkeys,
                methods(
                        "public/identity.",
                        "start_invited_passkey accept_with_passkey start_passkey_sign_in sign_in_with_passkey start_recovered_passkey"));
        list.accept(
                passkeys,
                methods(
                        "private/identity.",
                        "start_confirmation confirm_call start_passkey add_passkey remove_passkey create_passkey_link"));
        list.accept("no OpenID provider is simulated", methods("public/identity.", "start_oidc finish_oidc"));
        list.accept("it needs calx up, which is not simulated", methods("public/", "identity.claim_venue calx.set_up"));
        list.accept(
                "the operator does this with calx operate, and not through the gateway",
                methods(
                        "",
                        "private/identity.store_name private/identity.open_account private/calx.create_account_key private/calx.revoke_account_key public/calx.operate public/calx.sign_in_operator"));
        list.accept(
                "only the demo has it",
                methods("private/calx.", "set_demo_clock set_demo_maker start_demo_scene call_demo_broker"));
        list.accept(
                "customers order over HTTP, and keep no connection",
                methods("private/", "enable_cancel_on_disconnect disable_cancel_on_disconnect calx.resume_session"));
        list.accept(
                "only owners write to hedge books, and their keys never end",
                methods("private/analytics.", "decide_orphans"));
        list.accept("shared keys sign in another program", methods("private/supervision.", "record_signers"));
        list.accept("no KYC vendor is simulated", methods("public/supervision.", "kyc_decision"));
        list.accept(
                "simulated customers have no chats to import",
                methods("private/supervision.", "remove_chat_import map_speaker erase_speaker set_phrases"));
        list.accept(
                "credentials are for a second venue, and a story has one",
                methods(
                        "private/supervision.",
                        "issue_credential issue_grade_credential revoke_credential rotate_credential_key create_credential_nonce present_credential"));
        list.accept(
                "it changes only what staff are shown, which no promise covers",
                methods(
                        "private/supervision.",
                        "set_regulator_scope set_rule report_client_order report_index_influence"));
        list.accept(
                "simulated customers have no yearly accounts to rate",
                methods("private/supervision.", "rate_customer"));
        return reasons;
    }

    private static String[] methods(String prefix, String names) {
        return Stream.of(names.split(" ")).map(prefix::concat).toArray(String[]::new);
    }
}
