package org.calx.grid;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.api.client.WallClock;
import org.calx.app.config.ConfigFile;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.OfferFilter;
import org.calx.grid.instance.Templates;
import org.calx.grid.internal.CardJournal;
import org.calx.grid.internal.Commission;
import org.calx.grid.internal.DefaultImages;
import org.calx.grid.internal.MeteredTotals;
import org.calx.grid.internal.Owners;
import org.calx.grid.internal.Providers;
import org.calx.grid.internal.Rentals;
import org.calx.grid.internal.RentedStake;
import org.calx.grid.internal.card.CardSettings;
import org.calx.grid.internal.relay.Relay;
import org.calx.grid.internal.relay.RelaySettings;
import org.calx.grid.job.FileStore;
import org.calx.grid.job.StoredFiles;
import org.calx.grid.job.Tickets;
import org.calx.grid.state.Grid;
import org.calx.grid.state.JobSecrets;
import org.calx.grid.state.Schema;
import org.calx.grid.state.Settings;
import org.calx.model.Privilege;
import org.calx.service.CustomerCountries;
import org.calx.service.Service;
import org.calx.service.ServiceMethods;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.Vat;
import org.calx.service.VenueFact;
import org.calx.service.account.AccountFact;
import org.calx.service.internal.CardPayers;
import org.calx.service.internal.ComputeFacts.Capacities;
import org.calx.service.internal.ComputeFacts.Capacity;
import org.calx.service.internal.CountryRegister;
import org.calx.service.internal.FactClient;
import org.calx.service.internal.MoneyFacts;
import org.calx.service.internal.PartyRegister;
import org.calx.service.internal.SharedFacts;
import org.calx.service.internal.shares.FairShares;
import org.calx.service.internal.tax.AccountNames;
import org.calx.service.internal.tax.Papers;
import org.calx.service.internal.tax.TaxRules;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.service.store.Vault;
import org.calx.support.internal.keys.StoreCipher;
import org.calx.support.internal.limits.Limits;
import org.calx.support.internal.s3.BucketMark;
import org.calx.support.internal.s3.S3Folder;
import org.calx.view.Detail;

/** Registers the compute market as the service {@code grid}. */
public final class GridProvider implements ServiceProvider {
    private static final int DEFAULT_FILES_LIMIT_GIB = 50;
    private static final int MAX_FILES_LIMIT_GIB = 1_000_000;
    private static final String FILES_KEY = "files-folder";

    private final InstantSource clock;

    /** On the system's clock. */
    public GridProvider() {
        this(WallClock::now);
    }

    /** On another clock, such as a virtual one. */
    public GridProvider(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public String name() {
        return "grid";
    }

    @Override
    public String summary() {
        return "rent out providers' GPUs and cores, run jobs on them, and bill metered hours";
    }

    @Override
    public Set<Privilege> privileges() {
        return Set.of(Privilege.EXCHANGE_FOR_PHYSICAL, Privilege.METER_DELIVERY);
    }

    @Override
    public Detail detail() {
        return Detail.ORDERS;
    }

    @Override
    public Set<String> configKeys() {
        return Settings.KEYS;
    }

    @Override
    public Map<String, String> folderKeys() {
        return Map.of(FILES_KEY, FileStore.FOLDER_NAME);
    }

    @Override
    public Map<String, VenueFact> factKeys() {
        return Map.of(RelaySettings.ADDRESS_KEY, VenueFact.RELAY_ADDRESS);
    }

    @Override
    public Set<AccountFact> accountFacts() {
        return Set.of(AccountFact.HOLDINGS, AccountFact.HELD_CASH, AccountFact.PURPOSES, AccountFact.NOTICES);
    }

    @Override
    public List<OwnAccount> accounts(ConfigFile file, String prefix) {
        return CardSettings.accounts(file, prefix);
    }

    @Override
    public Set<String> outsideKeys() {
        return Set.of("cards");
    }

    @Override
    public Set<String> secretFileKeys() {
        return Set.of(Vault.KEY_FILE, CardSettings.KEY_FILE, CardSettings.WEBHOOK_SECRET_FILE);
    }

    @Override
    public List<String> migrations() {
        return Schema.MIGRATIONS;
    }

    @Override
    public void afterLoss(Transaction sql) {
        Papers.startNewSeries(sql);
        Owners.noteLoss(sql);
    }

    @Override
    public Service create(ServiceRuntime runtime, ServiceApi api, ConfigFile config) {
        CustomerCountries countries =
                new CustomerCountries(config.beside(config.text("supervision-config", Settings.SUPERVISION_CONFIG)));
        Tickets tickets = new Tickets(
                clock,
                () -> runtime.venue().keys(),
                runtime.makers().people()::isClosed,
                runtime.makers().people()::isStopped);
        BucketMark.check(filesFolder(config), S3Folder.ofFiles(config));
        FileStore files = files(config, tickets, runtime.shares());
        GridService service = new GridService(
                new Grid(runtime, Settings.of(config), clock, countries),
                files,
                new JobSecrets(() -> Vault.keyFile(config, name()), StoreCipher.read(config)),
                disputeDeadlineS(config),
                tunnels -> new Relay(RelaySettings.of(config), tickets.passes(), tunnels::claim));
        configure(service.grid, config);
        service.cardDesk = CardDesk.of(service.grid, CardSettings.read(config), clock);
        service.unclaimedDesk = new UnclaimedDesk(service.grid, service.cardDesk.cards(), files.unclaimed());
        routeData(service, api, files);
        ServiceMethods<Grid> methods = new ServiceMethods<>(runtime, api, service::transact);
        methods.beforeEach((grid, caller) -> grid.actor.set(caller));
        methods.beforeEachCommand((grid, _) -> grid.actor.beginCommand());
        GridOrphans.declare(service, api);
        new SharingMethods(service, methods).declare();
        new AgentMethods(service, methods).declare();
        new BuyerMethods(service, methods).declare();
        new PaperMethods(service, methods, new AccountNames(runtime::venue, config)).declare(api);
        new UsageProofMethods(service, methods, config.yes(UsageProofMethods.KEY, false)).declare();
        new TaskMethods(service, methods).declare();
        new StorageMethods(new StoredFiles(service.grid, files), methods).declare();
        new EndpointMethods(service, methods).declare();
        new ServingMethods(service.services, methods).declare();
        new BatchMethods(service, methods).declare();
        new InstanceMethods(service, methods).declare();
        new RenewalMethods(service, methods).declare();
        new DeliveryMethods(service, methods).declare();
        new TransferMethods(service, methods).declare();
        new SellerMethods(service, methods).declare();
        new ProviderMethods(service.grid, service.grid.providers, service.matcher, methods).declare();
        new AvailabilityMethods(service, methods).declare();
        new AttestationMethods(service, methods, GpuVerifier.trusting(config.optionalPath(GpuVerifier.ROOTS_KEY)))
                .declare();
        new BookMethods(service, methods).declare(api);
        new ConversionMethods(service, methods).declare();
        new HedgeRequestMethods(service.grid, service.hedgeRequests, methods).declare();
        new ContractMethods(service.tenders, methods).declare();
        new BudgetMethods(service.grid, service.bills, methods).declare(api);
        new ChartMethods(service, methods).declare();
        new CreditMethods(service, methods).declare();
        new CardMethods(service.cardDesk.cards(), methods).declare();
        new GridRecovery(service).declare(api);
        new LeaseSync(service, methods).declare(api);
        new TitleSync(service.grid).declare(api);
        SealedSecrets.declare(api, service.grid, service.tasks.secrets());
        shareFacts(service, api, config);
        allowWhileRestricted(api);
        return service;
    }

    private static void routeData(GridService service, ServiceApi api, FileStore files) {
        api.data((verb, path, ticket, body) -> path.startsWith("hooks/")
                ? service.cardDesk.onWebhook(path, ticket, body)
                : (path.startsWith("tunnel/") ? service.tunnels : files).handle(verb, path, ticket, body));
    }

    private static void configure(Grid grid, ConfigFile config) {
        if (config.yes("real-time", false)) {
            grid.useRealTime();
        }
        grid.hasRunningOffers = config.yes("running-offers", false);
        grid.hasIndexFloors = config.yes("index-floors", true);
        grid.hasFirmLeases = config.yes("firm-leases", false);
        if (config.yes(Providers.ADMIT_KEY, false)) {
            grid.providers.requireAdmission();
        }
        grid.defaultImages = DefaultImages.read(config);
        grid.vat = Vat.read(config);
        grid.taxRules = TaxRules.read(config, grid.settings.issuer());
        grid.commission = Commission.read(config);
        InstanceMethods.configure(grid, config);
    }

    private static void allowWhileRestricted(ServiceApi api) {
        api.rejectRestrictedWith(GridErrors.WRONG_STATE)
                .allowWhileRestricted(
                        "release",
                        "dispute",
                        "dispute_fee",
                        "accept_usage",
                        "contest",
                        "set_autostop",
                        "stop_instance",
                        "set_instance_autostop",
                        "delete_instance",
                        "delete_disk_copy",
                        "delete_saved_folder",
                        "delete_volume",
                        "cancel_job",
                        "set_sharing",
                        "rotate_endpoint_token",
                        "set_endpoint_access",
                        "delete_service",
                        "cancel_array",
                        "cancel_order",
                        "cancel_basis",
                        "cancel_hedge_request",
                        "cancel_tender",
                        "pay_contract",
                        "terminate_contract",
                        "delete_outputs",
                        "delete_uploads",
                        "set_budget",
                        "set_barred_countries",
                        "set_cluster_offer",
                        "remove",
                        "remove_card",
                        "concede");
    }

    private static void shareFacts(GridService service, ServiceApi api, ConfigFile config) {
        Grid grid = service.grid;
        grid.relations.follow(PartyRegister.of(config));
        FactClient.of(config, SharedFacts.CUSTOMER_COUNTRIES)
                .filter(_ -> !config.has("supervision-config"))
                .map(CountryRegister::new)
                .ifPresent(grid.bars::follow);
        FactClient.of(config, SharedFacts.SAME_FOUNDER).ifPresent(grid.cardCredit.linkedDebts::follow);
        CardPayers.fact()
                .serve(
                        api,
                        _ -> new SharedFacts.Accounts(
                                grid.runtime.shares().levels().cardPayers()));
        MoneyFacts.CARD_TOTALS.serveFromStore(
                api, grid.runtime, (sql, from) -> new CardJournal(sql, grid.settings.currency()).totals(from.day()));
        MoneyFacts.CARD_DAYS.serveFromStore(
                api, grid.runtime, (sql, query) -> new CardJournal(sql, grid.settings.currency()).days(query));
        SharedFacts.DECLARED_GROUPS.serve(api, _ -> grid.relations.declared());
        SharedFacts.GRADED_NODES.serve(api, query -> grid.transact(() -> new GradeFacts(grid).answer(query)));
        SharedFacts.RENTALS.serve(api, query -> grid.transact(() -> new Rentals(grid).page(query)));
        SharedFacts.RENTED_STAKE.serve(api, _ -> grid.transact(() -> new RentedStake(grid).total()));
        SharedFacts.METERED_USE.serve(api, query -> grid.transact(() -> new MeteredTotals(grid).of(query.accountId())));
        SharedFacts.CAPACITY.serve(
                api,
                _ -> service.transact(
                        _ -> new Capacities(service.offers.list(new OfferFilter(Optional.empty())).stream()
                                .map(offer -> new Capacity(
                                        offer.model(), offer.region(), offer.capacity(), offer.available()))
                                .toList())));
    }

    @Override
    public void check(ConfigFile config) {
        TaxRules.read(config, "");
        Commission.read(config);
        CardSettings.read(config);
        DefaultImages.read(config);
        RelaySettings.of(config);
        InstanceMethods.storagePriceMicros(config, Settings.of(config));
        Templates.of(config);
        config.yes("index-floors", true);
        config.yes("firm-leases", false);
        config.yes(UsageProofMethods.KEY, false);
        config.yes(Providers.ADMIT_KEY, false);
        GpuVerifier.trusting(config.optionalPath(GpuVerifier.ROOTS_KEY));
        config.yes("real-time", false);
        files(config, new Tickets(clock), new FairShares());
        disputeDeadlineS(config);
    }

    private static long disputeDeadlineS(ConfigFile config) {
        return config.duration("dispute-deadline", Duration.ofMinutes(1), Duration.ofDays(90), Duration.ofDays(7))
                .toSeconds();
    }

    /** By default beside the SQLite store, whose folder the service can write to. */
    private static Path filesFolder(ConfigFile config) {
        String store = config.text("store", "grid.db");
        return config.optionalPath(FILES_KEY).orElseGet(() -> config.beside(Store.isUrl(store) ? "grid.db" : store)
                .resolveSibling(FileStore.FOLDER_NAME));
    }

    private static FileStore files(ConfigFile config, Tickets tickets, FairShares shares) {
        long limitGib = config.has(Limits.SECTION) && !config.has("files-limit-gib")
                ? MAX_FILES_LIMIT_GIB
                : config.whole("files-limit-gib", 1, MAX_FILES_LIMIT_GIB, DEFAULT_FILES_LIMIT_GIB);
        return new FileStore(filesFolder(config), limitGib << 30, tickets, shares, S3Folder.ofFiles(config));
    }
}
