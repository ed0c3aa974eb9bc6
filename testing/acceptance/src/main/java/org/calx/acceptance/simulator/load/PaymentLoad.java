package org.calx.acceptance.simulator.load;

import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.api.client.CommandOutcome;
import org.calx.model.ClearingOrder.StepInterest;
import org.calx.model.Currency;

/** Accounts that ask for money, and an operator who books what the bank says. */
final class PaymentLoad {
    private static final long USD = Currency.MICROS;
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final int CURIOUS = 9;

    private final Chance chance;
    private long nextWithdrawal = 1;
    private int entries;

    PaymentLoad(Chance chance) {
        this.chance = chance;
    }

    /** Asks for a withdrawal, or takes one back. */
    Request ask(int accountId) {
        return chance.perMille(100)
                ? new Request.CancelWithdrawal(accountId, chance.between(1, CURIOUS))
                : new Request.RequestWithdrawal(
                        accountId, Currency.USD, chance.between(0, 600) * USD, "DE02120300000000202051");
    }

    /** An entry of the bank's for a deposit, now and then one that it has shown before. */
    Request deposit(int accountId, NanoClock clock) {
        entries += chance.perMille(150) ? 0 : 1;
        return new Request.BookDeposit(
                accountId, Currency.USD, chance.between(1, 900) * USD, day(clock), "in-" + entries);
    }

    /** Bills come in, are given back, or have a price that soon is too old. */
    Request cover(int accountId) {
        return switch (chance.below(8)) {
            case 0 -> new Request.SetCollateralKind(chance.between(0, 600), chance.between(20, 900) * 1_000_000L);
            case 1, 2, 3 -> new Request.SetCollateralPrice(chance.between(900_000, 1_000_000));
            case 4, 5, 6 -> new Request.DepositCollateral(accountId, chance.between(1, 3_000) * USD);
            default -> new Request.WithdrawCollateral(accountId, chance.between(1, 2_000) * USD);
        };
    }

    /** One for the withdrawal that has waited longest, whosoever it is; or it is given back. */
    List<Request> settle(NanoClock clock) {
        boolean paid = chance.perMille(700);
        return IntStream.rangeClosed(1, Calendar.ACCOUNTS)
                .<Request>mapToObj(accountId -> new Request.SettleWithdrawal(
                        accountId, nextWithdrawal, paid, paid ? day(clock) : 0, paid ? "out-" + nextWithdrawal : ""))
                .toList();
    }

    /** Interest for the nights up to the next day, now and then at another rate from then on. */
    List<Request> endOfDay(int today) {
        Request pays = today % 2 == 0
                ? new Request.OfHouse(new StepInterest(Currency.USD, today, today + 1))
                : new Request.PayInterest(Currency.USD, today, today + 1);
        return chance.perMille(500)
                ? List.of(pays, new Request.SetInterestRate(Currency.USD, chance.between(-50_000, 200_000)))
                : List.of(pays);
    }

    private static int day(NanoClock clock) {
        return (int) (clock.nanoTime() / DAY_NS);
    }

    void onAnswer(Request request, CommandOutcome outcome) {
        boolean isSettled = request instanceof Request.SettleWithdrawal settled
                && settled.withdrawalId() == nextWithdrawal
                && (outcome.accepted() || settled.accountId() == Calendar.ACCOUNTS && chance.perMille(200));
        nextWithdrawal += isSettled ? 1 : 0;
    }
}
