package org.calx.app.supervision;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.function.Consumer;
import org.calx.service.store.Store;
import org.calx.supervision.market.Facts;
import org.calx.supervision.report.Reports;
import org.calx.supervision.service.Published;
import org.calx.supervision.surveillance.Alert;
import org.calx.supervision.surveillance.Surveillance;
import org.calx.support.internal.cold.ColdFiles;
import picocli.CommandLine.Option;

/** Where the supervision service keeps its data. */
final class StoreOption {
    @Option(
            names = "--store",
            required = true,
            paramLabel = "FILE|URL",
            defaultValue = "${env:CALX_SUPERVISION_STORE}",
            description =
                    "The supervision service's SQLite file or PostgreSQL URL; CALX_SUPERVISION_STORE if left out.")
    private String place;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "The key of the store's personal data (default: where the service keeps it).")
    private Path keyFile;

    @Option(
            names = "--cold",
            paramLabel = "DIR",
            description =
                    "The service's cold files, such as VENUE/cold/supervision (default: where the service keeps them).")
    private Path coldFolder;

    Store open() {
        Store store = keyFile == null ? Published.open(place) : Published.open(place, keyFile);
        if (coldFolder != null) {
            store.useColdFiles(ColdFiles.in(coldFolder));
        }
        return store;
    }

    static Reports reports(Store store) {
        return Reports.asOfEachEvent(
                store, store.transact(transaction -> Published.read(transaction).partiesByLeaf(transaction)));
    }

    static Surveillance endOf(Store store, LocalDate date, Facts.RuleSet trial, Consumer<Alert> alerts) {
        return reports(store).endOf(date, store.transact(Published::read).thresholds(), trial, alerts);
    }
}
