package org.calx.sdk.api.identity;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: identity. */
public final class IdentityApi {
    private IdentityApi() {}

    /** Says how people sign in and withdraw at this venue. */
    public static Request<Options> getOptions() {
        return Request.of("public/identity.get_options", Options.class);
    }

    /** Shows an open invitation and its TOTP secret. */
    public static Request<Invited> getInvitation(String token) {
        return Request.of("public/identity.get_invitation", Invited.class).with("token", token);
    }

    /** Sets the password, enrols the second factor and starts a session. */
    public static Request<Credentials> acceptInvitation(String token, String password, String code) {
        return Request.of("public/identity.accept_invitation", Credentials.class)
                .with("token", token)
                .with("password", password)
                .with("code", code);
    }

    /** Starts a session with a password and a one-time code. Optional: new_password. */
    public static Request<Credentials> signIn(String username, String password, String code) {
        return Request.of("public/identity.sign_in", Credentials.class)
                .with("username", username)
                .with("password", password)
                .with("code", code);
    }

    /** Starts a sign-in at the OpenID Connect provider. */
    public static Request<Redirect> startOidc() {
        return Request.of("public/identity.start_oidc", Redirect.class);
    }

    /** Starts a session from the provider's redirect. Optional: token, totp_code. */
    public static Request<Credentials> finishOidc(String flow, String state, String code) {
        return Request.of("public/identity.finish_oidc", Credentials.class)
                .with("flow", flow)
                .with("state", state)
                .with("code", code);
    }

    /** Returns where a browser ends its session at the OpenID Connect provider; empty unless the venue asks for that. */
    public static Request<String> getSignOutUrl() {
        return Request.of("public/identity.get_sign_out_url", String.class);
    }

    /** Says where passkeys work, and whether a sign-in can be recovered by mail. */
    public static Request<AccessOptions> getAccessOptions() {
        return Request.of("public/identity.get_access_options", AccessOptions.class);
    }

    /** Returns what a browser needs to create an invited user's passkey. */
    public static Request<PasskeyCreation> startInvitedPasskey(String token) {
        return Request.of("public/identity.start_invited_passkey", PasskeyCreation.class)
                .with("token", token);
    }

    /** Accepts an invitation with a passkey and no password, and starts a session. */
    public static Request<Enrolled> acceptWithPasskey(String token, String passkey) {
        return Request.of("public/identity.accept_with_passkey", Enrolled.class)
                .with("token", token)
                .with("passkey", passkey);
    }

    /** Returns the challenge with which any passkey signs in. */
    public static Request<PasskeyRequest> startPasskeySignIn() {
        return Request.of("public/identity.start_passkey_sign_in", PasskeyRequest.class);
    }

    /** Starts a session with a passkey. */
    public static Request<Credentials> signInWithPasskey(String passkey) {
        return Request.of("public/identity.sign_in_with_passkey", Credentials.class)
                .with("passkey", passkey);
    }

    /** Returns the challenge with which a passkey confirms one call. Optional: params. */
    public static Request<PasskeyRequest> startConfirmation(String method) {
        return Request.of("private/identity.start_confirmation", PasskeyRequest.class)
                .with("method", method);
    }

    /** Lets this session make that call once within five minutes, after {@code confirmation_needed}. */
    public static Request<String> confirmCall(String method, String params, String passkey) {
        return Request.of("private/identity.confirm_call", String.class)
                .with("method", method)
                .with("params", params)
                .with("passkey", passkey);
    }

    /** Shows how the caller can sign in. */
    public static Request<OwnCredentials> getCredentials() {
        return Request.of("private/identity.get_credentials", OwnCredentials.class);
    }

    /** Sets the caller's password, and ends their other sessions. */
    public static Request<String> changePassword(String password, Proof proof) {
        return Request.of("private/identity.change_password", String.class)
                .with("password", password)
                .with("proof", proof);
    }

    /** Returns a secret for a new authenticator app. */
    public static Request<Authenticator> startAuthenticator() {
        return Request.of("private/identity.start_authenticator", Authenticator.class);
    }

    /** Replaces the caller's authenticator app, and ends their other sessions. */
    public static Request<String> setAuthenticator(String totpSecret, String totpCode, Proof proof) {
        return Request.of("private/identity.set_authenticator", String.class)
                .with("totp_secret", totpSecret)
                .with("totp_code", totpCode)
                .with("proof", proof);
    }

    /** Replaces the caller's backup codes with ten new ones, which are shown only now. */
    public static Request<NewCodes> createBackupCodes(Proof proof) {
        return Request.of("private/identity.create_backup_codes", NewCodes.class)
                .with("proof", proof);
    }

    /** Returns what a browser needs to create a passkey. */
    public static Request<PasskeyCreation> startPasskey() {
        return Request.of("private/identity.start_passkey", PasskeyCreation.class);
    }

    /** Adds a passkey. */
    public static Request<String> addPasskey(String name, String passkey, Proof proof) {
        return Request.of("private/identity.add_passkey", String.class)
                .with("name", name)
                .with("passkey", passkey)
                .with("proof", proof);
    }

    /** Removes one of the caller's passkeys, and ends their other sessions. */
    public static Request<String> removePasskey(String id, Proof proof) {
        return Request.of("private/identity.remove_passkey", String.class)
                .with("id", id)
                .with("proof", proof);
    }

    /** Returns a token with which {@code accept_with_passkey} adds a passkey at the venue's present address. */
    public static Request<String> createPasskeyLink(Proof proof) {
        return Request.of("private/identity.create_passkey_link", String.class).with("proof", proof);
    }

    /** Mails a link to the caller's new address. */
    public static Request<String> changeEmail(String email, Proof proof) {
        return Request.of("private/identity.change_email", String.class)
                .with("email", email)
                .with("proof", proof);
    }

    /** Makes the address that got this link the user's name. */
    public static Request<String> confirmNewEmail(String token) {
        return Request.of("public/identity.confirm_new_email", String.class).with("token", token);
    }

    /** Mails a link that replaces a lost password or passkey. */
    public static Request<String> requestRecovery(String email) {
        return Request.of("public/identity.request_recovery", String.class).with("email", email);
    }

    /** Shows whose sign-in a mailed link recovers. */
    public static Request<Recoverable> getRecovery(String token) {
        return Request.of("public/identity.get_recovery", Recoverable.class).with("token", token);
    }

    /** Returns what a browser needs to create the passkey for {@code recover}. */
    public static Request<PasskeyCreation> startRecoveredPasskey(String token) {
        return Request.of("public/identity.start_recovered_passkey", PasskeyCreation.class)
                .with("token", token);
    }

    /** Replaces the user's passkeys and password, ends their sessions, starts a new one, and delays withdrawals. Optional: code, passkey, password, totp_secret, totp_code. */
    public static Request<Enrolled> recover(String token) {
        return Request.of("public/identity.recover", Enrolled.class).with("token", token);
    }

    /** Starts the wait after which a mailed link recovers without a second factor. */
    public static Request<Recoverable> waitForRecovery(String token) {
        return Request.of("public/identity.wait_for_recovery", Recoverable.class)
                .with("token", token);
    }

    /** Stops a recovery that waits, or undoes one while it delays withdrawals. */
    public static Request<String> stopRecovery(String token) {
        return Request.of("public/identity.stop_recovery", String.class).with("token", token);
    }

    /** Lists what keeps the account open. */
    public static Request<Closing> getClosing() {
        return Request.of("private/identity.get_closing", Closing.class);
    }

    /** Permanently closes the caller's account, which ends its keys and sessions. */
    public static Request<String> closeAccount(Proof proof) {
        return Request.of("private/identity.close_account", String.class).with("proof", proof);
    }

    /** Lists the caller's sessions in all their accounts, newest first; an API key has none. */
    public static Request<List<Session>> getSessions() {
        return Request.of("private/identity.get_sessions", new TypeReference<List<Session>>() {});
    }

    /** Lists a user's sessions, newest first. */
    public static Request<List<Session>> getUserSessions(long userId) {
        return Request.of("private/identity.get_user_sessions", new TypeReference<List<Session>>() {})
                .with("user_id", userId);
    }

    /** Ends one of the caller's sessions at every gateway. */
    public static Request<String> endSession(String id) {
        return Request.of("private/identity.end_session", String.class).with("id", id);
    }

    /** Ends all of a user's sessions at every gateway. */
    public static Request<String> endUserSessions(long userId) {
        return Request.of("private/identity.end_user_sessions", String.class).with("user_id", userId);
    }

    /** Says when an idle session ends. */
    public static Request<SessionRules> getSessionRules() {
        return Request.of("public/identity.get_session_rules", SessionRules.class);
    }

    /** Restarts the idle timeout of the caller's session, which no other call does. */
    public static Request<String> reportActivity() {
        return Request.of("private/identity.report_activity", String.class);
    }

    /** Lists who made up to 500 of the account's things, first those that wait for an admin. */
    public static Request<List<MadeThing>> getMakers() {
        return Request.of("private/identity.get_makers", new TypeReference<List<MadeThing>>() {});
    }

    /** Lets an admin keep or end what a removed person or an ended key has left behind. Optional: id. */
    public static Request<OrphansDecided> decideOrphans(String kind, boolean keep) {
        return Request.of("private/identity.decide_orphans", OrphansDecided.class)
                .with("kind", kind)
                .with("keep", keep);
    }

    /** Lists the account's bank accounts, removed ones included. */
    public static Request<List<BankAccount>> getBankAccounts() {
        return Request.of("private/identity.get_bank_accounts", new TypeReference<List<BankAccount>>() {});
    }

    /** Registers a bank account, which can be used after the waiting period. */
    public static Request<BankAccount> addBankAccount(String address, String code) {
        return Request.of("private/identity.add_bank_account", BankAccount.class)
                .with("address", address)
                .with("code", code);
    }

    /** Removes a bank account. */
    public static Request<BankAccount> removeBankAccount(String address) {
        return Request.of("private/identity.remove_bank_account", BankAccount.class)
                .with("address", address);
    }

    /** Checks where a withdrawal may go. */
    public static Request<BankAccount> checkDestination(String address) {
        return Request.of("private/identity.check_destination", BankAccount.class)
                .with("address", address);
    }

    /** Registers or removes a customer's bank account, which the operator has verified. */
    public static Request<BankAccount> setBankAccount(long accountId, String address, String action) {
        return Request.of("private/identity.set_bank_account", BankAccount.class)
                .with("account_id", accountId)
                .with("address", address)
                .with("action", action);
    }

    /** Lists the account's payout schedules. */
    public static Request<List<PayoutSchedule>> getPayoutSchedules() {
        return Request.of("private/identity.get_payout_schedules", new TypeReference<List<PayoutSchedule>>() {});
    }

    /** Has the free cash of one currency withdrawn regularly, in place of an earlier schedule. Optional: keep. */
    public static Request<PayoutSchedule> setPayoutSchedule(String currency, String every, String address) {
        return Request.of("private/identity.set_payout_schedule", PayoutSchedule.class)
                .with("currency", currency)
                .with("every", every)
                .with("address", address);
    }

    /** Ends a payout schedule. */
    public static Request<String> endPayoutSchedule(String currency) {
        return Request.of("private/identity.end_payout_schedule", String.class).with("currency", currency);
    }

    /** Says whether strangers can sign up, and on which terms. */
    public static Request<SignUpOptions> getSignUpOptions() {
        return Request.of("public/identity.get_sign_up_options", SignUpOptions.class);
    }

    /** Mails a link that opens an account. Optional: language. */
    public static Request<String> signUp(String email) {
        return Request.of("public/identity.sign_up", String.class).with("email", email);
    }

    /** Shows what a mailed link is for. */
    public static Request<Confirmable> getConfirmation(String token) {
        return Request.of("public/identity.get_confirmation", Confirmable.class).with("token", token);
    }

    /** Accepts the terms, and opens or joins the account. Optional: terms_version, name, provides. */
    public static Request<Confirmed> confirmEmail(String token) {
        return Request.of("public/identity.confirm_email", Confirmed.class).with("token", token);
    }

    /** Says how to pay money into the account. */
    public static Request<PayIn> getPayIn() {
        return Request.of("private/identity.get_pay_in", PayIn.class);
    }

    /** Lists which terms an account's users have accepted. */
    public static Request<List<Consent>> getConsents(long accountId) {
        return Request.of("private/identity.get_consents", new TypeReference<List<Consent>>() {})
                .with("account_id", accountId);
    }

    /** Lists the accounts that the caller is in or is invited to. */
    public static Request<OwnTeams> getTeams() {
        return Request.of("private/identity.get_teams", OwnTeams.class);
    }

    /** Accepts an invitation to another account. Optional: terms_version. */
    public static Request<Confirmed> joinTeam(long accountId) {
        return Request.of("private/identity.join_team", Confirmed.class).with("account_id", accountId);
    }

    /** Starts a session in another of the caller's accounts. */
    public static Request<Credentials> switchTeam(long accountId) {
        return Request.of("private/identity.switch_team", Credentials.class).with("account_id", accountId);
    }

    /** Lets an admin correct the name that the account was given at sign-up. */
    public static Request<String> renameAccount(String name) {
        return Request.of("private/identity.rename_account", String.class).with("name", name);
    }

    /** Lists the account's people to one of them; an API key sees none. */
    public static Request<Team> getTeam() {
        return Request.of("private/identity.get_team", Team.class);
    }

    /** Mails a link that joins the account. Optional: language, budget. */
    public static Request<String> inviteColleague(String email, List<String> roles) {
        return Request.of("private/identity.invite_colleague", String.class)
                .with("email", email)
                .with("roles", roles);
    }

    /** Ends an invitation that has not been followed. */
    public static Request<String> withdrawInvitation(String email) {
        return Request.of("private/identity.withdraw_invitation", String.class).with("email", email);
    }

    /** Replaces a user's roles, ends their sessions, and revokes those of their keys that exceed the roles. */
    public static Request<String> setColleagueRoles(long userId, List<String> roles) {
        return Request.of("private/identity.set_colleague_roles", String.class)
                .with("user_id", userId)
                .with("roles", roles);
    }

    /** Erases another user, ends their sessions and revokes the keys that they created. */
    public static Request<String> removeColleague(long userId) {
        return Request.of("private/identity.remove_colleague", String.class).with("user_id", userId);
    }

    /** Sets a user's monthly budget for leases. Optional: amount. */
    public static Request<String> setColleagueBudget(long userId) {
        return Request.of("private/identity.set_colleague_budget", String.class).with("user_id", userId);
    }

    /** Removes the caller from this account, as {@code remove_colleague} does. */
    public static Request<String> leaveTeam() {
        return Request.of("private/identity.leave_team", String.class);
    }

    /** Lists to the account's people those who have left it in the last 30 days; an API key sees none. */
    public static Request<List<Leaver>> getLeavers() {
        return Request.of("private/identity.get_leavers", new TypeReference<List<Leaver>>() {});
    }

    /** Stores a name and returns the id under which to open its account. */
    public static Request<String> storeName(String name) {
        return Request.of("private/identity.store_name", String.class).with("name", name);
    }

    /** Opens an account under the lowest free number. */
    public static Request<Customer> openAccount(String name) {
        return Request.of("private/identity.open_account", Customer.class).with("name", name);
    }

    /** Finds accounts, highest number first. Optional: account_id, query, count. */
    public static Request<List<Customer>> getCustomers() {
        return Request.of("private/identity.get_customers", new TypeReference<List<Customer>>() {});
    }

    /** Returns the names and bank accounts behind ids from the log. */
    public static Request<Resolved> resolve(List<String> ids) {
        return Request.of("private/identity.resolve", Resolved.class).with("ids", ids);
    }

    /** Corrects a customer's name. */
    public static Request<String> renameCustomer(long accountId, String name) {
        return Request.of("private/identity.rename_customer", String.class)
                .with("account_id", accountId)
                .with("name", name);
    }

    /** Permanently erases a closed account's name, bank accounts and users. */
    public static Request<String> erase(long accountId) {
        return Request.of("private/identity.erase", String.class).with("account_id", accountId);
    }

    /** Creates a user and a one-time invitation. Optional: account_id, reset, other_roles, mail_language. */
    public static Request<Invitation> invite(String username, String role) {
        return Request.of("private/identity.invite", Invitation.class)
                .with("username", username)
                .with("role", role);
    }

    /** Lists all users. */
    public static Request<List<UserInfo>> getUsers() {
        return Request.of("private/identity.get_users", new TypeReference<List<UserInfo>>() {});
    }

    /** Lists all the roles of each user. */
    public static Request<List<UserRoles>> getRoles() {
        return Request.of("private/identity.get_roles", new TypeReference<List<UserRoles>>() {});
    }

    /** Replaces a user's roles, ends their sessions, and revokes those of their keys that exceed the roles. */
    public static Request<String> setRoles(long userId, List<String> roles) {
        return Request.of("private/identity.set_roles", String.class)
                .with("user_id", userId)
                .with("roles", roles);
    }

    /** Erases a user, ends their sessions and invitations, and revokes their keys. */
    public static Request<String> removeUser(long userId) {
        return Request.of("private/identity.remove_user", String.class).with("user_id", userId);
    }

    /** Invites a new venue's first operator, with the link that {@code calx up} has printed. */
    public static Request<Claimed> claimVenue(String token, String username) {
        return Request.of("public/identity.claim_venue", Claimed.class)
                .with("token", token)
                .with("username", username);
    }

    /** Lists up to 200 differences that a loss of data has left, oldest first. Optional: after_id, closed. */
    public static Request<List<OpenItemView>> getOpenItems() {
        return Request.of("private/identity.get_open_items", new TypeReference<List<OpenItemView>>() {});
    }

    /** Books, reverses or dismisses an open item. Optional: account_id, reason. */
    public static Request<OpenItemView> decideOpenItem(long itemId, String decision) {
        return Request.of("private/identity.decide_open_item", OpenItemView.class)
                .with("item_id", itemId)
                .with("decision", decision);
    }
}
