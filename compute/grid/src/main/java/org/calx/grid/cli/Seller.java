package org.calx.grid.cli;

import static org.calx.grid.cli.Terminal.provider;
import static org.calx.grid.cli.Terminal.table;
import static org.calx.grid.cli.Terminal.text;
import static org.calx.grid.cli.Terminal.time;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.app.CsvTable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Billing.GetTrades;
import org.calx.grid.api.Billing.RentalTrade;
import org.calx.grid.api.Green.Certificate;
import org.calx.grid.api.Green.Holding;
import org.calx.grid.api.Green.Import;
import org.calx.grid.api.Green.OfferCertificates;
import org.calx.grid.api.RentalTable;
import org.calx.grid.api.Selling.AuctionView;
import org.calx.grid.api.Selling.BarCountries;
import org.calx.grid.api.Selling.ClusterId;
import org.calx.grid.api.Selling.CreateAuction;
import org.calx.grid.api.Selling.Fleet;
import org.calx.grid.api.Selling.JoinToken;
import org.calx.grid.api.Selling.NodeView;
import org.calx.grid.api.Selling.SetBond;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.service.method.NoParams;
import org.calx.table.TimeForm;
import tools.jackson.databind.JsonNode;

/** The commands of a provider's account, and those that read the market. */
public final class Seller {
    private static final int CERTIFICATES_PER_CALL = 100;
    private static final int BOND_POLLS = 50;

    private final Rpc rpc;
    private final Runnable pause;
    private final BuyerClient client;
    private final Terminal terminal;

    /** @param pause waits between two polls */
    public Seller(Rpc rpc, Runnable pause, Terminal terminal) {
        this.rpc = rpc;
        this.pause = pause;
        this.terminal = terminal;
        client = new BuyerClient(rpc, pause);
    }

    /** Prints a new join token. */
    public void token() {
        JoinToken token = client.call("create_join_token", new NoParams(), JoinToken.class);
        terminal.result(token, token::token);
    }

    /** Prints the barred countries, after replacing them if others are given. */
    public void bar(Optional<List<String>> countries) {
        countries.ifPresent(codes -> client.call("set_barred_countries", new BarCountries(codes), BarCountries.class));
        List<String> barred = rpc.list("private/grid.get_barred_countries", new NoParams(), String.class);
        terminal.result(
                new BarCountries(barred),
                () -> "barred countries: " + (barred.isEmpty() ? "none" : String.join(" ", barred)));
    }

    /** Prints the account's clusters and earnings, or one cluster's nodes. */
    public void fleet(Optional<Long> clusterId) {
        if (clusterId.isPresent()) {
            List<NodeView> nodes = rpc.list("private/grid.get_nodes", new ClusterId(clusterId.get()), NodeView.class);
            terminal.result(
                    Map.of("nodes", nodes),
                    () -> table(
                            "NODE,MODEL,GRADE,LEASED,STATE,HEALTH,RISK %,°C,W,NOTES",
                            nodes,
                            node -> List.of(
                                    node.name(),
                                    node.model(),
                                    node.grade(),
                                    node.leasedUnits() + "/" + node.units(),
                                    node.state(),
                                    node.healthIndex(),
                                    node.failureRiskPercent(),
                                    node.temperatureC(),
                                    node.powerW(),
                                    Stream.concat(
                                                    node.reason().stream(),
                                                    node.anomalies().stream().map(Terminal::text))
                                            .collect(Collectors.joining(", ")))));
            return;
        }
        Fleet fleet = fleet();
        terminal.result(
                fleet,
                () -> table(
                                "CLUSTER,NAME,REGION,ENGINE,HEALTHY,LEASED",
                                fleet.clusters(),
                                cluster -> List.of(
                                        cluster.clusterId(),
                                        provider(cluster.name(), cluster.simulated()),
                                        cluster.region(),
                                        cluster.engine(),
                                        cluster.healthyNodes() + "/" + cluster.nodes(),
                                        cluster.leasedUnits() + "/" + cluster.units()))
                        + "\nearned %s this month and %s in all; owes %s; bond %s, of which %s is committed"
                                .formatted(
                                        text(fleet.earnedThisMonth()),
                                        text(fleet.earned()),
                                        text(fleet.owed()),
                                        text(fleet.bond()),
                                        text(fleet.bondCommitted()))
                        + CommissionNote.of(rpc));
    }

    private Fleet fleet() {
        return client.call("get_fleet", new NoParams(), Fleet.class);
    }

    /** Calls a method that changes a cluster, and prints the fleet. */
    public void change(String method, Record params) {
        client.call(method, params, JsonNode.class);
        fleet(Optional.empty());
    }

    /** Sets the bond, with the allowance that a rise needs. */
    public void bond(BigDecimal amount) {
        client.allow(amount.subtract(fleet().bond()));
        client.call("set_bond", new SetBond(amount), Fleet.class);
        for (int poll = 0; fleet().bond().compareTo(amount) != 0; poll++) {
            if (poll == BOND_POLLS) {
                throw new UserError(
                        ExitCode.FAILED,
                        "the exchange does not hold the bond; check that the account has that much free cash");
            }
            pause.run();
        }
        fleet(Optional.empty());
    }

    /** Opens an auction. */
    public void issue(CreateAuction request) {
        AuctionView auction = client.call("create_auction", request, AuctionView.class);
        terminal.result(auction, () -> auctionTable(List.of(auction)));
    }

    /** Prints open and recent auctions. */
    public void auctions() {
        List<AuctionView> auctions = rpc.list("public/grid.get_auctions", new NoParams(), AuctionView.class);
        terminal.result(Map.of("auctions", auctions), () -> auctionTable(auctions));
    }

    private static String auctionTable(List<AuctionView> auctions) {
        return table(
                "AUCTION,NODES,EACH,START,END,RESERVE,CLOSES,SOLD,PRICE,PROVIDER",
                auctions,
                auction -> List.of(
                        auction.auctionId(),
                        auction.nodes(),
                        auction.gpusPerNode() + " x " + auction.model(),
                        time(auction.startS()),
                        time(auction.endS()),
                        auction.reservePrice(),
                        time(auction.closesS()),
                        auction.soldNodes(),
                        auction.clearingPrice(),
                        auction.provider()));
    }

    /** Prints a day's rentals as observations for {@code calx index compute}. */
    public void trades(LocalDate date) {
        List<RentalTrade> trades = rpc.list("public/grid.get_trades", new GetTrades(date), RentalTrade.class);
        terminal.result(
                Map.of("trades", trades),
                () -> RentalTable.csv(date, client.info().currency(), trades));
    }

    /** Imports a registry's file of certificates for an account. */
    public void importCertificates(Path file, int accountId) {
        CsvTable table = CsvTable.read(file);
        table.requireColumns(List.of("issuer", "serial", "region", "hour_utc", "wh", "technology"));
        List<Certificate> certificates = IntStream.range(0, table.size())
                .mapToObj(row -> certificate(table, row))
                .toList();
        importAll("import_certificates", certificates, batch -> new Import(accountId, batch));
    }

    <T> void importAll(String method, List<T> items, Function<List<T>, Record> request) {
        List<Rejection> rejected = new ArrayList<>();
        for (int i = 0; i < items.size(); i += CERTIFICATES_PER_CALL) {
            Record batch = request.apply(items.subList(i, Math.min(items.size(), i + CERTIFICATES_PER_CALL)));
            rejected.addAll(
                    rpc.call("private/grid." + method, batch, Outcome.class).rejected());
        }
        Outcome outcome = new Outcome(items.size() - rejected.size(), rejected);
        terminal.result(
                outcome,
                () -> outcome.accepted() + " imported"
                        + rejected.stream()
                                .map(each -> "\nnot " + text(each.name()) + ": " + each.reason())
                                .collect(Collectors.joining()));
    }

    private static Certificate certificate(CsvTable table, int row) {
        try {
            return new Certificate(
                    table.text(row, "issuer"),
                    table.text(row, "serial"),
                    table.text(row, "region"),
                    TimeForm.instant(table.text(row, "hour_utc")).getEpochSecond(),
                    table.decimal(row, "wh").longValueExact(),
                    table.text(row, "technology"));
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            throw table.refuseRow(row, "hour_utc must be a time such as 2027-01-15T13:00Z, and wh a whole number");
        }
    }

    /** Changes the account's offer if asked to, and prints its certificates. */
    public void certificates(Optional<OfferCertificates> offer) {
        offer.ifPresent(request -> client.call("offer_certificates", request, String.class));
        List<Holding> holdings = rpc.list("private/grid.get_certificates", new NoParams(), Holding.class);
        terminal.result(
                Map.of("certificates", holdings),
                () -> table(
                        "REGION,ACTIVE WH,OFFERED WH,RETIRED WH",
                        holdings,
                        holding -> List.of(
                                holding.region(), holding.activeWh(), holding.offeredWh(), holding.retiredWh())));
    }
}
