package org.calx.app.compute;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.UUID;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Trading.GetBook;
import org.calx.grid.api.Trading.OrderTerms;
import org.calx.grid.api.Trading.PlaceBuy;
import org.calx.grid.api.Trading.PlaceSell;
import org.calx.grid.api.Trading.SetFallingPrice;
import org.calx.grid.protocol.Enrolment.GradeClass;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of the lease book. */
final class OrderCommands {
    private OrderCommands() {}

    /** The size and window of an order. */
    static final class Terms {
        @Option(names = "--gpus", required = true, paramLabel = "N", description = "GPUs, or cores of the model CPU.")
        private int gpus;

        @Option(
                names = "--node-gpus",
                paramLabel = "N",
                description = "GPUs on one machine, and the unit of a fill (default: 8, or --gpus if less).")
        private Integer nodeGpus;

        @Option(
                names = "--start",
                required = true,
                paramLabel = "TIME",
                description = "Start of the window, a whole hour such as 2027-01-15T13:00Z.")
        private String start;

        @Option(
                names = "--hours",
                required = true,
                paramLabel = "HOURS",
                description = "Length of the window, in whole hours.")
        private int hours;

        @Option(
                names = "--expires",
                paramLabel = "TIME",
                description = "When the order expires (default: the start; a provider's offer can run to its end).")
        private String expires;

        @Option(names = "--all-or-nothing", description = "Fill only in full.")
        private boolean allOrNothing;

        OrderTerms at(BigDecimal price) {
            return new OrderTerms(
                    gpus,
                    Optional.ofNullable(nodeGpus),
                    GridCall.seconds("--start", start),
                    hours,
                    price,
                    Optional.ofNullable(expires).map(time -> GridCall.seconds("--expires", time)),
                    allOrNothing);
        }
    }

    @Command(
            name = "book",
            description = "Show the lease book: the windows that have orders, or the depth of one, and trades.")
    static final class BookCommand extends GridCall {
        @Option(names = "--model", paramLabel = "MODEL", description = "Only this model.")
        private String model;

        @Option(
                names = "--start",
                paramLabel = "TIME",
                description = "With --model and --hours: the start of one window.")
        private String start;

        @Option(names = "--hours", paramLabel = "HOURS", description = "Its length.")
        private Integer hours;

        @Option(names = "--node-gpus", paramLabel = "N", description = "GPUs of one of its nodes (default: 8).")
        private Integer nodeGpus;

        @Override
        void run() {
            if (start == null && hours == null && nodeGpus == null) {
                book().windows(Optional.ofNullable(model));
            } else if (model == null || start == null || hours == null) {
                throw new UserError(ExitCode.USAGE, "a window needs --model, --start and --hours");
            } else {
                book().depth(new GetBook(
                        model, seconds("--start", start), hours, nodeGpus == null ? KeepCommand.NODE_GPUS : nodeGpus));
            }
        }
    }

    @Command(name = "buy", description = "Place a standing bid for a window in the lease book.")
    static final class BuyCommand extends GridCall.Asking {
        @Option(
                names = "--model",
                required = true,
                paramLabel = "MODEL",
                description = "A GPU model such as H100, or CPU.")
        private String model;

        @Mixin
        private Terms terms;

        @Option(
                names = "--max-price",
                required = true,
                paramLabel = "PRICE",
                description = "Highest price of a GPU-hour.")
        private BigDecimal price;

        @Option(names = "--grade", paramLabel = "GRADE", description = "Lowest grade: A, B or C (default: C).")
        private String grade = "C";

        @Option(names = "--region", paramLabel = "REGION", description = "Only this region.")
        private String region;

        @Option(names = "--one-interconnect", description = "Fill only in full, as one lease on one interconnect.")
        private boolean oneInterconnect;

        @Override
        void run() {
            book().buy(new PlaceBuy(
                    UUID.randomUUID().toString(),
                    model,
                    terms.at(price),
                    BuyerCommands.RentCommand.oneOf("--grade", GradeClass.values(), grade),
                    Optional.ofNullable(region),
                    oneInterconnect));
        }
    }

    @Command(name = "sell", description = "Offer any part of a lease, or a cluster's free nodes, in the lease book.")
    static final class SellCommand extends GridCall {
        @Option(names = "--lease", paramLabel = "LEASE", description = "The lease to resell a part of.")
        private Long lease;

        @Option(names = "--cluster", paramLabel = "CLUSTER", description = "Or the cluster whose nodes are set aside.")
        private Long cluster;

        @Option(names = "--model", paramLabel = "MODEL", description = "The model, with --cluster.")
        private String model;

        @Mixin
        private Terms terms;

        @Option(names = "--price", required = true, paramLabel = "PRICE", description = "Lowest price of a GPU-hour.")
        private BigDecimal price;

        @Override
        void run() {
            book().sell(new PlaceSell(
                    UUID.randomUUID().toString(),
                    Optional.ofNullable(lease),
                    Optional.ofNullable(cluster),
                    Optional.ofNullable(model),
                    terms.at(price)));
        }
    }

    @Command(name = "orders", description = "List your latest 1,000 orders in the lease book, or cancel one.")
    static final class OrdersCommand extends GridCall {
        @Option(names = "--cancel", paramLabel = "ORDER", description = "Cancel this order.")
        private Long cancel;

        @Override
        void run() {
            if (cancel == null) {
                book().orders();
            } else {
                book().cancel(cancel);
            }
        }
    }

    @Command(name = "curve", description = "Show the forward curve of traded leases and of the futures.")
    static final class CurveCommand extends GridCall {
        @Option(names = "--model", required = true, paramLabel = "MODEL", description = "The model.")
        private String model;

        @Override
        void run() {
            book().curve(model);
        }
    }

    @Command(name = "fall", description = "Let the price of a cluster's unsold hours fall as they come near.")
    static final class FallCommand extends GridCall {
        @Parameters(paramLabel = "CLUSTER", description = "The cluster's number.")
        private long cluster;

        @Option(names = "--model", required = true, paramLabel = "MODEL", description = "The model.")
        private String model;

        @Option(
                names = "--to",
                paramLabel = "PRICE",
                description = "Price of an hour that starts now; without it, the price no longer falls.")
        private BigDecimal floor;

        @Option(
                names = "--hours",
                paramLabel = "HOURS",
                description = "How long before an hour its price starts to fall (default: 48).")
        private int hours = 48;

        @Override
        void run() {
            book().fall(new SetFallingPrice(cluster, model, Optional.ofNullable(floor), hours));
        }
    }
}
