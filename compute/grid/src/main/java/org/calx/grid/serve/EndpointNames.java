package org.calx.grid.serve;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.relay.Passes;
import org.calx.grid.relay.Route;
import org.calx.grid.state.Account;
import org.calx.grid.state.JobSecrets;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.Secrets;
import org.calx.service.ServiceRuntime;
import org.calx.service.recovery.LostNote;

/**
 * Derives an endpoint's id and token from its name, {@code KIND/NAME}, and from two random values of its account. So nothing is stored
 * for an endpoint unless its token has been rotated, and its URL is the same whenever that name runs again.
 */
record EndpointNames(Transactions transactions, ServiceRuntime runtime, Customers customers, JobSecrets secrets) {
    private static final int MAX_ROTATED = 1_000;
    private static final int MAX_SLUG_CHARS = 30;
    private static final int TOKEN_DIGITS = 48;
    private static final int RANDOM_BYTES = 32;
    private static final String REVOKED = "token_replaced";
    private static final String KEY = "key";

    static String kind(String endpoint) {
        return endpoint.split("[-/]", 2)[0];
    }

    static String name(String endpoint) {
        return endpoint.substring(endpoint.indexOf('/') + 1);
    }

    /** The start of a port's label, which is one part of a host name. */
    static String portKey(String endpoint, String portName) {
        String slug = name(endpoint).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        slug = slug.substring(0, Math.min(slug.length(), MAX_SLUG_CHARS)).replaceAll("^-|-$", "");
        return (slug.isEmpty() ? kind(endpoint) : slug) + "-" + portName;
    }

    static String id(Account account, String endpoint) {
        return Passes.mac(account.endpointSalt, endpoint).substring(0, Route.ID_DIGITS);
    }

    /** Empty until {@link #prepare}, and after the service has lost the key to its secrets. */
    Optional<String> key(Account account) {
        return Optional.ofNullable(account)
                .map(known -> known.sealedEndpointKey)
                .flatMap(text -> secrets.open(JobSecrets.purpose(account), text))
                .map(values -> values.get(KEY));
    }

    /** It depends on the owner, so that nobody knows the token of a colleague who takes over a name. */
    static String token(Account account, String key, Endpoint endpoint) {
        int rotations = account.tokenRotations.getOrDefault(endpoint.name(), 0)
                + account.tokenRotations.getOrDefault(LostNote.digest(endpoint.name()), 0);
        return "calx-"
                + Passes.mac(key, rotations + " " + endpoint.root().ownerId + " " + endpoint.name())
                        .substring(0, TOKEN_DIGITS);
    }

    /** Gives an account its random values, if it lacks them. */
    Account prepare(int accountId) {
        Account account = customers.account(accountId);
        if (key(account).isEmpty()) {
            String text = secrets.seal(JobSecrets.purpose(account), Map.of(KEY, Secrets.randomHex(RANDOM_BYTES)));
            account.sealedEndpointKey = text;
            account.endpointSalt =
                    account.endpointSalt == null ? Secrets.randomHex(RANDOM_BYTES) : account.endpointSalt;
        }
        return account;
    }

    void rotate(int accountId, String endpoint) {
        Account account = prepare(accountId);
        if (account.tokenRotations.size() >= MAX_ROTATED && !account.tokenRotations.containsKey(endpoint)) {
            throw GridErrors.LIMIT_REACHED.because(
                    "an account rotates the tokens of at most " + MAX_ROTATED + " names; run it under another name");
        }
        revoke(accountId, endpoint);
        note(accountId, endpoint);
    }

    /** Logs the end of a token. The log gets no name, so a store that has lost this counts it under the name's digest. */
    void note(int accountId, String endpoint) {
        runtime.recovery().note(transactions.sql(), REVOKED, accountId, LostNote.digest(endpoint));
    }

    void repeatLostRevocations() {
        runtime.recovery().onLostNote(REVOKED, (_, note) -> revoke(note.id(1), note.word(2)));
    }

    /** Ends a token whatever the limit, because someone must lose access. */
    void revoke(int accountId, String endpoint) {
        customers.account(accountId).tokenRotations.merge(endpoint, 1, Integer::sum);
    }
}
