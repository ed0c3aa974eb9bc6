package org.calx.finance;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.calx.finance.delivery.LeaseContract;
import org.calx.finance.delivery.LeaseContracts;
import org.calx.finance.delivery.Swap;
import org.calx.finance.delivery.Swaps;
import org.calx.finance.state.Books;
import org.calx.model.Side;
import org.calx.service.Peer;
import org.calx.service.Problem;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** Asks the compute market what the financed leases have earned, and how many hours the swaps' holders were billed. */
final class LeaseLink {
    private static final long INTERVAL_S = 10;

    /** A restart of the compute market is no problem yet. */
    private static final long MAX_SILENCE_S = 120;

    private final FinanceService service;
    private final Peer grid;
    private CompletableFuture<JsonNode> call;
    private long nextCallS;
    private long failingSinceS;
    private String failure = "";

    private record Meter(long id, int account, boolean buys, String model, long fromS, long toS) {}

    private record Question(List<Long> leases, List<Meter> meters) {}

    private record Reading(long id, long gpuS) {}

    /** @param readings of the meters whose hours are all billed */
    private record Answer(List<LeaseContract.Facts> leases, List<Reading> readings) {}

    LeaseLink(FinanceService service, Peer grid) {
        this.service = service;
        this.grid = grid;
    }

    /** @return work done */
    int doWork() {
        if (call == null && service.realS() >= nextCallS) {
            nextCallS = service.realS() + INTERVAL_S;
            Question question = service.transact(LeaseLink::question);
            if (!question.leases.isEmpty() || !question.meters.isEmpty()) {
                call = grid.call("private/grid.sync_leases", ApiJson.MAPPER.valueToTree(question));
            }
        }
        if (call == null || !call.isDone()) {
            return 0;
        }
        CompletableFuture<JsonNode> done = call;
        call = null;
        if (done.isCompletedExceptionally()) {
            failingSinceS = failingSinceS == 0 ? service.realS() : failingSinceS;
            failure = done.exceptionNow().getMessage();
            return 1;
        }
        failingSinceS = 0;
        Answer answer = ApiJson.MAPPER.treeToValue(done.join(), Answer.class);
        return service.transact(books -> {
            answer.leases.forEach(new LeaseContracts(books)::update);
            answer.readings.forEach(reading -> books.get(Swap.class, reading.id).meteredGpuS = reading.gpuS);
            return 1;
        });
    }

    private static Question question(Books books) {
        return new Question(
                books.open(LeaseContract.class).stream()
                        .map(contract -> contract.id)
                        .toList(),
                new Swaps(books)
                        .unmetered().stream()
                                .map(swap -> new Meter(
                                        swap.id,
                                        swap.accountId,
                                        swap.terms.side() == Side.BUY,
                                        swap.terms.model(),
                                        swap.startS(),
                                        swap.endS()))
                                .toList());
    }

    Optional<Problem> problem() {
        return failingSinceS == 0 || service.realS() - failingSinceS < MAX_SILENCE_S
                ? Optional.empty()
                : Optional.of(new Problem(
                        Problem.Kind.HALTED,
                        "sold and pledged rent is not collected, and swaps are not settled: " + failure));
    }
}
