package org.calx.lab.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.calx.lab.LabException;
import org.calx.lab.chaos.ChaosCustomers.Account;
import org.calx.lab.chaos.TraderApi.Answer;

/**
 * A customer who calls every gateway during one partition, and does not repeat what fails. Its notes say which orders the venue has
 * denied, and those must not be in the log after the link has returned.
 */
final class PartitionProbe {
    private static final int MAX_ATTEMPTS = 60;
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** The manual's time after which a command can no longer arrive. */
    private static final Duration IN_FLIGHT = Duration.ofSeconds(10);

    private final List<String> urls;
    private final Account owner;
    private final Account leaked;
    private final ChaosTrader trader;
    private final List<String> sent = new ArrayList<>();

    /**
     * Call it before the partition.
     *
     * @param owner an account that has no orders
     * @param leaked a second key of that account, which is revoked during the partition
     */
    PartitionProbe(List<String> urls, Account owner, Account leaked) {
        this.urls = urls;
        this.owner = owner;
        this.leaked = leaked;
        trader = new ChaosTrader(api(urls, owner), owner.id(), owner.id());
        for (int attempt = 0; !trader.lookAround(); attempt++) {
            pause(attempt, "no instrument has a price");
        }
    }

    /** Holds the notes, for the comparison with the log. */
    ChaosTrader trader() {
        return trader;
    }

    /** Sends orders just after the cut, when no gateway has noticed it. */
    void onCut() {
        List<CompletableFuture<Answer>> answers = new ArrayList<>();
        for (String url : urls) {
            String id = "cut-" + sent.size();
            sent.add(id);
            Map<String, String> order = trader.order(id);
            answers.add(CompletableFuture.supplyAsync(
                    () -> callAt(url, owner, "private/buy", order), Thread::startVirtualThread));
        }
        answers.forEach(CompletableFuture::join);
    }

    /** Once the other hosts serve: revokes the second key, uses it at every gateway, and asks what became of the first orders. */
    void beforeRepair(Consumer<String> findings) {
        answerOf(urls, "private/remove_api_key", Map.of("id", leaked.keyId()));
        for (int i = 0; i < urls.size(); i++) {
            String id = "revoked-" + i;
            callAt(urls.get(i), leaked, "private/buy", trader.order(id));
            trader.notes().add(new OrderNote(owner.id(), id, OrderNote.Fate.REFUSED, 0, false));
            if (callAt(urls.get(i), leaked, "private/get_positions", Map.of("currency", "any"))
                            .result()
                    != null) {
                findings.accept(urls.get(i) + " showed positions to a revoked key");
            }
        }
        for (long endNs = System.nanoTime() + IN_FLIGHT.toNanos(); System.nanoTime() - endNs < 0; ) {
            LockSupport.parkNanos(RETRY.toNanos());
        }
        for (String id : sent) {
            Answer found = answerOf(urls, "private/calx.resolve_order", Map.of("client_order_id", id));
            if (found.result() == null && !found.isNotFound()) {
                findings.accept(id + " cannot be resolved: error " + found.errorCode());
            }
            trader.notes().add(trader.note(id, found, false));
        }
    }

    /** A cancel at each gateway follows whatever that gateway has kept, so the log is then complete. */
    void afterRepair() {
        urls.forEach(url -> answerOf(List.of(url), "private/cancel_all", Map.of()));
    }

    private Answer answerOf(List<String> gateways, String method, Map<String, String> params) {
        try (TraderApi api = api(gateways, owner)) {
            Answer answer = api.call(method, params);
            for (int attempt = 0; answer.isMissing() || answer.isUnknown(); attempt++) {
                pause(attempt, "no gateway answers " + method);
                answer = api.call(method, params);
            }
            return answer;
        }
    }

    private static Answer callAt(String url, Account account, String method, Map<String, String> params) {
        try (TraderApi api = api(List.of(url), account)) {
            return api.call(method, params);
        }
    }

    private static TraderApi api(List<String> urls, Account account) {
        return new TraderApi(urls, 0, account.keyId(), account.secret());
    }

    private static void pause(int attempt, String obstacle) {
        if (attempt == MAX_ATTEMPTS) {
            throw new LabException(LabException.Kind.FAILED, obstacle);
        }
        LockSupport.parkNanos(RETRY.toNanos());
    }
}
