package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.ClearingTypes.Allowance;
import org.calx.gateway.contract.ClearingTypes.Backstop;
import org.calx.gateway.contract.ClearingTypes.Delivery;
import org.calx.gateway.contract.ClearingTypes.ExerciseInstruction;
import org.calx.gateway.contract.ClearingTypes.ExerciseRequest;
import org.calx.gateway.contract.ClearingTypes.GiveUp;
import org.calx.gateway.contract.ClearingTypes.GiveUpId;
import org.calx.gateway.contract.ClearingTypes.GiveUpRequest;
import org.calx.gateway.contract.ClearingTypes.GuaranteeLimit;
import org.calx.gateway.contract.ClearingTypes.Hold;
import org.calx.gateway.contract.ClearingTypes.InstructionRequest;
import org.calx.gateway.contract.ClearingTypes.MarginGuarantee;
import org.calx.gateway.contract.ClearingTypes.PortfolioAuction;
import org.calx.gateway.contract.ClearingTypes.PortfolioBid;
import org.calx.gateway.contract.ClearingTypes.Subaccount;
import org.calx.gateway.contract.ClearingTypes.TakeUpRequest;
import org.calx.gateway.contract.ClearingTypes.TransferReceipt;
import org.calx.gateway.contract.ClearingTypes.TransferRequest;
import org.calx.gateway.contract.FundsTypes.PaymentQuery;
import org.calx.gateway.contract.FundsTypes.TransferPage;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.model.RejectReason;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;

/** Declarations of the methods under "Clearing". */
final class ClearingApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.query(
                            "private/get_subaccounts",
                            Access.READ,
                            "Lists the account and, for a clearing member, the accounts that it clears.")
                    .returnsList(Subaccount.class),
            MethodSpec.query(
                            "private/submit_transfer_between_subaccounts",
                            Access.WITHDRAW,
                            "Transfers cash between accounts of one clearing member.")
                    .params(TransferRequest.class)
                    .returns(TransferReceipt.class)
                    .errors(Errors.of(
                            ErrorCode.INVALID_AMOUNT,
                            RejectReason.NOT_SAME_MEMBER,
                            RejectReason.CLIENT_MONEY,
                            RejectReason.INSUFFICIENT_CASH)),
            MethodSpec.query(
                            "private/get_transfers",
                            Access.READ,
                            "Lists cash transfers between the account and others of its clearing member.")
                    .params(PaymentQuery.class)
                    .returns(TransferPage.class),
            MethodSpec.command("private/calx.give_up", Access.TRADE, "Offers part of a position to another account.")
                    .params(GiveUpRequest.class)
                    .returns(GiveUpId.class)
                    .errors(Errors.of(
                            ErrorCode.NOT_FOUND, RejectReason.UNKNOWN_ACCOUNT, RejectReason.POSITION_TOO_SMALL)),
            MethodSpec.command("private/calx.take_up", Access.TRADE, "Accepts, declines or withdraws a give-up.")
                    .params(TakeUpRequest.class)
                    .errors(Errors.of(RejectReason.UNKNOWN_GIVE_UP, RejectReason.INSUFFICIENT_MARGIN)),
            MethodSpec.query(
                            "private/calx.get_give_ups",
                            Access.READ,
                            "Lists today's open give-ups from and to the account.")
                    .returnsList(GiveUp.class),
            MethodSpec.command("private/calx.exercise", Access.TRADE, "Exercises an American option now.")
                    .params(ExerciseRequest.class)
                    .errors(Errors.of(
                            ErrorCode.NOT_FOUND,
                            RejectReason.NOT_EXERCISABLE,
                            RejectReason.POSITION_TOO_SMALL,
                            RejectReason.INSUFFICIENT_MARGIN)),
            MethodSpec.command(
                            "private/calx.instruct_exercise",
                            Access.TRADE,
                            "Sets how much of an option is exercised at expiry. Without an instruction, options in the money"
                                    + " are exercised.")
                    .params(InstructionRequest.class)
                    .errors(Errors.of(ErrorCode.NOT_FOUND, RejectReason.NOT_EXERCISABLE)),
            MethodSpec.query(
                            "private/calx.get_exercise_instructions",
                            Access.READ,
                            "Lists the account's exercise instructions.")
                    .returnsList(ExerciseInstruction.class),
            MethodSpec.command(
                            "private/calx.set_backstop",
                            Access.TRADE,
                            "Commits the account to take over positions from liquidated accounts.")
                    .params(Backstop.class)
                    .errors(Errors.of(ErrorCode.INVALID_AMOUNT)),
            MethodSpec.query(
                            "private/calx.get_backstops",
                            Access.READ,
                            "Lists what remains of the account's backstop commitments.")
                    .returnsList(Backstop.class),
            MethodSpec.command(
                            "private/calx.set_allowance",
                            Access.RENT,
                            "Sets how much more of the account's cash a service of the venue may hold.")
                    .params(Allowance.class)
                    .errors(Errors.of(ErrorCode.INVALID_AMOUNT)),
            MethodSpec.query(
                            "private/calx.get_holds",
                            Access.READ,
                            "Lists what the venue's services hold of the account's cash, and may still hold.")
                    .returnsList(Hold.class),
            MethodSpec.command(
                            "private/calx.set_guarantee",
                            Access.WITHDRAW,
                            "Guarantees another account's stress margin. The amount is locked, and drawn if that account defaults.")
                    .params(GuaranteeLimit.class)
                    .errors(Errors.of(
                            ErrorCode.INVALID_AMOUNT,
                            RejectReason.GUARANTEE_IN_USE,
                            RejectReason.GUARANTEE_NOT_FUNDED)),
            MethodSpec.query(
                            "private/calx.get_guarantees",
                            Access.READ,
                            "Lists the guarantees and lines that the account has received or given.")
                    .returnsList(MarginGuarantee.class),
            MethodSpec.query(
                            "private/calx.get_portfolio_auctions",
                            Access.READ,
                            "Lists default auctions in which the account may bid, newest first.")
                    .returnsList(PortfolioAuction.class),
            MethodSpec.command(
                            "private/calx.bid_for_portfolio",
                            Access.TRADE,
                            "Bids for a defaulter's portfolio, replacing the account's earlier bid.")
                    .params(PortfolioBid.class)
                    .returns(PortfolioBid.class)
                    .errors(Errors.of(
                            ErrorCode.INVALID_AMOUNT, RejectReason.UNKNOWN_AUCTION, RejectReason.NOT_INVITED)),
            MethodSpec.query("private/calx.get_deliveries", Access.READ, "Lists the account's physical deliveries.")
                    .returnsList(Delivery.class));

    private ClearingApi() {}
}
