package org.calx.app.compute;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Green.OfferCertificates;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Selling.CreateAuction;
import org.calx.grid.api.Selling.PriceCluster;
import org.calx.grid.api.Selling.Remove;
import org.calx.grid.api.Tasks;
import org.calx.grid.protocol.Enrolment.Price;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of a provider's account, and those that read the market. */
final class SellerCommands {
    private SellerCommands() {}

    @Command(name = "token", description = "Create a token with which one cluster joins your account.")
    static final class TokenCommand extends GridCall {
        @Override
        void run() {
            seller().token();
        }
    }

    @Command(name = "bar", description = "Show or replace the countries whose customers may not use your machines.")
    static final class BarCommand extends GridCall {
        @Parameters(paramLabel = "COUNTRY", arity = "0..*", description = "ISO 3166 codes, such as IR.")
        private List<String> countries = List.of();

        @Option(names = "--none", description = "Lift the bar.")
        private boolean none;

        @Override
        void run() {
            if (none && !countries.isEmpty()) {
                throw new UserError(ExitCode.USAGE, "give either countries or --none");
            }
            seller().bar(Optional.of(countries).filter(given -> none || !given.isEmpty()));
        }
    }

    @Command(name = "fleet", description = "Show your clusters and earnings, or the health of one cluster's nodes.")
    static final class FleetCommand extends GridCall {
        @Parameters(paramLabel = "CLUSTER", arity = "0..1", description = "A cluster's number.")
        private Long cluster;

        @Override
        void run() {
            seller().fleet(Optional.ofNullable(cluster));
        }
    }

    @Command(name = "offer", description = "Set a cluster's price of a model, for new leases.")
    static final class OfferCommand extends GridCall {
        @Parameters(paramLabel = "CLUSTER", description = "The cluster's number.")
        private long cluster;

        @Option(names = "--model", required = true, paramLabel = "MODEL", description = "The model.")
        private String model;

        @Option(
                names = "--price",
                required = true,
                paramLabel = "PRICE",
                description = "Price of a GPU-hour or core-hour; with --dynamic, its floor.")
        private BigDecimal price;

        @Option(names = "--dynamic", description = "Follow the index and the cluster's utilisation.")
        private boolean dynamic;

        @Option(
                names = "--spot-price",
                paramLabel = "PRICE",
                description = "Price of preemptible hours (default: the same).")
        private BigDecimal spotPrice;

        @Option(
                names = "--spares",
                paramLabel = "N",
                description = "Nodes that are kept to replace failed ones (default: 0).")
        private int spares;

        @Override
        void run() {
            seller().change(
                            "set_price",
                            new PriceCluster(
                                    cluster, new Price(model, price, dynamic, Optional.ofNullable(spotPrice), spares)));
        }
    }

    @Command(name = "remove", description = "Withdraw a node, or a whole cluster, that has no lease.")
    static final class RemoveCommand extends GridCall {
        @Parameters(paramLabel = "CLUSTER", description = "The cluster's number.")
        private long cluster;

        @Option(names = "--node", paramLabel = "NAME", description = "Only this node.")
        private String node;

        @Override
        void run() {
            seller().change("remove", new Remove(cluster, Optional.ofNullable(node)));
        }
    }

    @Command(name = "bond", description = "Set the bond that lets you sell the guaranteed tier.")
    static final class BondCommand extends GridCall {
        @Parameters(paramLabel = "AMOUNT", description = "What the exchange should hold.")
        private BigDecimal amount;

        @Override
        void run() {
            seller().bond(amount);
        }
    }

    @Command(name = "concede", description = "Accept a buyer's dispute.")
    static final class ConcedeCommand extends GridCall {
        @Parameters(paramLabel = "LEASE", description = "The lease's number.")
        private long lease;

        @Override
        void run() {
            buyer().act("concede", new LeaseId(lease));
        }
    }

    @Command(name = "contest", description = "Contest a buyer's dispute, which is otherwise upheld at its deadline.")
    static final class ContestCommand extends GridCall {
        @Parameters(paramLabel = "LEASE", description = "The lease's number.")
        private long lease;

        @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Why the bill is right.")
        private String reason;

        @Override
        void run() {
            buyer().act("contest", new Tasks.Claim(lease, reason));
        }
    }

    @Command(name = "issue", description = "Sell future capacity in a sealed-bid, uniform-price auction.")
    static final class IssueCommand extends GridCall {
        @Parameters(paramLabel = "CLUSTER", description = "The cluster's number.")
        private long cluster;

        @Option(names = "--model", required = true, paramLabel = "MODEL", description = "The model.")
        private String model;

        @Option(names = "--nodes", required = true, paramLabel = "N", description = "Whole nodes to sell.")
        private int nodes;

        @Option(names = "--start", required = true, paramLabel = "TIME", description = "Start of the leases.")
        private String start;

        @Option(names = "--hours", required = true, paramLabel = "N", description = "Their duration.")
        private int hours;

        @Option(
                names = "--reserve-price",
                required = true,
                paramLabel = "PRICE",
                description = "Lowest price of a GPU-hour.")
        private BigDecimal reservePrice;

        @Option(names = "--closes", required = true, paramLabel = "TIME", description = "When bidding ends.")
        private String closes;

        @Override
        void run() {
            seller().issue(new CreateAuction(
                    UUID.randomUUID().toString(),
                    cluster,
                    model,
                    nodes,
                    seconds("--start", start),
                    hours,
                    reservePrice,
                    seconds("--closes", closes)));
        }
    }

    @Command(name = "auctions", description = "List open and recent auctions of future capacity.")
    static final class AuctionsCommand extends GridCall {
        @Override
        void run() {
            seller().auctions();
        }
    }

    @Command(
            name = "trades",
            description = "Print a day's billed rentals between unrelated parties, as observations for an index.")
    static final class TradesCommand extends GridCall {
        @Option(names = "--date", paramLabel = "DATE", description = "A UTC day (default: today).")
        private LocalDate date;

        @Override
        void run() {
            seller().trades(date != null ? date : LocalDate.now(ZoneOffset.UTC));
        }
    }

    @Command(
            name = "certificates",
            description = "List or offer your hourly energy certificates; as a registry, import some.")
    static final class CertificatesCommand extends GridCall {
        @Option(
                names = "--offer",
                paramLabel = "REGION",
                description = "Offer your certificates of this region; without --price, withdraw them.")
        private String region;

        @Option(names = "--price", paramLabel = "PRICE", description = "Price of a MWh.")
        private BigDecimal price;

        @Option(
                names = "--import",
                paramLabel = "FILE",
                description = "CSV with issuer, serial, region, hour_utc, wh and technology.")
        private Path file;

        @Option(names = "--account", paramLabel = "N", description = "The account that gets the imported certificates.")
        private Integer account;

        @Override
        void run() {
            if (file == null != (account == null)
                    || price != null && region == null
                    || file != null && region != null) {
                throw new UserError(ExitCode.USAGE, "give --import with --account, or --offer with or without --price");
            }
            if (file != null) {
                seller().importCertificates(file, account);
            } else {
                seller().certificates(Optional.ofNullable(region)
                        .map(name -> new OfferCertificates(name, Optional.ofNullable(price))));
            }
        }
    }
}
