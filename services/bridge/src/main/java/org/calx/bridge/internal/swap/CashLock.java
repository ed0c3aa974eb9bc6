package org.calx.bridge.internal.swap;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.bridge.api.ChainShapes.Destination;
import org.calx.bridge.api.ChainShapes.TransferView;
import org.calx.bridge.api.Shapes;
import org.calx.bridge.chain.Abi;
import org.calx.grid.client.RpcException;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Cash that the venue's bridge holds.
 *
 * @param account the party's account, whose API key must be the one in use
 */
record CashLock(Trader trader, Offer.Leg leg, String hashlock, String account) implements Lock {
    private static final int PAGE_SIZE = 500;
    private static final long RETRY_REJECTED_S = 300;

    /** Returns the locks with the agreed terms, newest first. */
    private List<TransferView> matches() {
        List<TransferView> found = new ArrayList<>();
        Optional<Long> below = Optional.empty();
        while (true) {
            List<TransferView> page = trader.venue()
                    .list(
                            "private/bridge.get_transfers",
                            new Shapes.TransferFilter(below, PAGE_SIZE),
                            TransferView.class);
            page.stream().filter(this::hasTerms).forEach(found::add);
            if (page.size() < PAGE_SIZE || page.getLast().createdS() < leg.deadlineS() - Offer.MAX_LOCK_S) {
                return found;
            }
            below = Optional.of(page.getLast().transferId());
        }
    }

    private boolean hasTerms(TransferView transfer) {
        return transfer.hashlock().equals(Optional.of(hashlock))
                && transfer.toAccount().equals(Optional.of(Integer.valueOf(leg.recipient())))
                && transfer.expiresS().equals(Optional.of(leg.deadlineS()))
                && transfer.amount().orElseThrow().compareTo(leg.asset().number()) == 0;
    }

    /** Returns the oldest lock that was funded, which later copies cannot displace. */
    private Optional<TransferView> funded() {
        return matches().reversed().stream()
                .filter(each -> each.state() != Shapes.State.REJECTED && each.state() != Shapes.State.HOLDING)
                .findFirst();
    }

    @Override
    public Reading read(boolean isFinal) {
        Checks.require(account.equals(trader.account()), "this swap needs an API key of account " + account);
        Instant now = Instant.ofEpochMilli(trader.venue().call("public/get_time", Map.of(), Long.class));
        State state =
                switch (funded().map(TransferView::state).orElse(Shapes.State.HOLDING)) {
                    case LOCKED -> State.LOCKED;
                    case PAYING -> isFinal ? State.LOCKED : State.CLAIMED;
                    case DONE -> State.CLAIMED;
                    case RETURNING -> isFinal ? State.LOCKED : State.REFUNDED;
                    case RETURNED -> State.REFUNDED;
                    default -> State.ABSENT;
                };
        return new Reading(state, now.getEpochSecond());
    }

    @Override
    public String describe() {
        return leg.asset().number().toPlainString() + " in cash at the venue";
    }

    /** No transfer has the number 0, so a key that may claim gets {@code not_found}. */
    @Override
    public void requireAccess() {
        try {
            if (account.equals(leg.recipient())) {
                call("claim", new Shapes.Claim(0, hashlock));
            }
        } catch (RpcException e) {
            Checks.require("not_found".equals(e.error()), "your API key cannot claim cash: " + e.getMessage());
        }
    }

    @Override
    public void requireLockable() {
        boolean isUsable = trader.venue().list("private/bridge.get_destinations", Map.of(), Destination.class).stream()
                .anyMatch(each -> each.destination().equals(leg.recipient()) && each.usableS() <= trader.nowS());
        Checks.require(
                isUsable,
                "account " + leg.recipient()
                        + " is not a usable destination; call private/bridge.add_destination, and wait until it is");
    }

    /** The request's id counts the rejected attempts, so that two processes make one lock. */
    @Override
    public void lock() {
        List<TransferView> rejected = matches().stream()
                .filter(each -> each.state() == Shapes.State.REJECTED)
                .toList();
        if (!rejected.isEmpty()) {
            TransferView last = rejected.getFirst();
            Checks.require(
                    trader.nowS() >= last.createdS() + RETRY_REJECTED_S,
                    "the venue has rejected your lock, which will be tried again: "
                            + last.note().orElse(""));
        }
        String requestId = Numeric.cleanHexPrefix(Abi.hash(hashlock, rejected.size()));
        call(
                "lock",
                new Shapes.Lock(
                        requestId,
                        Integer.parseInt(leg.recipient()),
                        leg.asset().number(),
                        hashlock,
                        leg.deadlineS()));
    }

    @Override
    public void claim(String secret) {
        funded().ifPresent(lock -> call("claim", new Shapes.Claim(lock.transferId(), secret)));
    }

    @Override
    public void refund() {
        // The venue refunds an expired lock by itself.
    }

    @Override
    public String secret() {
        return funded().flatMap(TransferView::secret)
                .orElseThrow(() -> new UserError(ExitCode.FAILED, "the venue shows no claim"));
    }

    private void call(String method, Object params) {
        trader.venue().call("private/bridge." + method, params, JsonNode.class);
    }
}
