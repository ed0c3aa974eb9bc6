package org.calx.gateway.rpc;

import org.calx.gateway.auth.Identity;
import org.calx.model.ApiKey;
import org.calx.model.KeyKind;
import org.calx.model.KeyTerms;
import org.calx.service.method.Access;
import org.calx.view.ApiKeys;

/** Whose each API key is, and who may handle it. */
record KeyOwners(ApiKeys keys) {
    private static final String PERSON_PREFIX = "user:";

    /** Bounds the walk from a key to its creator, since a revoked key's id can be used again. */
    private static final int MAX_GENERATIONS = 1_000;

    /** The person of a session, or the one who created a key, directly or through other keys, as {@code user:N}; empty for none. */
    String personOf(String keyId) {
        String name = keyId;
        for (int i = 0; i < MAX_GENERATIONS && !name.isEmpty(); i++) {
            KeyTerms terms = keys.terms(name).orElse(KeyTerms.NONE);
            name = terms.personId() != 0 ? KeyTerms.user(terms.personId()) : terms.createdBy();
            if (name.startsWith(PERSON_PREFIX)) {
                return name;
            }
        }
        return "";
    }

    /** How many of an account's API keys are this person's and have not expired. */
    long liveKeys(int accountId, String person, long nowMs) {
        return keys.of(accountId).stream()
                .map(ApiKey::keyId)
                .filter(keyId -> keys.terms(keyId)
                        .filter(terms -> terms.kind() != KeyKind.SESSION && !terms.isExpired(nowMs))
                        .isPresent())
                .filter(keyId -> personOf(keyId).equals(person))
                .count();
    }

    /** Whether the caller may handle this key. For a colleague's key, {@link SensitiveCalls} also requires an admin. */
    boolean mayHandle(Identity caller, String keyId) {
        return Access.MANAGE.isGrantedBy(caller.scopes())
                || hasOwnKeys(caller) && personOf(keyId).equals(personOf(caller.keyId()));
    }

    /** @throws RpcException unless {@link #mayHandle} */
    void require(Identity caller, String keyId) {
        if (!mayHandle(caller, keyId)) {
            throw new RpcException(ErrorCode.FORBIDDEN, "needs scope " + Access.MANAGE.scope());
        }
    }

    /** Whether it is the session of a person who rents or trades. A token that was narrowed for a third party creates no keys. */
    private boolean hasOwnKeys(Identity caller) {
        int sessionScopes = keys.find(caller.keyId()).map(ApiKey::scopes).orElse(0);
        KeyTerms terms = keys.terms(caller.keyId()).orElse(KeyTerms.NONE);
        return terms.kind() == KeyKind.SESSION
                && terms.personId() != 0
                && Access.RENT.isGrantedBy(caller.scopes())
                && (sessionScopes & ~caller.scopes()) == 0;
    }
}
