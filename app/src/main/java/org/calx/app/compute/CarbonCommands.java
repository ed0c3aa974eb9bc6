package org.calx.app.compute;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Offsetting.OfferCredits;
import org.calx.grid.api.Offsetting.OffsetEmissions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of carbon credits. */
final class CarbonCommands {
    private CarbonCommands() {}

    @Command(name = "credits", description = "List or offer carbon credits; as a registry, import some.")
    static final class CreditsCommand extends GridCall {
        @Option(
                names = "--offer",
                paramLabel = "PROJECT",
                description = "Offer your credits of this project; without --price, withdraw them.")
        private String project;

        @Option(names = "--price", paramLabel = "PRICE", description = "Price of a tonne.")
        private BigDecimal price;

        @Option(
                names = "--import",
                paramLabel = "FILE",
                description = "CSV with issuer, serial, project, vintage and tonnes.")
        private Path file;

        @Option(names = "--account", paramLabel = "N", description = "The account that gets the imported credits.")
        private Integer account;

        @Override
        void run() {
            if (file == null != (account == null)
                    || price != null && project == null
                    || file != null && project != null) {
                throw new UserError(ExitCode.USAGE, "give --import with --account, or --offer with or without --price");
            }
            if (file != null) {
                credits().importFile(file, account);
            } else {
                credits()
                        .list(Optional.ofNullable(project)
                                .map(name -> new OfferCredits(name, Optional.ofNullable(price))));
            }
        }
    }

    @Command(name = "offset", description = "Retire carbon credits against a lease's emissions.")
    static final class OffsetCommand extends GridCall {
        @Parameters(paramLabel = "LEASE", description = "The lease's number.")
        private long lease;

        @Option(names = "--project", paramLabel = "PROJECT", description = "Use only this project's credits.")
        private String project;

        @Option(
                names = "--max-price",
                paramLabel = "PRICE",
                description = "Buy missing credits up to this price a tonne.")
        private BigDecimal maxPrice;

        @Override
        void run() {
            credits().offset(new OffsetEmissions(lease, Optional.ofNullable(project), Optional.ofNullable(maxPrice)));
        }
    }
}
