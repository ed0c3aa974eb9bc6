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

    /** Starts a session with a password and a one-time code. */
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

    /** Lists the caller's sessions, newest first; an API key has none. */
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

    /** Lists the account's people to one of them; an API key sees none. */
    public static Request<Team> getTeam() {
        return Request.of("private/identity.get_team", Team.class);
    }

    /** Mails a link that joins the account. Optional: language. */
    public static Request<String> inviteColleague(String email, List<String> roles) {
        return Request.of("private/identity.invite_colleague", String.class)
                .with("email", email)
                .with("roles", roles);
    }

    /** Ends an invitation that has not been followed. */
    public static Request<String> withdrawInvitation(String email) {
        return Request.of("private/identity.withdraw_invitation", String.class).with("email", email);
    }

    /** Replaces another user's roles, ends their sessions, and revokes those of their keys that exceed the roles. */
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

    /** Permanently erases a closed account's name, bank accounts and users. */
    public static Request<String> erase(long accountId) {
        return Request.of("private/identity.erase", String.class).with("account_id", accountId);
    }

    /** Creates a user and a one-time invitation. Optional: account_id, reset, other_roles. */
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

    /** Replaces a user's roles and ends their sessions. */
    public static Request<String> setRoles(long userId, List<String> roles) {
        return Request.of("private/identity.set_roles", String.class)
                .with("user_id", userId)
                .with("roles", roles);
    }

    /** Erases a user and ends their sessions. */
    public static Request<String> removeUser(long userId) {
        return Request.of("private/identity.remove_user", String.class).with("user_id", userId);
    }
}
