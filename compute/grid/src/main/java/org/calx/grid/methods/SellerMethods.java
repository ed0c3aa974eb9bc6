package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.ACCEPTED;
import static org.calx.grid.methods.Examples.END_S;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.grid.methods.Examples.LEASE;
import static org.calx.grid.methods.Examples.LEASES;
import static org.calx.grid.methods.Examples.LIST_PRICE;
import static org.calx.grid.methods.Examples.NOW_S;
import static org.calx.grid.methods.Examples.PAGING;
import static org.calx.grid.methods.Examples.PRICE;
import static org.calx.grid.methods.Examples.REQUEST;
import static org.calx.grid.methods.Examples.SIGNATURE;
import static org.calx.grid.methods.Examples.TOTAL;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.OPERATOR;
import static org.calx.service.method.Access.PROVIDER;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.TRADE;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.calx.grid.api.Billing.GetReports;
import org.calx.grid.api.Billing.GetTrades;
import org.calx.grid.api.Billing.RentalTrade;
import org.calx.grid.api.Billing.ReportPage;
import org.calx.grid.api.Billing.Resolve;
import org.calx.grid.api.Billing.SetGroup;
import org.calx.grid.api.Billing.SignedReport;
import org.calx.grid.api.Green.Certificate;
import org.calx.grid.api.Green.Holding;
import org.calx.grid.api.Green.Import;
import org.calx.grid.api.Green.OfferCertificates;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Selling.AuctionView;
import org.calx.grid.api.Selling.BarCountries;
import org.calx.grid.api.Selling.ClusterId;
import org.calx.grid.api.Selling.ClusterView;
import org.calx.grid.api.Selling.CreateAuction;
import org.calx.grid.api.Selling.Fleet;
import org.calx.grid.api.Selling.JoinToken;
import org.calx.grid.api.Selling.NodeView;
import org.calx.grid.api.Selling.PlaceBid;
import org.calx.grid.api.Selling.PriceCluster;
import org.calx.grid.api.Selling.Remove;
import org.calx.grid.api.Selling.SetBond;
import org.calx.grid.market.TitleStatements;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Texts;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;

/** The methods of providers' accounts, of auctions and certificates, and of operators. */
record SellerMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final Fleet FLEET = new Fleet(
            List.of(new ClusterView(3, "north-1", "DE", "slurm", false, 9, 9, 72, 8, List.of(LIST_PRICE))),
            TOTAL,
            TOTAL,
            BigDecimal.ZERO,
            TOTAL,
            BigDecimal.ZERO);

    void declare() {
        fleet();
        terms();
        auctions();
        certificates();
        oversight();
        methods.stored(
                query(
                        "get_title_statement",
                        PROVIDER,
                        "Returns a signed statement of the account's graded GPUs, for the finance service.",
                        new NoParams(),
                        new TitleStatements.Signed("{}", "c2ln")),
                (caller, _) -> new TitleStatements(service.grid).of(caller.accountId()));
        methods.stored(
                list(
                        "get_title_statements",
                        PROVIDER,
                        "Returns the same in parts that each fit one request, for a fleet of any size.",
                        new NoParams(),
                        new TitleStatements.Signed("{}", "c2ln")),
                (caller, _) -> new TitleStatements(service.grid).inParts(caller.accountId()));
        bars();
    }

    private void bars() {
        methods.stored(
                command(
                                "set_barred_countries",
                                PROVIDER,
                                "Bars customers of these countries, and those without an approved application, from new use of the account's machines.",
                                new BarCountries(List.of("IR", "KP")),
                                new BarCountries(List.of("IR", "KP")))
                        .errors(WRONG_STATE),
                (caller, request) -> new BarCountries(service.grid.bars.set(caller.accountId(), request.countries())));
        methods.stored(
                list("get_barred_countries", READ, "Lists the countries that the account bars.", new NoParams(), "IR"),
                (caller, _) -> service.grid.bars.of(caller.accountId()));
    }

    private void fleet() {
        methods.stored(
                command(
                                "create_join_token",
                                PROVIDER,
                                "Creates a token with which one cluster joins the account.",
                                new NoParams(),
                                new JoinToken(HEX, END_S))
                        .errors(LIMIT_REACHED),
                (caller, _) -> service.registry.createToken(caller.accountId(), caller.keyId()));
        methods.stored(
                query("get_fleet", READ, "Returns the account's clusters, earnings and bond.", new NoParams(), FLEET),
                (caller, _) -> service.fleets.fleet(caller.accountId()));
        methods.stored(
                list(
                                "get_nodes",
                                READ,
                                "Lists a cluster's nodes with their health.",
                                new ClusterId(3),
                                new NodeView(
                                        "gpu-07",
                                        "H100",
                                        8,
                                        8,
                                        GradeClass.A,
                                        END_S,
                                        NodeState.HEALTHY,
                                        Optional.empty(),
                                        Optional.of(61),
                                        Optional.of(4_900),
                                        Optional.of(97),
                                        98,
                                        2,
                                        List.of()))
                        .errors(NOT_FOUND),
                (caller, request) -> service.fleets.nodes(cluster(caller, request.clusterId())));
        methods.stored(
                query(
                        "get_sales",
                        READ,
                        "Lists the leases that the account has sold, and their resold parts.",
                        PAGING,
                        LEASES),
                (caller, paging) -> service.sales(caller.accountId(), paging));
    }

    private void terms() {
        methods.stored(
                command(
                                "set_price",
                                PROVIDER,
                                "Sets a cluster's price of a model, for new leases.",
                                new PriceCluster(3, LIST_PRICE),
                                LIST_PRICE)
                        .errors(NOT_FOUND, LIMIT_REACHED),
                (caller, request) -> service.pricing.set(cluster(caller, request.clusterId()), request.price()));
        methods.stored(
                command(
                                "set_bond",
                                PROVIDER,
                                "Sets the bond that backs guaranteed leases. A rise needs an allowance, and shows once the exchange holds it.",
                                new SetBond(TOTAL),
                                FLEET)
                        .errors(WRONG_STATE),
                (caller, request) -> {
                    service.fleets.setBond(caller.accountId(), request.amount());
                    return service.fleets.fleet(caller.accountId());
                });
        methods.stored(
                command(
                                "remove",
                                PROVIDER,
                                "Withdraws a node, or a whole cluster, that has no lease.",
                                new Remove(3, Optional.of("gpu-07")),
                                "ok")
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, request) -> {
                    service.registry.remove(cluster(caller, request.clusterId()), request.node());
                    return "ok";
                });
    }

    Cluster cluster(Caller caller, long clusterId) {
        Cluster cluster = service.grid.clusters.owned(caller.accountId(), clusterId);
        if (cluster.left) {
            throw NOT_FOUND.because("cluster " + clusterId + " has left");
        }
        return cluster;
    }

    private void auctions() {
        AuctionView auction = new AuctionView(
                2, "north-1", "H100", 4, 8, END_S, END_S + Amounts.HOUR_S, PRICE, NOW_S, Optional.empty(), 0);
        methods.stored(
                command(
                                "create_auction",
                                PROVIDER,
                                "Issues future capacity in a sealed-bid, uniform-price auction.",
                                new CreateAuction(REQUEST, 3, "H100", 4, END_S, 1, PRICE, NOW_S),
                                auction)
                        .errors(NOT_FOUND, NO_CAPACITY),
                (caller, request) -> service.auctions.create(cluster(caller, request.clusterId()), request));
        methods.stored(
                list("get_auctions", PUBLIC, "Lists open and recent auctions.", new NoParams(), auction),
                (_, _) -> service.auctions.list());
        methods.stored(
                command(
                                "bid",
                                TRADE,
                                "Bids in an auction. The bid is a lease that stays pending until bidding ends.",
                                new PlaceBid(REQUEST, 2, 1, PRICE),
                                LEASE)
                        .errors(NOT_FOUND, WRONG_STATE, OVER_BUDGET, LIMIT_REACHED),
                (caller, request) -> service.view(service.auctions.bid(caller.accountId(), request)));
    }

    private void certificates() {
        methods.stored(
                command(
                                "import_certificates",
                                TRADE,
                                "Credits hourly energy certificates to an account. Only a registry's account may.",
                                new Import(
                                        12, List.of(new Certificate("ISSUER", "4711", "DE", NOW_S, 500_000, "wind"))),
                                ACCEPTED)
                        .errors(NOT_AUTHORISED),
                (caller, request) -> service.certificates.add(caller.accountId(), request));
        methods.stored(
                command(
                        "offer_certificates",
                        TRADE,
                        "Offers the account's certificates of a region.",
                        new OfferCertificates("DE", Optional.of(BigDecimal.TEN)),
                        "ok"),
                (caller, request) -> {
                    service.certificates.offer(caller.accountId(), request);
                    return "ok";
                });
        methods.stored(
                list(
                        "get_certificates",
                        READ,
                        "Lists the account's certificates by region.",
                        new NoParams(),
                        new Holding("DE", 440_000, 440_000, 0)),
                (caller, _) -> service.certificates.holdings(caller.accountId()));
    }

    private void oversight() {
        Grid grid = service.grid;
        methods.stored(
                list(
                        "get_trades",
                        PUBLIC,
                        "Lists a day's billed rentals between unrelated parties, for an index.",
                        new GetTrades(LocalDate.of(2027, 1, 15)),
                        new RentalTrade(
                                "north-1",
                                "3f3f3f3f3f3f",
                                "DE",
                                "H100",
                                Tier.STANDARD,
                                PRICE,
                                BigDecimal.valueOf(96),
                                false)),
                (_, request) -> service.indexFeed.trades(request.date()));
        methods.stored(
                command(
                                "concede",
                                PROVIDER,
                                "Accepts a buyer's dispute of a lease that the account has sold.",
                                new LeaseId(17),
                                LEASE)
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, request) -> resolve(
                        lease(request.leaseId(), lease -> service.disputes.mayConcede(lease, caller.accountId())),
                        true));
        methods.stored(
                command("resolve_dispute", OPERATOR, "Decides a dispute.", new Resolve(17, true), LEASE)
                        .errors(NOT_FOUND, WRONG_STATE),
                (_, request) -> resolve(lease(request.leaseId(), _ -> true), request.upheld()));
        methods.stored(
                query(
                                "get_usage_reports",
                                OPERATOR,
                                "Lists the signed reports that mention a lease.",
                                new GetReports(17, PAGING),
                                new ReportPage(
                                        List.of(new SignedReport(1, "calx-usage-1\n3\n{}", SIGNATURE, HEX)),
                                        Optional.empty()))
                        .errors(NOT_FOUND),
                (_, request) -> service.metering.reports(lease(request.leaseId(), _ -> true), request.paging()));
        methods.stored(
                command(
                        "set_group",
                        OPERATOR,
                        "Declares accounts related, so that rentals between them reach no index.",
                        new SetGroup(12, "g-7"),
                        "ok"),
                (_, request) -> {
                    grid.account(request.accountId()).group = Texts.line(request.group());
                    grid.relations.invalidate();
                    return "ok";
                });
    }

    private Lease lease(long id, Predicate<Lease> visible) {
        return service.grid
                .leases
                .find(id)
                .filter(visible)
                .orElseThrow(() -> NOT_FOUND.because("there is no lease " + id + " for you to decide"));
    }

    private LeaseView resolve(Lease lease, boolean upheld) {
        service.metering.resolve(lease, upheld);
        return service.view(lease);
    }
}
