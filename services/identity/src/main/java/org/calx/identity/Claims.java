package org.calx.identity;

import java.util.List;
import java.util.Optional;
import org.calx.model.ApiKey;
import org.calx.service.method.Access;
import org.calx.service.method.Field;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;

/** Exchanges a new venue's one-time link for the invitation of its first operator. The signing key passes through it encrypted. */
record Claims(Context context, Users users) {
    record Claim(
            @Field(value = "The first 32 digits after `#claim=` in the link.", min = 1, max = 128)
            String token,

            @Field(value = "The name to sign in with, such as an email address.", min = 1, max = 140)
            String username) {}

    record Claimed(
            @Field("The user's number.") int userId,

            @Field("Works once, as `#invite=TOKEN` after the page's address.")
            String token,

            @Field(value = "When the token expires.", unit = "ms since 1970-01-01")
            long expiresAt,

            @Field(
                    "The founding operator's key file in hex, encrypted by AES-GCM with a zero nonce under the link's other"
                            + " 32 digits. Absent if the folder lacks that file.")
            Optional<String> encryptedKey) {}

    void declare(ServiceApi api) {
        api.method(
                MethodSpec.command(
                                "public/identity.claim_venue",
                                Access.PUBLIC,
                                "Invites a new venue's first operator, with the link that `calx up` has printed.")
                        .params(Claim.class)
                        .returns(Claimed.class)
                        .errors(Errors.INVITATION_INVALID, Errors.CONFLICT)
                        .example(
                                new Claim("91c4…", "owner@example.com"),
                                new Claimed(1, "5be0…", 1_798_761_600_000L, Optional.of("c07a…"))),
                (_, claim) -> {
                    Claimed claimed = context.runtime.transact(transaction -> claim(transaction, claim));
                    context.settings.claim().delete();
                    return claimed;
                });
    }

    private Claimed claim(Transaction transaction, Claim claim) {
        long oldestMs = context.nowMs() - context.settings.invitationLifetime().toMillis();
        if (!context.settings.claim().accepts(claim.token(), oldestMs)
                || users.all(transaction).stream().anyMatch(user -> user.roles().contains(Role.OPERATOR))) {
            throw Errors.INVITATION_INVALID.because("the link is used, expired, or replaced by a later calx up");
        }
        String username = Context.cleanName("username", claim.username());
        if (users.byName(transaction, username).isPresent()) {
            throw Errors.CONFLICT.because("another user has this name");
        }
        int id = users.nextId(transaction);
        String token = users.invite(
                transaction, id, username, List.of(Role.OPERATOR), ApiKey.STAFF_ACCOUNT, "claim", Users.newToken());
        return new Claimed(
                id,
                token,
                users.byId(transaction, id).orElseThrow().invitationMs(),
                context.settings.claim().encryptedKey());
    }
}
