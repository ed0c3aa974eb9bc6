package org.calx.grid.methods;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.grid.state.Account;
import org.calx.grid.state.Document;
import org.calx.grid.state.JobSecrets;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Transactions;
import org.calx.grid.state.parts.Workloads;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.keys.Batch;
import org.calx.service.store.keys.Reencryption;

/** The values in one kind of document that {@link JobSecrets} has encrypted. */
record SealedSecrets<T extends Document>(Transactions transactions, Table<T> table, Function<T, List<Value>> values)
        implements Reencryption.Part {
    /** An encrypted text, which may be null, and how to replace it. */
    record Value(String text, Consumer<String> setter) {}

    static void declare(
            Transactions transactions,
            ServiceRuntime runtime,
            Table<Account> accounts,
            Workloads workloads,
            ServiceApi api,
            JobSecrets secrets) {
        Reencryption.declare(
                api,
                runtime,
                secrets::vault,
                List.of(
                        new SealedSecrets<>(
                                transactions,
                                workloads.jobs(),
                                job -> List.of(new Value(job.sealedSecrets, text -> job.sealedSecrets = text))),
                        new SealedSecrets<>(
                                transactions,
                                workloads.instances(),
                                instance -> List.of(
                                        new Value(instance.sealedSecrets, text -> instance.sealedSecrets = text))),
                        new SealedSecrets<>(
                                transactions,
                                workloads.deployments(),
                                service -> List.of(
                                        new Value(service.sealedSecrets, text -> service.sealedSecrets = text))),
                        new SealedSecrets<>(transactions, accounts, SealedSecrets::valuesOf)));
    }

    private static List<Value> valuesOf(Account account) {
        List<Value> values = new ArrayList<>();
        values.add(new Value(account.sealedEndpointKey, text -> account.sealedEndpointKey = text));
        account.secrets.forEach((id, secret) ->
                values.add(new Value(secret.sealed(), text -> account.secrets.put(id, secret.withSealed(text)))));
        return values;
    }

    @Override
    public Optional<String> reseal(Batch batch, Optional<String> after) {
        return transactions.transact(() -> {
            List<T> documents = table.after(after.map(Long::parseLong).orElse(0L), Batch.MAX_ROWS);
            for (T document : documents) {
                for (Value value : values.apply(document)) {
                    Optional.ofNullable(value.text())
                            .flatMap(text -> batch.reseal(JobSecrets.purpose(document), text))
                            .ifPresent(text -> {
                                value.setter().accept(text);
                            });
                }
            }
            return documents.size() < Batch.MAX_ROWS
                    ? Optional.empty()
                    : Optional.of(Long.toString(documents.getLast().id));
        });
    }
}
