package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: Clearing. */
public final class ClearingApi {
    private ClearingApi() {}

    /** Lists the account and, for a clearing member, the accounts that it clears. */
    public static Request<List<Subaccount>> getSubaccounts() {
        return Request.of("private/get_subaccounts", new TypeReference<List<Subaccount>>() {});
    }

    /** Transfers cash between accounts of one clearing member. Optional: source, purpose, request_id. */
    public static Request<TransferReceipt> submitTransferBetweenSubaccounts(
            String currency, BigDecimal amount, long destination) {
        return Request.of("private/submit_transfer_between_subaccounts", TransferReceipt.class)
                .with("currency", currency)
                .with("amount", amount)
                .with("destination", destination);
    }

    /** Lists cash transfers between the account and others of its clearing member. Optional: count, offset. */
    public static Request<TransferPage> getTransfers(String currency) {
        return Request.of("private/get_transfers", TransferPage.class).with("currency", currency);
    }

    /** Offers part of a position to another account. Optional: amount, contracts, request_id. */
    public static Request<GiveUpId> giveUp(String instrumentName, long destination) {
        return Request.of("private/calx.give_up", GiveUpId.class)
                .with("instrument_name", instrumentName)
                .with("destination", destination);
    }

    /** Accepts, declines or withdraws a give-up. Optional: accepted. */
    public static Request<String> takeUp(long giveUpId) {
        return Request.of("private/calx.take_up", String.class).with("give_up_id", giveUpId);
    }

    /** Lists today's open give-ups from and to the account. */
    public static Request<List<GiveUp>> getGiveUps() {
        return Request.of("private/calx.get_give_ups", new TypeReference<List<GiveUp>>() {});
    }

    /** Exercises an American option now. Optional: amount, contracts, request_id. */
    public static Request<String> exercise(String instrumentName) {
        return Request.of("private/calx.exercise", String.class).with("instrument_name", instrumentName);
    }

    /** Sets how much of an option is exercised at expiry. Optional: amount. */
    public static Request<String> instructExercise(String instrumentName) {
        return Request.of("private/calx.instruct_exercise", String.class).with("instrument_name", instrumentName);
    }

    /** Lists the account's exercise instructions. */
    public static Request<List<ExerciseInstruction>> getExerciseInstructions() {
        return Request.of("private/calx.get_exercise_instructions", new TypeReference<List<ExerciseInstruction>>() {});
    }

    /** Commits the account to take over positions from liquidated accounts. */
    public static Request<String> setBackstop(String product, long amount, BigDecimal discount) {
        return Request.of("private/calx.set_backstop", String.class)
                .with("product", product)
                .with("amount", amount)
                .with("discount", discount);
    }

    /** Lists what remains of the account's backstop commitments. */
    public static Request<List<Backstop>> getBackstops() {
        return Request.of("private/calx.get_backstops", new TypeReference<List<Backstop>>() {});
    }

    /** Sets how much more of the account's cash a service of the venue may hold. */
    public static Request<String> setAllowance(long agentId, String currency, BigDecimal amount) {
        return Request.of("private/calx.set_allowance", String.class)
                .with("agent_id", agentId)
                .with("currency", currency)
                .with("amount", amount);
    }

    /** Lists what the venue's services hold of the account's cash, and may still hold. */
    public static Request<List<Hold>> getHolds() {
        return Request.of("private/calx.get_holds", new TypeReference<List<Hold>>() {});
    }

    /** Guarantees another account's stress margin. */
    public static Request<String> setGuarantee(long beneficiary, String currency, BigDecimal amount) {
        return Request.of("private/calx.set_guarantee", String.class)
                .with("beneficiary", beneficiary)
                .with("currency", currency)
                .with("amount", amount);
    }

    /** Lists the guarantees and lines that the account has received or given. */
    public static Request<List<MarginGuarantee>> getGuarantees() {
        return Request.of("private/calx.get_guarantees", new TypeReference<List<MarginGuarantee>>() {});
    }

    /** Lists default auctions in which the account may bid, newest first. */
    public static Request<List<PortfolioAuction>> getPortfolioAuctions() {
        return Request.of("private/calx.get_portfolio_auctions", new TypeReference<List<PortfolioAuction>>() {});
    }

    /** Bids for a defaulter's portfolio, replacing the account's earlier bid. */
    public static Request<PortfolioBid> bidForPortfolio(long auctionId, BigDecimal amount) {
        return Request.of("private/calx.bid_for_portfolio", PortfolioBid.class)
                .with("auction_id", auctionId)
                .with("amount", amount);
    }

    /** Lists the account's physical deliveries. */
    public static Request<List<Delivery>> getDeliveries() {
        return Request.of("private/calx.get_deliveries", new TypeReference<List<Delivery>>() {});
    }
}
