package org.calx.records.internal.books;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** What operators send and see about the books. */
public final class BookShapes {
    static final int SIGNATURE_DIGITS = 128;

    private static final long MAX_AMOUNT = 1_000_000_000;

    private BookShapes() {}

    /** Names a month. */
    public record BookMonth(
            @Field(value = "A month such as 2027-01.", max = 7)
            String month) {}

    /** Names a business date. */
    public record BookDate(
            @Field("The business date; today's if absent.") Optional<LocalDate> date) {}

    /** A row of the trial balance. Debits are positive. */
    public record BookBalance(
            @Field("Of both amounts.") String currency,
            @Field("Its name in the chart of accounts.") String account,

            @Field("At the start of the month; a debit is positive.")
            BigDecimal opening,

            @Field("At its end.") BigDecimal closing) {}

    /** An amount of one account. */
    public record NamedAmount(
            @Field("Of the amount.") String currency,
            @Field("Its name in the chart of accounts.") String account,
            @Field("A credit is positive.") BigDecimal amount) {}

    /** One leg of a day's sum of one kind of entry. */
    public record BookLine(
            @Field("The business date.") LocalDate date,
            @Field("Of the amount.") String currency,

            @Field("Why money moved. The lines of one date, currency and kind sum to zero.")
            String kind,

            @Field("Its name in the chart of accounts.") String account,
            @Field("A debit is positive.") BigDecimal amount) {}

    /** A month's reports. */
    public record MonthBooks(
            @Field("Such as 2027-01.") String month,
            @Field("Whether it is closed, and so final.") boolean closed,
            @Field("The trial balance.") List<BookBalance> balances,

            @Field("The income statement; expenses are negative.")
            List<NamedAmount> income,

            @Field("The journal.") List<BookLine> journal) {}

    /** What is owed to customers in one currency, against the banks. */
    public record ClientMoney(
            @Field("The business date.") LocalDate date,
            @Field("Of all amounts.") String currency,
            @Field("What is owed, by account.") List<NamedAmount> parts,

            @Field("Their sum. Customers' debts do not reduce it.")
            BigDecimal owed,

            @Field("The last statements' balances, plus payments booked since.")
            BigDecimal bank,

            @Field("The date of the last bank statement; absent if there is none.")
            Optional<LocalDate> statementDate,

            @Field("What the banks have that nothing explains; negative if it is missing.")
            BigDecimal suspense,

            @Field("The banks less what is owed; negative for a shortfall.")
            BigDecimal excess,

            @Field("What the house may sweep.") BigDecimal sweepable) {}

    /** Explains an item in suspense. */
    public record BankItem(
            @Field(value = "The bank's reference. A repeat books nothing.", min = 1, max = 64)
            String reference,

            @Field(
                    value = "What it is.",
                    values = {"charge", "interest", "sweep", "tax", "provider-tax"})
            String kind,

            @Field("The bank's date. An item of a closed month goes to the first open date.")
            LocalDate date,

            @Field(
                    value = "Of the amount.",
                    values = {"USD", "EUR", "CNY"})
            String currency,

            @Field(value = "Negative to reverse an earlier item.", min = -MAX_AMOUNT, max = MAX_AMOUNT)
            BigDecimal amount) {}

    /** Proposes a sweep. */
    public record SweepProposal(
            @Field(
                    value = "Of the amount.",
                    values = {"USD", "EUR", "CNY"})
            String currency,

            @Field(value = "In whole cents.", min = 0, max = MAX_AMOUNT)
            BigDecimal amount,

            @Field(
                    value =
                            "Hex Ed25519 signature of a text such as `calx operator proposes sweep 1 of 45.5 USD`, with the next number and no trailing zeros.",
                    max = SIGNATURE_DIGITS)
            String signature) {}

    /** Approves a sweep. */
    public record SweepApproval(
            @Field(value = "The sweep's number.", min = 1) long sweepId,

            @Field(
                    value =
                            "Hex Ed25519 signature of a text such as `calx operator approves sweep 1 of 45.5 USD`, with no trailing zeros.",
                    max = SIGNATURE_DIGITS)
            String signature) {}

    /** Names a sweep. */
    public record SweepId(
            @Field(value = "The sweep's number.", min = 1) long sweepId) {}

    /** A transfer of earnings to the house's own bank account. */
    public record Sweep(
            @Field("Its number.") long sweepId,
            @Field("Of the amount.") String currency,
            @Field("What is transferred.") BigDecimal amount,

            @Field(
                    value = "How far it is.",
                    values = {"proposed", "approved", "paid", "cancelled"})
            String state,

            @Field("The text that the bank transfer must carry.")
            String reference,

            @Field("The first operator.") String proposedBy,
            @Field("The second operator.") Optional<String> approvedBy) {}
}
