package org.calx.identity;

import java.nio.file.Path;
import java.text.Normalizer;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.internal.env.Waits;
import org.calx.model.AccountStatus;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;
import org.calx.service.store.Vault;
import org.calx.support.keys.StoreCipher;
import org.calx.view.AccountView;

/** What the service's parts share. */
final class Context {
    private static final long TIMEOUT_SECONDS = 10;

    final ServiceRuntime runtime;
    final Settings settings;
    final Letters letters;
    private final InstantSource clock;
    private volatile Vault vault;

    Context(ServiceRuntime runtime, Settings settings, InstantSource clock) {
        this.runtime = runtime;
        this.settings = settings;
        this.clock = clock;
        letters = new Letters(this, clock);
    }

    void openVault() {
        vault = runtime.transact(transaction -> openVault(settings.keyFile(), settings.cipher(), transaction));
    }

    /** Reads the store's key, and creates it for a new store. */
    static Vault openVault(Path keyFile, StoreCipher cipher, Transaction transaction) {
        Optional<String> check = transaction.first("SELECT key_check FROM vault", row -> row.getString(1));
        Vault vault = Vault.load(keyFile, check, IdentityProvider.NAME, cipher);
        if (check.isEmpty()) {
            transaction.update("INSERT INTO vault VALUES (?, 0)", vault.check());
        }
        return vault;
    }

    Vault vault() {
        if (vault == null) {
            throw ApiError.SERVICE_UNAVAILABLE.because("the service is starting");
        }
        return vault;
    }

    long nowMs() {
        return clock.millis();
    }

    /** Runs a transaction on the service's thread, for a blocking handler. */
    <T> T transactAndWait(Function<Transaction, T> work) {
        return await(CompletableFuture.supplyAsync(() -> runtime.transact(work), runtime));
    }

    /** Sends a command from the service's thread, for a blocking handler, and waits until the exchange has accepted it. */
    void sendAndWait(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        CommandOutcome outcome = await(CompletableFuture.supplyAsync(() -> command.apply(runtime.client()), runtime)
                .thenCompose(sent -> sent));
        if (!outcome.accepted()) {
            throw Errors.CONFLICT.because(outcome.reason().text());
        }
    }

    static <T> T await(CompletableFuture<T> result) {
        return Waits.result(Waits.orTimeout(result, TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    AccountView account(int accountId) {
        return runtime.venue()
                .accounts()
                .find(accountId)
                .orElseThrow(() -> Errors.NOT_FOUND.because("there is no account " + accountId));
    }

    /** As {@link #account}, for one that is not closed. */
    AccountView openAccount(int accountId) {
        AccountView account = account(accountId);
        if (account.status() == AccountStatus.CLOSED) {
            throw Errors.CONFLICT.because("account " + accountId + " is closed");
        }
        return account;
    }

    /** {@link Access#OPERATOR} also admits service and emergency keys, which have no business with personal data. */
    static <P, R> ServiceApi.Handler<P, R> forOperators(ServiceApi.Handler<P, R> handler) {
        return (caller, params) -> {
            if (!caller.has(Access.OPERATOR)) {
                throw Errors.FORBIDDEN.because("this needs the operator role");
            }
            return handler.handle(caller, params);
        };
    }

    /** A name as it is stored: composed, with single blanks. @throws ApiException if it is blank or has control characters */
    static String cleanName(String param, String text) {
        String name = normalName(text);
        if (!name.matches("[^\\p{C}\\p{Zl}\\p{Zp}]+")) {
            throw ApiException.invalid(param, "must be text without control characters");
        }
        return name;
    }

    static String normalName(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC)
                .replaceAll("\\h+", " ")
                .strip();
    }

    /** The digest by which a name is found, whatever its case. */
    String nameIndex(String kind, String cleanName) {
        return vault().index(kind, cleanName.toLowerCase(Locale.ROOT));
    }
}
