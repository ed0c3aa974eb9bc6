package org.calx.operations.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.calx.app.config.ConfigFile;
import org.calx.service.account.AccountFact;
import org.calx.service.account.HeldCashMove;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.facts.AccountFacts;
import org.calx.service.facts.AccountFacts.Movement;
import org.calx.service.facts.AccountFacts.Movements;
import org.calx.service.facts.FactClient;
import org.calx.service.facts.MoneyFacts;
import org.calx.service.facts.PaymentLinks.Link;
import org.calx.view.internal.HeldCash;
import org.calx.view.internal.HeldMoney;
import org.calx.view.internal.HeldMoney.Purpose;
import org.calx.view.internal.HeldMoney.ServiceMove;

/** Asks services what their payments on a statement are for. A service that is down delays a statement by seconds, and never stops it. */
public final class PaymentNames {
    private static final int MAX_MOVES_PER_CALL = 200;

    private final List<FactClient<Movements, List<Link>>> services;
    private final Optional<CardStatements> cards;

    /** The log names a service by its sender, which is known once the service has recognised a payment. */
    private final Map<Integer, FactClient<Movements, List<Link>>> bySender = new ConcurrentHashMap<>();

    /** Asks these services. */
    public PaymentNames(List<FactClient<Movements, List<Link>>> services) {
        this(services, Optional.empty());
    }

    private PaymentNames(List<FactClient<Movements, List<Link>>> services, Optional<CardStatements> cards) {
        this.cards = cards;
        this.services = List.copyOf(services);
    }

    /**
     * Asks the services that the day runner's file names.
     *
     * @throws org.calx.app.UserError naming the key that is wrong
     */
    public static PaymentNames of(ConfigFile file) {
        return new PaymentNames(
                AccountFacts.ownersOf(AccountFact.PURPOSES).stream()
                        .flatMap(owner -> FactClient.of(file, new AccountFacts(owner).linksForStatements()).stream())
                        .toList(),
                FactClient.of(file, MoneyFacts.CARD_DAYS).map(CardStatements::new));
    }

    /** See {@link CardStatements#of}; empty without a compute market. */
    public Map<Integer, List<HeldCash>> cardCredit(int day) {
        return cards.map(each -> each.of(day)).orElse(Map.of());
    }

    /** The same money with the purposes that services know. It blocks. */
    public HeldMoney addTo(HeldMoney money) {
        Map<Long, Purpose> purposes = new HashMap<>();
        money.moves().stream()
                .collect(Collectors.groupingBy(ServiceMove::senderId))
                .forEach((senderId, moves) -> moves.stream()
                        .gather(Gatherers.windowFixed(MAX_MOVES_PER_CALL))
                        .forEach(some -> ask(senderId, some, purposes)));
        return new HeldMoney(money.parts(), money.moves(), purposes, money.initialMarginMicros());
    }

    private void ask(int senderId, List<ServiceMove> moves, Map<Long, Purpose> purposes) {
        Movements question =
                new Movements(moves.stream().map(PaymentNames::movement).toList());
        for (var service : bySender.containsKey(senderId) ? List.of(bySender.get(senderId)) : services) {
            List<Link> links = service.await(question).orElse(List.of());
            if (links.stream().anyMatch(link -> link.paymentId().isPresent())) {
                bySender.put(senderId, service);
                for (int index = 0; index < links.size(); index++) {
                    PaymentPurpose known = links.get(index).purpose();
                    List<HeldMoney.Leg> legs = links.get(index).legs().stream()
                            .map(leg -> new HeldMoney.Leg(
                                    leg.entryId(), leg.type(), leg.purpose(), leg.pocket(), leg.micros()))
                            .toList();
                    long journalId = moves.get(index).line().journalId();
                    known.purpose()
                            .ifPresent(word -> purposes.put(
                                    journalId,
                                    new Purpose(
                                            word,
                                            known.subject().orElse(""),
                                            known.subjectId().orElse(0L),
                                            legs)));
                }
                return;
            }
        }
    }

    private static Movement movement(ServiceMove move) {
        HeldCashMove.Kind kind =
                switch (move.line().kind()) {
                    case HOLD -> HeldCashMove.Kind.HOLD;
                    case RELEASE -> HeldCashMove.Kind.RELEASE;
                    default -> HeldCashMove.Kind.PAID;
                };
        return new Movement(
                move.eventSequence(),
                move.payerId(),
                new HeldCashMove(
                        kind,
                        move.line().reference(),
                        Math.abs(move.line().amountMicros()),
                        TimeUnit.NANOSECONDS.toMillis(move.line().timestampNs())));
    }
}
