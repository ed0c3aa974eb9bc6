package org.calx.grid.methods;

import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.accounts.StorageRent;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.internal.Storage.SetStorageLimit;
import org.calx.grid.api.internal.Storage.StorageView;
import org.calx.grid.api.internal.Storage.StoredOutputs;
import org.calx.grid.job.StoredFiles;
import org.calx.grid.state.Grid;
import org.calx.service.ServiceMethods;
import org.calx.service.method.NoParams;

/** The methods with which customers see, buy and delete what they store. */
record StorageMethods(StoredFiles files, StorageRent rent, ServiceMethods<Grid> methods) {
    private static final Optional<BigDecimal> PRICE = Optional.of(new BigDecimal("0.10"));
    private static final StorageView STORAGE = new StorageView(
            "paying", 50L << 30, 8_192, 20_480, 10_240, List.of(new StoredOutputs(5, 20_480)), PRICE, Optional.empty());

    void declare() {
        methods.stored(
                query("get_storage", READ, "Returns what the account stores, and its quota.", new NoParams(), STORAGE),
                (caller, _) -> files.view(caller.accountId()));
        methods.stored(
                command(
                                "delete_uploads",
                                RENT,
                                "Deletes the uploaded folders that no open job or service needs, up to 10,000 pieces a call.",
                                new NoParams(),
                                STORAGE)
                        .errors(GridErrors.WRONG_STATE),
                (caller, _) -> files.deleteUploads(caller.accountId()));
        methods.stored(
                command(
                                "set_storage_limit",
                                RENT,
                                "Accepts a price and a cap for storage above the free quota, which is then charged daily.",
                                new SetStorageLimit(500, PRICE),
                                STORAGE)
                        .errors(GridErrors.WRONG_STATE, GridErrors.OVER_BUDGET, GridErrors.LIMIT_REACHED),
                (caller, request) -> {
                    rent.set(caller.accountId(), request);
                    return files.view(caller.accountId());
                });
    }
}
