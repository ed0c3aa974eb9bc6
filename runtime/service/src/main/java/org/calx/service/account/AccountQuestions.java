package org.calx.service.account;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.config.ConfigFile;
import org.calx.service.Peer;
import org.calx.service.Problem;
import org.calx.service.Service;
import org.calx.service.ServiceRuntime;
import org.calx.service.facts.AccountFacts;
import org.calx.service.facts.AccountFacts.Addressee;
import org.calx.service.facts.AccountFacts.Confirmed;
import org.calx.service.facts.AccountFacts.Movement;
import org.calx.service.facts.AccountFacts.Moves;
import org.calx.service.facts.AccountFacts.OfAccount;
import org.calx.service.facts.FactClient;
import org.calx.service.facts.MoneyFacts;
import org.calx.service.facts.PaymentLegs;
import org.calx.service.facts.PaymentLinks;
import org.calx.service.facts.PaymentLinks.Link;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;

/** Both ends of the questions that {@code home} and {@code records} put to other services. Gateways do not offer them. */
public final class AccountQuestions {
    /** Less than a gateway waits for the whole answer. */
    private static final long TIMEOUT_MS = 2_000;

    private static final Set<AccountFact> ANY = Set.of(AccountFact.values());

    private final AccountFacts facts;
    private final Peer peer;
    private final Set<AccountFact> declared;
    private final FactClient<Confirmed, List<Notices.Waiting>> notices;

    /** Asks the service of this name. Each answer fails if it takes more than two seconds. */
    public AccountQuestions(String service, Peer peer) {
        this(service, peer, ANY);
    }

    /** The same for a service that declares these facts. */
    public AccountQuestions(String service, Peer peer, Set<AccountFact> declared) {
        facts = new AccountFacts(service);
        this.peer = peer;
        this.declared = Set.copyOf(declared);
        notices = new FactClient<>(facts.notices(), peer);
    }

    /** Whether the service declares this fact. */
    public boolean offers(AccountFact fact) {
        return declared.contains(fact);
    }

    /** Present once calls for notices have failed for 30 seconds. */
    public Optional<Problem> problem() {
        return notices.problem("its notifications wait");
    }

    /** Those of these services that have a section in the file, by name. */
    public static Map<String, AccountQuestions> of(ConfigFile file, Collection<String> services, int senderId) {
        Map<String, AccountQuestions> found = new TreeMap<>();
        services.stream()
                .filter(file::has)
                .forEach(name -> found.put(
                        name,
                        new AccountQuestions(
                                name,
                                Peer.of(file, name, senderId),
                                AccountFacts.declared().getOrDefault(name, ANY))));
        return found;
    }

    /** See {@link Service#holdings}. */
    public CompletableFuture<Holdings> holdings(int accountId) {
        return ask(new FactClient<>(facts.holdings(), peer), new OfAccount(accountId));
    }

    /** See {@link AccountFacts#deferredGains}. */
    public CompletableFuture<List<AccountFacts.DeferredGain>> deferredGains(int accountId) {
        return ask(new FactClient<>(facts.deferredGains(), peer), new OfAccount(accountId));
    }

    /** See {@link AccountFacts#moneyParts}. */
    public CompletableFuture<List<MoneyFacts.Part>> moneyParts(int accountId) {
        return ask(new FactClient<>(facts.moneyParts(), peer), new OfAccount(accountId));
    }

    /** One for each movement; see {@link Service#purpose}. */
    public CompletableFuture<List<PaymentPurpose>> purposes(int accountId, List<HeldCashMove> moves) {
        return purposes(accountId, moves, List.of());
    }

    /** The same with the number of each movement's event, which identifies its payment. */
    public CompletableFuture<List<PaymentPurpose>> purposes(
            int accountId, List<HeldCashMove> moves, List<Long> eventSequences) {
        return ask(new FactClient<>(facts.purposes(), peer), new Moves(accountId, moves, Optional.of(eventSequences)));
    }

    /** See {@link Service#contacts}. */
    public CompletableFuture<List<Contact>> contacts(int accountId) {
        return addressees(accountId).thenApply(people -> people.stream()
                .map(person -> new Contact(person.personId(), person.email()))
                .toList());
    }

    /** The same with their languages. */
    public CompletableFuture<List<Addressee>> addressees(int accountId) {
        return ask(new FactClient<>(facts.contacts(), peer), new OfAccount(accountId));
    }

    /** The names of an account's users and recent leavers. */
    public CompletableFuture<List<AccountFacts.UserName>> userNames(int accountId) {
        return ask(new FactClient<>(facts.userNames(), peer), new OfAccount(accountId));
    }

    /** Confirms the notices of the last answer, and gets the next. */
    public CompletableFuture<List<Notices.Waiting>> notices(List<String> confirmed) {
        return Waits.orTimeout(
                notices.poll(new Confirmed(confirmed), Environment.nanoTime()).copy(),
                TIMEOUT_MS,
                TimeUnit.MILLISECONDS);
    }

    private static <P extends Record, R> CompletableFuture<R> ask(FactClient<P, R> client, P params) {
        return Waits.orTimeout(client.call(params, Environment.nanoTime()).copy(), TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** Declares the answers of a service with a store. */
    public static void declare(ServiceApi api, ServiceRuntime runtime, Service service) {
        AccountFacts facts = new AccountFacts(api.name());
        facts.holdings().serve(api, of -> service.holdings(of.accountId()));
        facts.deferredGains()
                .serve(
                        api,
                        of -> service instanceof AccountFacts.DefersGains owner
                                ? owner.deferredGains(of.accountId())
                                : List.of());
        facts.purposes()
                .serve(
                        api,
                        of -> runtime.transact(
                                sql -> IntStream.range(0, of.moves().size())
                                        .mapToObj(index -> purpose(service, sql, of, index))
                                        .toList()));
        facts.moneyParts()
                .serve(
                        api,
                        of -> service instanceof MoneyFacts.HasMoney owner
                                ? owner.moneyParts(of.accountId())
                                : MoneyFacts.loansAndUnits(service.holdings(of.accountId())));
        facts.links().serve(api, of -> runtime.transact(sql -> links(service, sql, of.movements())));
        facts.contacts().serve(api, of -> service.contacts(of.accountId()).stream()
                .map(person -> new Addressee(person.personId(), person.email(), service.language(person)))
                .toList());
        facts.userNames()
                .serve(
                        api,
                        of -> service instanceof AccountFacts.NamesUsers owner
                                ? owner.userNames(of.accountId())
                                : List.of());
        facts.notices().serve(api, confirmed -> runtime.transact(sql -> Notices.take(sql, confirmed.names())));
    }

    private static List<Link> links(Service service, Transaction sql, List<Movement> movements) {
        long cursor = sql.number("SELECT last_event FROM calx_cursor");
        return movements.stream()
                .takeWhile(movement -> movement.event() <= cursor)
                .map(movement -> link(service, sql, movement))
                .toList();
    }

    private static Link link(Service service, Transaction sql, Movement movement) {
        Optional<Long> paymentId = PaymentLinks.paymentOf(sql, movement.event());
        return new Link(
                paymentId.filter(id -> id > 0),
                paymentId
                        .flatMap(id -> PaymentLinks.purposeOf(sql, id))
                        .orElseGet(() -> service.purpose(sql, movement.accountId(), movement.move())),
                paymentId
                        .map(id -> new PaymentLegs(sql).of(id, movement.move()))
                        .orElse(List.of()));
    }

    private static PaymentPurpose purpose(Service service, Transaction sql, Moves of, int index) {
        HeldCashMove move = of.moves().get(index);
        return of.events()
                .filter(numbers -> index < numbers.size())
                .map(numbers -> link(service, sql, new Movement(numbers.get(index), of.accountId(), move))
                        .purpose())
                .orElseGet(() -> service.purpose(sql, of.accountId(), move));
    }
}
