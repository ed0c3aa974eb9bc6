package org.calx.gateway.contract;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.gateway.contract.InstrumentTypes.ByCurrency;
import org.calx.gateway.contract.InstrumentTypes.ByCurrencyAndKind;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.service.method.Field;

/** Payments, the transaction log and settlements. */
final class FundsTypes {
    static final String REQUEST_ID = "Your id of this request. Once it has been accepted, a repeat does nothing more.";

    private FundsTypes() {}

    record SettlementCurrency(
            @Field("A settlement currency, or a product that settles in it.")
            String currency) {}

    record WithdrawalRequest(
            @JsonUnwrapped SettlementCurrency settlementCurrency,

            @Field(
                    value = "Rounded down to whole cents, so `available_withdrawal_funds` withdraws all.",
                    unit = Units.MONEY)
            BigDecimal amount,

            @Field(value = "The bank account to pay to.", min = 1, max = 64)
            String address,

            @Field(value = REQUEST_ID, min = 1, max = 64) Optional<String> requestId) {}

    record ByWithdrawal(
            @Field("Ignored; Deribit requires it.") Optional<String> currency,
            @Field("The withdrawal's id.") long id) {}

    record Withdrawal(
            @Field("The withdrawal's id.") long id,
            @Field("Currency.") String currency,
            @Field(value = "Amount.", unit = Units.MONEY) BigDecimal amount,
            @Field(value = "Always 0.", unit = Units.MONEY) BigDecimal fee,
            @Field("Always 0.") int priority,
            @Field("The bank account.") String address,

            @Field(
                    value = "`unconfirmed` until the bank has paid.",
                    values = {"unconfirmed", "completed", "cancelled", "rejected"})
            String state,

            @Field("The reference on the bank transfer.") String transactionId,

            @Field(value = "When it was requested.", unit = Units.TIMESTAMP)
            long createdTimestamp,

            @Field(value = "When it last changed.", unit = Units.TIMESTAMP)
            long updatedTimestamp,

            @Field(value = "When it was paid.", unit = Units.TIMESTAMP, nullable = true)
            Long confirmedTimestamp) {}

    record PaymentQuery(
            @JsonUnwrapped SettlementCurrency settlementCurrency,

            @Field(value = "Maximum number of rows.", byDefault = "10", min = 1, max = 1_000)
            int count,

            @Field(value = "Rows to skip.", byDefault = "0", min = 0)
            long offset) {}

    record PendingWithdrawal(
            @JsonUnwrapped @Field("The withdrawal.") Withdrawal withdrawal,
            @Field("Its account.") int accountId,

            @Field("The account's name, or the id that stands for it.")
            String username,

            @Field("Whether the account is restricted, frozen or stopped by a kill switch. Do not pay then.")
            boolean stopped) {}

    record WithdrawalPage(
            @Field("Total number of withdrawals.") int count,
            @Field("This page, newest first.") List<Withdrawal> data) {}

    record Deposit(
            @Field("Currency.") String currency,
            @Field(value = "Amount.", unit = Units.MONEY) BigDecimal amount,
            @Field("The account's deposit reference.") String address,
            @Field("Always `completed`.") String state,

            @Field(value = "The bank's reference.", nullable = true)
            String transactionId,

            @Field(value = "When it was booked.", unit = Units.TIMESTAMP)
            long receivedTimestamp,

            @Field(value = "Same as `received_timestamp`.", unit = Units.TIMESTAMP)
            long updatedTimestamp) {}

    record DepositPage(
            @Field("Total number of deposits.") int count,
            @Field("This page, newest first.") List<Deposit> data) {}

    record Transfer(
            @Field("Number of its event.") long id,
            @Field("Always `subaccount`.") String type,
            @Field("Always `confirmed`.") String state,
            @Field("Currency.") String currency,
            @Field(value = "Amount.", unit = Units.MONEY) BigDecimal amount,

            @Field(
                    value = "Out of the account, or into it.",
                    values = {"payment", "income"})
            String direction,

            @Field("The other account's id.") String otherSide,

            @Field(value = "When it was booked.", unit = Units.TIMESTAMP)
            long createdTimestamp,

            @Field(value = "Same as `created_timestamp`.", unit = Units.TIMESTAMP)
            long updatedTimestamp) {}

    record TransferPage(
            @Field("Total number of transfers.") int count,
            @Field("This page, newest first.") List<Transfer> data) {}

    record DepositAddress(
            @Field("The reference to put on a bank transfer.")
            String address,

            @Field("Currency.") String currency,
            @Field("Always `deposit`.") String type) {}

    record TransactionQuery(
            @JsonUnwrapped ByCurrency byCurrency,

            @Field(value = "Earliest time.", unit = Units.TIMESTAMP)
            Optional<Long> startTimestamp,

            @Field(value = "Latest time.", unit = Units.TIMESTAMP)
            Optional<Long> endTimestamp,

            @Field("One word: a row type, `maker`, `taker`, `open`, `close`, `buy`, `sell`, `future`, `option`, an"
                    + " instrument, or a trade or order id.")
            Optional<String> query,

            @Field(value = "Maximum number of rows.", byDefault = "100", min = 1, max = 1_000)
            int count,

            @Field("From the previous page.") Optional<Long> continuation) {}

    record Transaction(
            @Field("Number of its event.") long id,
            @Field("Same as `id`.") long userSeq,

            @Field("Such as `trade`, `settlement`, `delivery` (expiry), `funding`, `deposit`, `withdrawal` or"
                    + " `transfer`.")
            String type,

            @Field(value = "Time.", unit = Units.TIMESTAMP) long timestamp,
            @Field("The account.") int userId,
            @Field("Its name.") String username,
            @Field("Currency.") String currency,

            @Field(value = "Premium, variation or payment.", unit = Units.MONEY)
            BigDecimal cashflow,

            @Field(value = "Fee.", unit = Units.MONEY) BigDecimal commission,

            @Field(value = "`cashflow` less `commission`.", unit = Units.MONEY)
            BigDecimal change,

            @Field(value = "Cash afterwards.", unit = Units.MONEY)
            BigDecimal balance,

            @Field("Such as `open buy` or `long`; `-` if it does not apply.")
            String side,

            @Field(value = "Instrument.", nullable = true) String instrumentName,

            @Field(value = "Position afterwards.", unit = Units.LOTS, nullable = true)
            Long position,

            @Field(value = "Price.", unit = Units.PRICE, nullable = true)
            BigDecimal price,

            @Field("Currency of the price.") Optional<String> priceCurrency,
            @Field(value = "Size.", unit = Units.LOTS) Optional<Long> amount,

            @Field(value = "Same as `amount`.", unit = Units.LOTS)
            Optional<Long> contracts,

            @Field(value = "The trade.", nullable = true) String tradeId,

            @Field(value = "The account's order.", nullable = true)
            String orderId,

            @Field(value = "`maker` or `taker`.", nullable = true)
            String userRole,

            @Field(value = "Funding received; negative if paid.", unit = Units.MONEY, nullable = true)
            BigDecimal interestPl,

            @Field("Where it is in the ledger.") TransactionInfo info) {}

    record TransactionInfo(
            @Field("Business date.") LocalDate businessDate,
            @Field("Its journal entries.") List<Long> journalIds) {}

    record TransactionPage(
            @Field("Rows, newest first.") List<Transaction> logs,

            @Field(value = "Pass it back for the next page; null on the last.", nullable = true)
            Long continuation) {}

    record SettlementRange(
            @Field(
                    value = "Daily settlements or expiries. `bankruptcy` selects nothing.",
                    values = {"settlement", "delivery", "bankruptcy"})
            Optional<String> type,

            @Field(value = "Maximum number of rows.", byDefault = "20", min = 1, max = 1_000)
            int count,

            @Field("From the previous page.") Optional<String> continuation,

            @Field(value = "Latest time.", unit = Units.TIMESTAMP)
            Optional<Long> searchStartTimestamp) {}

    record SettlementsByCurrency(
            @JsonUnwrapped ByCurrencyAndKind byCurrencyAndKind,
            @JsonUnwrapped SettlementRange settlementRange) {}

    record SettlementsByInstrument(
            @JsonUnwrapped ByInstrument byInstrument,
            @JsonUnwrapped SettlementRange settlementRange) {}

    record Settlement(
            @Field(
                    value = "`delivery` is an expiry.",
                    values = {"settlement", "delivery"})
            String type,

            @Field(value = "Time.", unit = Units.TIMESTAMP) long timestamp,
            @Field("Business date.") LocalDate businessDate,
            @Field("Instrument.") String instrumentName,

            @Field(value = "The account's position; in public methods, the open interest.", unit = Units.LOTS)
            long position,

            @Field(value = "Settlement price.", unit = Units.PRICE)
            BigDecimal markPrice,

            @Field("The rule and evidence of the settlement price; absent if it has none.")
            Optional<TickerTypes.PriceEvidence> settlementEvidence,

            @Field(value = "Index price.", unit = Units.PRICE, nullable = true)
            BigDecimal indexPrice,

            @Field(value = "Paid to the account; 0 in public methods.", unit = Units.MONEY)
            BigDecimal profitLoss,

            @Field(value = "Same as `profit_loss`.", unit = Units.MONEY)
            BigDecimal sessionProfitLoss,

            @Field(value = "Always 0.", unit = Units.MONEY) BigDecimal funding) {}

    record SettlementPage(
            @Field("Rows, newest first.") List<Settlement> settlements,

            @Field("Pass it back for the next page; `none` on the last.")
            String continuation) {}
}
