package org.calx.sdk.api.records;

import java.math.BigDecimal;
import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: records. */
public final class RecordsApi {
    private RecordsApi() {}

    /** Pages through the account's trades and payments in all services. Optional: group, count, continuation. */
    public static Request<ActivityPage> getActivity() {
        return Request.of("private/records.get_activity", ActivityPage.class);
    }

    /** Returns a month's trial balance, income statement and journal. */
    public static Request<MonthBooks> getBooks(String month) {
        return Request.of("private/records.get_books", MonthBooks.class).with("month", month);
    }

    /** Holds what is owed to customers against the banks, in each currency. Optional: date. */
    public static Request<List<ClientMoney>> getClientMoney() {
        return Request.of("private/records.get_client_money", new TypeReference<List<ClientMoney>>() {});
    }

    /** Closes a month and all before it for good, and issues their papers. */
    public static Request<MonthBooks> closeBooks(String month) {
        return Request.of("private/records.close_books", MonthBooks.class).with("month", month);
    }

    /** Moves a bank charge, interest, a payment of tax or a sweep's transfer out of suspense. */
    public static Request<BankItem> explainBankItem(
            String reference, String kind, String date, String currency, BigDecimal amount) {
        return Request.of("private/records.explain_bank_item", BankItem.class)
                .with("reference", reference)
                .with("kind", kind)
                .with("date", date)
                .with("currency", currency)
                .with("amount", amount);
    }

    /** Lists the last 100 sweeps, newest first. */
    public static Request<List<Sweep>> getSweeps() {
        return Request.of("private/records.get_sweeps", new TypeReference<List<Sweep>>() {});
    }

    /** Proposes to move earnings to the house's own bank account. */
    public static Request<Sweep> proposeSweep(String currency, BigDecimal amount, String signature) {
        return Request.of("private/records.propose_sweep", Sweep.class)
                .with("currency", currency)
                .with("amount", amount)
                .with("signature", signature);
    }

    /** Approves another operator's sweep. */
    public static Request<Sweep> approveSweep(long sweepId, String signature) {
        return Request.of("private/records.approve_sweep", Sweep.class)
                .with("sweep_id", sweepId)
                .with("signature", signature);
    }

    /** Cancels a sweep that is not paid. */
    public static Request<Sweep> cancelSweep(long sweepId) {
        return Request.of("private/records.cancel_sweep", Sweep.class).with("sweep_id", sweepId);
    }

    /** Pages through the market's history, of expired instruments too. Optional: instrument_name, currency, kind, query, order_id, include_unfilled, start_timestamp, end_timestamp, start_seq, end_seq, start_id, end_id, resolution, oldest_first, count, offset, continuation, after_event. */
    public static Request<HistoryPage> publicGetHistory(String subject) {
        return Request.of("public/records.get_history", HistoryPage.class).with("subject", subject);
    }

    /** Pages through the account's history, with its rejected orders. Optional: instrument_name, currency, kind, query, order_id, include_unfilled, start_timestamp, end_timestamp, start_seq, end_seq, start_id, end_id, resolution, oldest_first, count, offset, continuation, after_event. */
    public static Request<HistoryPage> getHistory(String subject) {
        return Request.of("private/records.get_history", HistoryPage.class).with("subject", subject);
    }

    /** Lists the account's daily statements. Optional: count, continuation. */
    public static Request<StatementDates> getStatements() {
        return Request.of("private/records.get_statements", StatementDates.class);
    }

    /** Downloads one daily statement of the account, of up to 100 million characters. Optional: format. */
    public static Request<StatementFile> getStatement(String date) {
        return Request.of("private/records.get_statement", StatementFile.class).with("date", date);
    }

    /** Downloads a daily statement of any length in parts. Optional: format, continuation. */
    public static Request<StatementPart> getStatementPart(String date) {
        return Request.of("private/records.get_statement_part", StatementPart.class)
                .with("date", date);
    }

    /** Confirms a daily statement. */
    public static Request<StatementConfirmation> confirmStatement(String date) {
        return Request.of("private/records.confirm_statement", StatementConfirmation.class)
                .with("date", date);
    }

    /** Returns whether a daily statement is confirmed. */
    public static Request<StatementConfirmation> getStatementConfirmation(String date) {
        return Request.of("private/records.get_statement_confirmation", StatementConfirmation.class)
                .with("date", date);
    }

    /** Returns the data of a month's invoice for exchange fees. */
    public static Request<Invoice> getInvoice(String month, String currency, Party buyer) {
        return Request.of("private/records.get_invoice", Invoice.class)
                .with("month", month)
                .with("currency", currency)
                .with("buyer", buyer);
    }

    /** Numbers a finished month's invoice and credit note for exchange fees. Optional: correct, language. */
    public static Request<List<Paper>> issuePapers(String month, String currency, Party buyer) {
        return Request.of("private/records.issue_papers", new TypeReference<List<Paper>>() {})
                .with("month", month)
                .with("currency", currency)
                .with("buyer", buyer);
    }

    /** Lists up to 1000 of the papers that were issued for a month, by number. Optional: offset. */
    public static Request<List<IssuedPaper>> getPapers(String month) {
        return Request.of("private/records.get_papers", new TypeReference<List<IssuedPaper>>() {})
                .with("month", month);
    }

    /** Lists the same papers as {@code get_papers}, with what a VAT return needs. Optional: offset. */
    public static Request<List<PaperTax>> getPaperTaxes(String month) {
        return Request.of("private/records.get_paper_taxes", new TypeReference<List<PaperTax>>() {})
                .with("month", month);
    }

    /** Sums the sales to consumers in other EU states, by year, state and currency. Optional: years. */
    public static Request<List<DistanceSales>> getDistanceSales() {
        return Request.of("private/records.get_distance_sales", new TypeReference<List<DistanceSales>>() {});
    }

    /** Returns an issued paper as a page to print. Optional: buyer, language. */
    public static Request<Paper> getPaper(String number) {
        return Request.of("private/records.get_paper", Paper.class).with("number", number);
    }

    /** Lists up to 200 of the account's issued papers, newest first. Optional: month, offset. */
    public static Request<List<OwnPaper>> getOwnPapers() {
        return Request.of("private/records.get_own_papers", new TypeReference<List<OwnPaper>>() {});
    }

    /** Returns one of the account's papers, as a page and in UBL. Optional: language. */
    public static Request<Document> getOwnDocument(String number) {
        return Request.of("private/records.get_own_document", Document.class).with("number", number);
    }

    /** Returns any issued paper, as a page and in UBL. Optional: language. */
    public static Request<Document> getDocument(String number) {
        return Request.of("private/records.get_document", Document.class).with("number", number);
    }

    /** Returns who the account is on its invoices. */
    public static Request<SavedDetails> getBillingDetails() {
        return Request.of("private/records.get_billing_details", SavedDetails.class);
    }

    /** Sets the addressee of later papers, and the tax status of later charges. Optional: tax_id. */
    public static Request<BillingDetails> setBillingDetails(String name, String address, String country) {
        return Request.of("private/records.set_billing_details", BillingDetails.class)
                .with("name", name)
                .with("address", address)
                .with("country", country);
    }

    /** Issues papers for all charges that are on none yet, and returns those issued in this month and the last. Optional: language. */
    public static Request<List<Document>> issueOpenPapers() {
        return Request.of("private/records.issue_open_papers", new TypeReference<List<Document>>() {});
    }
}
