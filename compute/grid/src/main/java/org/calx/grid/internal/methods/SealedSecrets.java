package org.calx.grid.internal.methods;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.calx.grid.internal.state.Transactions;
import org.calx.grid.internal.state.Workloads;
import org.calx.grid.state.Account;
import org.calx.grid.state.Document;
import org.calx.grid.state.JobSecrets;
import org.calx.grid.state.Table;
import org.calx.service.ServiceRuntime;
import org.calx.service.internal.keys.Batch;
import org.calx.service.internal.keys.Reencryption;
import org.calx.service.method.ServiceApi;

/** The field of one kind of document that {@link JobSecrets} has encrypted. */
record SealedSecrets<T extends Document>(
        Transactions transactions, Table<T> table, Function<T, String> getter, BiConsumer<T, String> setter)
        implements Reencryption.Part {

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
                                job -> job.sealedSecrets,
                                (job, text) -> job.sealedSecrets = text),
                        new SealedSecrets<>(
                                transactions,
                                workloads.instances(),
                                instance -> instance.sealedSecrets,
                                (instance, text) -> instance.sealedSecrets = text),
                        new SealedSecrets<>(
                                transactions,
                                workloads.deployments(),
                                service -> service.sealedSecrets,
                                (service, text) -> service.sealedSecrets = text),
                        new SealedSecrets<>(
                                transactions,
                                accounts,
                                account -> account.sealedEndpointKey,
                                (account, text) -> account.sealedEndpointKey = text)));
    }

    @Override
    public Optional<String> reseal(Batch batch, Optional<String> after) {
        return transactions.transact(() -> {
            List<T> documents = table.after(after.map(Long::parseLong).orElse(0L), Batch.MAX_ROWS);
            for (T document : documents) {
                Optional.ofNullable(getter.apply(document))
                        .flatMap(text -> batch.reseal(JobSecrets.purpose(document), text))
                        .ifPresent(text -> setter.accept(transactions.changed(document), text));
            }
            return documents.size() < Batch.MAX_ROWS
                    ? Optional.empty()
                    : Optional.of(Long.toString(documents.getLast().id));
        });
    }
}
