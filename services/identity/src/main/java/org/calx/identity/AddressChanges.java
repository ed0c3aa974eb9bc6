package org.calx.identity;

import static org.calx.service.ServiceMethods.command;

import java.util.Optional;
import org.calx.identity.MailedLinks.Purpose;
import org.calx.identity.SecurityMail.Content;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Access;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;

/** Moves a user to another e-mail address once that mailbox has confirmed it. Both addresses are mailed at each step. */
record AddressChanges(OwnAccess access, Proofs proofs, Confirmations confirmations) {
    private static final String CHANGE_EMAIL = "change_email";
    private static final int MAX_PER_DAY = 5;

    record NewAddress(
            @Field(value = "The address, which becomes the user's name.", min = 1, max = 140)
            String email,

            @Field(Proofs.PROOF) Proofs.Proof proof) {}

    void declare(ServiceMethods<Transaction> methods) {
        methods.blocking(
                command(
                                CHANGE_EMAIL,
                                Access.SIGNED_IN,
                                "Mails a link to the caller's new address. The answer is the same if it is another user's.",
                                new NewAddress("ada@example.org", Proofs.EXAMPLE),
                                "ok")
                        .errors(
                                Errors.SIGN_IN_FAILED,
                                Errors.TOO_MANY_ATTEMPTS,
                                Errors.SECOND_FACTOR,
                                Errors.NOT_OFFERED,
                                Errors.RECOVERY_HOLD,
                                ServiceErrors.LIMIT_REACHED),
                this::request);
        methods.stored(
                command(
                                "confirm_new_email",
                                Access.PUBLIC,
                                "Makes the address that got this link the user's name.",
                                MailedLinks.EXAMPLE,
                                "ok")
                        .errors(Errors.INVITATION_INVALID, Errors.CONFLICT),
                (transaction, _, link) -> confirm(transaction, link.token()));
    }

    private String request(Caller caller, NewAddress request) {
        access.mail.require();
        String email = Confirmations.email(request.email());
        return proofs.change(caller, CHANGE_EMAIL, request.proof(), (transaction, user) -> {
            CredentialChanges.requireOwnSignIn(user);
            access.holds.requireNone(transaction, user.id());
            confirmations.count(
                    transaction,
                    email,
                    new Confirmations.Quota("addresses of " + user.id(), MAX_PER_DAY, Confirmations.DAY, "from you"));
            access.links.end(transaction, user.id(), Purpose.NEW_ADDRESS);
            String token =
                    access.links.create(transaction, user.id(), Purpose.NEW_ADDRESS, email, MailedLinks.LIFETIME);
            SecurityLetter letter =
                    isTaken(transaction, email, user.id()) ? SecurityLetter.ADDRESS_TAKEN : SecurityLetter.NEW_ADDRESS;
            access.mail.send(transaction, email, new Content(letter, email, "#email=" + token, 0), Optional.of(user));
            access.mail.send(
                    transaction, user.username(), new Content(SecurityLetter.ADDRESS_REQUESTED, email, "#signin", 0));
            return "ok";
        });
    }

    private boolean isTaken(Transaction transaction, String email, int userId) {
        return access.users
                .byName(transaction, email)
                .filter(other -> other.id() != userId)
                .isPresent();
    }

    private String confirm(Transaction transaction, String token) {
        MailedLinks.Link link = access.links.open(transaction, token, Purpose.NEW_ADDRESS);
        Users.User user = access.users.holder(transaction, link.userId()).orElseThrow();
        if (isTaken(transaction, link.email(), user.id())) {
            throw Errors.CONFLICT.because("this address now belongs to another user");
        }
        transaction.update(
                "UPDATE person SET username_index = ?, username = ? WHERE id = ?",
                access.context.nameIndex("username", link.email()),
                access.context.vault().seal("username " + user.id(), link.email()),
                user.id());
        access.links.end(transaction, user.id(), Purpose.values());
        new Revocations(access.context).credentialsReplaced(transaction, user.holderId());
        Content changed = new Content(SecurityLetter.ADDRESS_CHANGED, link.email());
        access.mail.send(transaction, user.username(), changed);
        access.mail.send(transaction, link.email(), changed);
        return "ok";
    }
}
