package org.calx.identity;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.model.ApiKey;
import org.calx.model.ProtocolVersion;
import org.calx.service.mail.Mail;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;

/** The operators' methods for users. */
final class UserAdmin {
    private final Context context;
    private final Users users;
    private final Sessions sessions;
    private final Standings standings;

    record Invite(
            @Field(
                    value = "The name to sign in with, such as an email address. Case does not matter.",
                    min = 1,
                    max = 140)
            String username,

            @Field("What the user may do.") Role role,

            @Field(value = "The account of a trader, viewer or provider; 0 for staff.", min = 0, byDefault = "0")
            int accountId,

            @Field(
                    value = "Replace an existing user's credentials, role and account, and end their sessions.",
                    byDefault = "false")
            boolean reset,

            @Field(value = "Further roles, all of an account or all of staff.", max = 6)
            Optional<List<Role>> otherRoles,

            @Field("Also mails the link to `username`, in this language. The venue needs a mail server.")
            Optional<Letters.Language> mailLanguage) {}

    record UserRoles(
            @Field(value = "The user's number.", min = 1) int userId,

            @Field(value = "The roles, all of an account or all of staff.", min = 1, max = 6)
            List<Role> roles) {}

    record Invitation(
            @Field("The user's number.") int userId,

            @Field("Works once, as `#invite=TOKEN` after the page's address.")
            String token,

            @Field(value = "When the token expires.", unit = "ms since 1970-01-01")
            long expiresAt) {}

    /** How a user signs in. */
    enum Method {
        INVITED,
        PASSWORD,
        OIDC,
        PASSKEY
    }

    record UserInfo(
            @Field("The user's number.") int userId,
            @Field("The user's name.") String username,
            @Field("The user's first role.") Role role,
            @Field("The user's account; 0 for staff.") int accountId,

            @Field("How the user signs in; `invited` until the invitation is accepted.")
            Method method) {}

    UserAdmin(Context context, Users users, Sessions sessions) {
        this.context = context;
        this.users = users;
        this.sessions = sessions;
        standings = new Standings(context, users);
    }

    void declare(ServiceApi api) {
        api.method(
                MethodSpec.command(
                                "private/identity.invite", Access.OPERATOR, "Creates a user and a one-time invitation.")
                        .params(Invite.class)
                        .returns(Invitation.class)
                        .errors(Errors.NOT_FOUND, Errors.CONFLICT)
                        .example(
                                new Invite(
                                        "trader@example.com",
                                        Role.TRADER,
                                        1,
                                        false,
                                        Optional.empty(),
                                        Optional.empty()),
                                new Invitation(1, "5be0…", 1_798_761_600_000L)),
                Context.forOperators((caller, invite) ->
                        context.runtime.transact(transaction -> inviteAndMail(transaction, caller, invite))));
        api.method(
                MethodSpec.query("private/identity.get_users", Access.OPERATOR, "Lists all users.")
                        .returnsList(UserInfo.class)
                        .example(
                                new NoParams(),
                                List.of(new UserInfo(1, "trader@example.com", Role.TRADER, 1, Method.PASSWORD))),
                Context.forOperators((_, _) -> context.runtime.transact(users::all).stream()
                        .map(UserAdmin::info)
                        .toList()));
        declareRoles(api);
        api.method(
                MethodSpec.command(
                                "private/identity.remove_user",
                                Access.OPERATOR,
                                "Erases a user, ends their sessions and invitations, and revokes their keys.")
                        .params(Sessions.UserId.class)
                        .errors(Errors.NOT_FOUND)
                        .example(new Sessions.UserId(1), "ok"),
                Context.forOperators(
                        (_, user) -> context.runtime.transact(transaction -> remove(transaction, user.userId()))));
    }

    private void declareRoles(ServiceApi api) {
        api.method(
                MethodSpec.query("private/identity.get_roles", Access.OPERATOR, "Lists all the roles of each user.")
                        .returnsList(UserRoles.class)
                        .example(new NoParams(), List.of(new UserRoles(1, List.of(Role.TRADER, Role.PROVIDER)))),
                Context.forOperators((_, _) -> context.runtime.transact(users::all).stream()
                        .map(user -> new UserRoles(user.id(), user.roles()))
                        .toList()));
        api.method(
                MethodSpec.command(
                                "private/identity.set_roles",
                                Access.OPERATOR,
                                "Replaces a user's roles, ends their sessions, and revokes those of their keys that exceed the roles.")
                        .params(UserRoles.class)
                        .errors(Errors.NOT_FOUND)
                        .example(new UserRoles(1, List.of(Role.TRADER, Role.PROVIDER)), "ok"),
                Context.forOperators(
                        (_, change) -> context.runtime.transact(transaction -> setRoles(transaction, change))));
    }

    private Invitation inviteAndMail(Transaction transaction, Caller caller, Invite invite) {
        if (invite.mailLanguage().isEmpty()) {
            return invite(transaction, caller, invite);
        }
        String address = Context.cleanName("username", invite.username());
        if (context.settings.selfService().mailer().isEmpty() || !Mail.isAddress(address)) {
            throw ApiException.invalid("mail_language", "needs a mail server, and an e-mail address as the name");
        }
        Invitation invitation = invite(transaction, caller, invite);
        String token = invitation.token();
        Mail mail = context.letters.write(
                Letters.Letter.OPERATOR_INVITATION, invite.mailLanguage().get(), address, "#invite=" + token, "");
        String name = LinkName.ofInvitation(context.vault().index("invitation", token));
        context.letters.send(transaction, mail, name, invite.accountId(), context.settings.invitationLifetime());
        return invitation;
    }

    private Invitation invite(Transaction transaction, Caller caller, Invite invite) {
        String username = Context.cleanName("username", invite.username());
        if (invite.role().isStaff() != (invite.accountId() == ApiKey.STAFF_ACCOUNT)) {
            throw ApiException.invalid(
                    "account_id", "is needed for a trader, viewer or provider, and not allowed for staff");
        }
        List<Role> roles = Stream.concat(Stream.of(invite.role()), invite.otherRoles().orElse(List.of()).stream())
                .toList();
        requireFit(context, "other_roles", roles, invite.accountId());
        endClaim(roles);
        if (!invite.role().isStaff()) {
            context.openAccount(invite.accountId());
        }
        Optional<Users.User> existing = users.byName(transaction, username);
        if (existing.isPresent() && !invite.reset()) {
            throw Errors.CONFLICT.because(
                    "user " + existing.get().id() + " already has this name; reset replaces their credentials");
        }
        List<Users.User> own =
                existing.map(holder -> users.ofPerson(transaction, holder.id())).orElse(List.of());
        if (own.size() > 1) {
            return resetShared(transaction, caller, own, roles, invite.accountId());
        }
        existing = own.stream().findFirst();
        int id = existing.map(Users.User::id).orElseGet(() -> users.nextId(transaction));
        sessions.endAll(transaction, id);
        existing.ifPresent(user -> standings.update(transaction, user.accountId()));
        String token = users.invite(transaction, id, username, roles, invite.accountId(), caller);
        existing.ifPresent(user -> new Revocations(context).credentialsReplaced(transaction, user.holderId()));
        existing.ifPresent(user -> standings.update(transaction, user.accountId()));
        standings.update(transaction, invite.accountId());
        return new Invitation(
                id, token, users.byId(transaction, id).orElseThrow().invitationMs());
    }

    /** A person who is in several accounts stays in all of them. */
    private Invitation resetShared(
            Transaction transaction, Caller caller, List<Users.User> own, List<Role> roles, int accountId) {
        Users.User user = own.stream()
                .filter(each -> each.accountId() == accountId)
                .findFirst()
                .orElseThrow(() -> Errors.CONFLICT.because(
                        "this person is in several accounts, so a reset must name one of them"));
        String token = Users.newToken();
        users.usable(transaction, user.holderId()).forEach(each -> new UserNotices(context)
                .onInvited(transaction, Optional.of(each), each.id(), each.accountId()));
        sessions.endEverywhere(transaction, user.holderId());
        users.reinvite(transaction, user.holderId(), caller.name(), token);
        new Revocations(context).credentialsReplaced(transaction, user.holderId());
        standings.change(transaction, accountId, () -> users.setRoles(transaction, user.id(), roles));
        return new Invitation(
                user.id(),
                token,
                users.byId(transaction, user.id()).orElseThrow().invitationMs());
    }

    private String setRoles(Transaction transaction, UserRoles change) {
        Users.User user = users.byId(transaction, change.userId())
                .orElseThrow(() -> Errors.NOT_FOUND.because("there is no user " + change.userId()));
        requireFit(context, "roles", change.roles(), user.accountId());
        endClaim(change.roles());
        standings.change(transaction, user.accountId(), () -> users.setRoles(transaction, user.id(), change.roles()));
        return sessions.endAll(transaction, user.id());
    }

    /** A venue whose operator is named in another way can no longer be claimed. */
    private void endClaim(List<Role> roles) {
        if (roles.contains(Role.OPERATOR)) {
            context.settings.claim().delete();
        }
    }

    static void requireFit(Context context, String param, List<Role> roles, int accountId) {
        int needed = ProtocolVersion.THIN_VENUE.number();
        if (roles.contains(Role.RENTER) && context.runtime.venue().venue().protocolVersion() < needed) {
            throw ApiException.invalid(param, "can include renter from protocol version " + needed + " on");
        }
        boolean isStaff = accountId == ApiKey.STAFF_ACCOUNT;
        if (roles.stream().anyMatch(role -> role.isStaff() != isStaff)) {
            throw ApiException.invalid(
                    param,
                    isStaff
                            ? "of staff are operator, compliance and regulator"
                            : "of an account's user are trader, viewer and provider, and admin, member and renter");
        }
    }

    String remove(Transaction transaction, int id) {
        Users.User user =
                users.byId(transaction, id).orElseThrow(() -> Errors.NOT_FOUND.because("there is no user " + id));
        standings.change(transaction, user.accountId(), () -> users.remove(transaction, id));
        return sessions.endAll(transaction, id);
    }

    static UserInfo info(Users.User user) {
        Method own = user.password() == null ? Method.PASSKEY : Method.PASSWORD;
        Method accepted = user.usesOidc() ? Method.OIDC : own;
        return new UserInfo(
                user.id(),
                user.username(),
                user.role(),
                user.accountId(),
                user.invitationMs() != 0 ? Method.INVITED : accepted);
    }
}
