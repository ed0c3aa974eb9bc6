package org.calx.app.operate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.api.client.CommandOutcome;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.operations.manual.OperatorClient;
import org.calx.service.account.DefaultPreview;
import org.calx.service.method.ApiJson;
import org.calx.view.AccountView;
import tools.jackson.databind.JsonNode;

/** An account's default towards all its creditors, as an operator starts and finishes it. */
record Declaration(VenueOptions venue, OperatorClient operator, int accountId) {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int MAX_POLLS = 40;

    private boolean isDeclared() {
        return operator.venue().obligations().hasDeclaredDefault(accountId);
    }

    private boolean isInDebt() {
        AccountView account = OperatorOptions.account(operator, accountId);
        return Stream.of(Currency.values()).anyMatch(currency -> account.coverMicros(currency) < 0);
    }

    private Stream<JsonNode> askFinance(String method) {
        return venue.service("finance", operator).stream()
                .flatMap(finance ->
                        finance.call(method, Map.of("account_id", accountId)).valueStream());
    }

    private boolean hasFailedCreditor() {
        return askFinance("get_account_defaults")
                .anyMatch(each -> "occurred".equals(each.path("stage").asString()));
    }

    /** Declares it, and waits until the compute market has let its deals stand or closed them out. A mistyped number must not end a sound account's deals. */
    CompletableFuture<CommandOutcome> declare(boolean isInsolvent) {
        if (!isInsolvent && !isDeclared() && !isInDebt() && !hasFailedCreditor()) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "account " + accountId
                            + " has failed no creditor here; add --insolvent to declare its default anyway");
        }
        CompletableFuture<CommandOutcome> command = operator.client().declareDefault(accountId, false);
        operator.outcome(command);
        venue.service("grid", operator).filter(_ -> isDeclared()).ifPresent(grid -> {
            for (int poll = 0;
                    poll < MAX_POLLS
                            && isDeclared()
                            && !grid.call("calx_closed_out", Map.of("account_id", accountId))
                                    .asBoolean();
                    poll++) {
                operator.await(() -> false, POLL);
            }
            // Its answer follows the close-out's payments in the stream.
            operator.outcome(operator.client().heartbeat());
        });
        return command;
    }

    /** Runs the waterfall. An account without positions that has anything in a service is declared first, which may leave nothing to share. */
    CompletableFuture<CommandOutcome> close(Currency currency, int assessmentPercent, boolean despiteAssets) {
        if (needsDeclaration()) {
            CompletableFuture<CommandOutcome> declared = declare(false);
            if (!isDeclared() || OperatorOptions.account(operator, accountId).equityMicros(currency) >= 0) {
                return declared;
            }
        }
        if (!despiteAssets) {
            Closing.requireNoAssets(venue, operator, accountId);
        }
        return operator.client().closeDefault(accountId, currency, assessmentPercent);
    }

    private boolean needsDeclaration() {
        if (isDeclared()
                || operator.venue().venue().protocolVersion() < ProtocolVersion.KEPT_PROMISES.number()
                || operator.venue()
                        .accounts()
                        .find(accountId)
                        .filter(account -> account.positions().stream().allMatch(position -> position.lots() == 0))
                        .isEmpty()) {
            return false;
        }
        return isInDebt()
                && (operator.venue().obligations().holds(accountId).stream().anyMatch(hold -> hold.heldMicros() > 0)
                        || askFinance("get_interests")
                                .anyMatch(interest -> !interest.asString().startsWith("fund ")));
    }

    /** Has the creditors paid with what there is. Without a finance service it ends the default at once. */
    CompletableFuture<CommandOutcome> finish() {
        if (!isDeclared()) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "account " + accountId + " has no declared default; see calx clearing default show");
        }
        return venue.service("finance", operator).isPresent()
                ? operator.client().declareDefault(accountId, true)
                : operator.client().settleDefault(accountId, Currency.USD, 0, true);
    }

    /** What a declaration would end and sell at today's prices; empty once it is declared. */
    Optional<List<String>> preview() {
        OperatorOptions.account(operator, accountId);
        if (isDeclared()) {
            return Optional.empty();
        }
        DefaultPreview grid = preview("grid", preview("finance", 0).costMicros());
        DefaultPreview finance = preview("finance", grid.closesOut() ? grid.costMicros() : 0);
        boolean endsContracts = grid.closesOut() || finance.closesOut();
        return Optional.of(Stream.concat(endsContracts ? grid.steps().stream() : Stream.of(), finance.steps().stream())
                .toList());
    }

    private DefaultPreview preview(String service, long costMicros) {
        return venue.service(service, operator)
                .map(found ->
                        found.call(DefaultPreview.METHOD, Map.of("account_id", accountId, "cost_micros", costMicros)))
                .map(answer -> ApiJson.MAPPER.treeToValue(answer, DefaultPreview.class))
                .orElseGet(() -> new DefaultPreview(false, 0, List.of()));
    }

    /** Its defaults, newest first. */
    List<JsonNode> defaults() {
        return askFinance("get_account_defaults").toList();
    }
}
