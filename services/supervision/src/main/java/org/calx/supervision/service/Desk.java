package org.calx.supervision.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.UserError;
import org.calx.service.ServiceMethods;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.StoreException;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Checkpoint;
import org.calx.support.cold.ColdFiles;

/** What all method handlers share: transactions, long work in slices, and what a regulator may see. */
record Desk(
        ServiceRuntime runtime,
        ServiceApi api,
        Settings settings,
        Journal journal,
        Cases cases,
        Executor serviceThread) {
    static final ApiError TOO_LONG =
            new ApiError(34_003, "replay_too_long", "The replay takes too long for a call; use the command line.");

    private static final System.Logger LOG = System.getLogger("org.calx.supervision");
    private static final Duration MAX_WAIT = Duration.ofSeconds(8);

    /** Below the five seconds that a gateway waits, so that the caller gets {@link #TOO_LONG} and not a timeout. */
    private static final Duration MAX_REPLAY = Duration.ofSeconds(4);

    ServiceMethods<Transaction> methods() {
        return new ServiceMethods<>(runtime, api, this::transactHere);
    }

    <T> T transactHere(Function<Transaction, T> work) {
        return ColdFiles.withShortWait(() -> runtime.transact(work));
    }

    /** From a blocking method: one transaction on the service's thread. */
    <T> T transact(Function<Transaction, T> work) {
        try {
            return Waits.orTimeout(
                            CompletableFuture.supplyAsync(() -> transactHere(work), serviceThread),
                            MAX_WAIT.toSeconds(),
                            TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                // The work may still run, and clients take service_unavailable to mean that it did not.
                throw e;
            }
            throw e.getCause() instanceof ApiException answer
                    ? answer
                    : ApiError.SERVICE_UNAVAILABLE.because(e.getCause().toString());
        }
    }

    /** From a blocking method: reads beside the service's thread, which must not wait for a cold file. */
    <T> T read(Function<Transaction, T> work) {
        try {
            return runtime.read(MAX_WAIT, work);
        } catch (UserError | StoreException e) {
            // The message may name the venue's files.
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
            throw ApiError.SERVICE_UNAVAILABLE.because("this part of the audit log cannot be read now");
        }
    }

    /** From a blocking method: repeats a slice while it returns true. Live events are handled between the slices. */
    void finish(Function<Transaction, Boolean> slice, String command) {
        long endNs = Environment.nanoTime() + MAX_REPLAY.toNanos();
        while (transact(slice)) {
            if (Environment.nanoTime() - endNs > 0) {
                throw TOO_LONG.because("the replay takes too long here; run " + command);
            }
        }
    }

    /** Compliance sees everyone, and a regulator the accounts of its jurisdictions. */
    boolean sees(Transaction transaction, Caller caller, int accountId) {
        return caller.has(Access.COMPLIANCE)
                || caller.has(Access.REGULATOR)
                        && transaction
                                .first(
                                        "SELECT jurisdictions FROM regulator WHERE name = ?",
                                        row -> List.of(row.getString(1).split(" ")),
                                        caller.name())
                                .orElse(settings.regulatorJurisdictions())
                                .stream()
                                .anyMatch(Identities.jurisdictions(
                                        transaction,
                                        accountId,
                                        settings.published().jurisdiction())::contains);
    }

    boolean seesGroup(Transaction transaction, Caller caller, int groupId) {
        return Cases.accountsOf(transaction, groupId).stream().anyMatch(account -> sees(transaction, caller, account));
    }

    /** A proof for each entry under one checkpoint, with the fields that pass a test of the entry's fields. */
    List<String> receipts(
            Transaction transaction,
            List<AuditLog.Logged> entries,
            Function<Map<String, String>, Predicate<String>> shown) {
        return receipts(transaction, entries, shown, () -> journal.checkpoint(transaction));
    }

    /** @param newest covers the entries, and is used unless a cosigned checkpoint does */
    static List<String> receipts(
            Transaction transaction,
            List<AuditLog.Logged> entries,
            Function<Map<String, String>, Predicate<String>> shown,
            Supplier<Checkpoint> newest) {
        Checkpoint checkpoint = Published.cosigned(
                        transaction,
                        entries.stream().mapToLong(AuditLog.Logged::leaf).max().orElse(0))
                .orElseGet(newest);
        return entries.stream()
                .map(logged -> AuditLog.receipt(transaction, logged, checkpoint)
                        .disclosing(shown.apply(logged.entry().fields()))
                        .toString())
                .toList();
    }

    static long parseId(String text, long otherwise) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : otherwise;
    }
}
