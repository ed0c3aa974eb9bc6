package org.calx.supervision.report;

import java.io.Writer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.model.Currency;
import org.calx.model.Side;
import org.calx.supervision.customer.Application;
import org.calx.supervision.customer.Identifiers;
import org.calx.supervision.history.Parties;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Market;

/** Transactions as {@code auth.016.001.03} and derivatives as {@code auth.030.001.04}. */
final class TradeReports {
    /** A deal with the parties and the time of its trade. */
    record Reported(Deal deal, Parties parties, Instant tradedAt) {}

    /** Passes on a day's deals in order. */
    interface Deals {
        void forEach(Consumer<Reported> taker);
    }

    private TradeReports() {}

    /** Whether auth.016 can name this account: by its LEI, or as a person with a date of birth and an identifier. */
    static boolean isIdentified(Parties parties, int accountId) {
        Application customer = parties.customers().get(accountId);
        return customer != null
                && (customer.lei().isPresent()
                        || !customer.company()
                                && customer.birthDate().isPresent()
                                && customer.identifier().isPresent());
    }

    /** An adjusted trade is cancelled and reported again, as RTS 22 has no amendment. */
    static void transactions(Writer out, Deals deals) {
        try (Xml xml = new Xml(out, "auth.016.001.03").open("FinInstrmRptgTxRpt")) {
            deals.forEach(reported -> {
                Deal deal = reported.deal;
                Parties parties = reported.parties;
                String id = parties.mic() + deal.tradeId();
                if (deal.action() != Deal.Action.NEW) {
                    xml.newLine()
                            .open("Tx/Cxl")
                            .put("TxId", id)
                            .put("ExctgPty", parties.lei())
                            .put("SubmitgPty", parties.lei())
                            .end();
                }
                if (deal.action() != Deal.Action.BUSTED) {
                    xml.newLine()
                            .open("Tx/New")
                            .put("TxId", id)
                            .put("ExctgPty", parties.lei())
                            .put("InvstmtPtyInd", false)
                            .put("SubmitgPty", parties.lei());
                    owner(xml.open("Buyr/AcctOwnr/Id"), parties.customers().get(deal.buyer()))
                            .end();
                    owner(xml.open("Sellr/AcctOwnr/Id"), parties.customers().get(deal.seller()))
                            .end();
                    xml.put("OrdrTrnsmssn/TrnsmssnInd", false)
                            .open("Tx")
                            .put("TradDt", reported.tradedAt)
                            .put("TradgCpcty", "AOTC")
                            .put("Qty/Unit", deal.lots())
                            .signed(
                                    "Pric/Pric/MntryVal",
                                    deal.price(),
                                    deal.book().product.currency())
                            .put("TradVn", parties.mic())
                            .put("TradPlcMtchgId", deal.tradeId())
                            .end()
                            .put(
                                    "FinInstrm/Id",
                                    parties.isinOrPlaceholder(deal.book().spec.symbol()))
                            .put("ExctgPrsn/Clnt", "NORE")
                            .put("AddtlAttrbts/SctiesFincgTxInd", false)
                            .end();
                }
            });
        }
    }

    private static Xml owner(Xml xml, Application customer) {
        if (customer.lei().isPresent()) {
            return xml.put("LEI", customer.lei().get());
        }
        String name = customer.name().strip();
        int space = name.lastIndexOf(' ');
        return xml.open("Prsn")
                .put("FrstNm", Xml.cut(space < 0 ? name : name.substring(0, space), 140))
                .put("Nm", Xml.cut(name.substring(space + 1), 140))
                .put("BirthDt", customer.birthDate().orElseThrow())
                .put(
                        "Othr/Id",
                        Xml.cut(customer.country() + customer.identifier().orElseThrow(), 35))
                .end();
    }

    /** The clearing house's side of each trade with buyer and seller, and then each open position at the day's end. */
    static long derivatives(Writer out, Deals deals, long dealCount, Market end, Parties parties) {
        long count = 2 * dealCount
                + end.books().stream().mapToInt(book -> book.positions().size()).sum();
        try (Xml xml = new Xml(out, "auth.030.001.04")
                .open("DerivsTradRpt")
                .put("RptHdr/NbRcrds", count)
                .open("TradData")) {
            xml.put("DataSetActn", count == 0 ? "NOTX" : null);
            deals.forEach(reported -> {
                Deal deal = reported.deal;
                String action =
                        switch (deal.action()) {
                            case NEW -> "New";
                            case ADJUSTED -> "Crrctn";
                            case BUSTED -> "Err";
                        };
                for (Side side : Side.values()) {
                    counterparties(
                            xml.newLine().open("Rpt/" + action),
                            reported.parties,
                            side == Side.BUY ? deal.buyer() : deal.seller(),
                            side,
                            deal.time());
                    contract(
                                    xml,
                                    parties,
                                    deal,
                                    "T" + deal.tradeId() + side.name().charAt(0),
                                    reported.tradedAt)
                            .put("Lvl", "TCTN")
                            .end();
                }
            });
            for (Book book : end.books()) {
                book.positions().forEach((account, lots) -> {
                    Deal held = new Deal(
                            Deal.Action.NEW, 0, end.nowNs(), book, Math.round(book.markTicks()), Math.abs(lots), 0, 0);
                    counterparties(
                            xml.newLine().open("Rpt/Mod"),
                            parties,
                            account,
                            lots > 0 ? Side.BUY : Side.SELL,
                            held.time());
                    String id = "P" + account + Identifiers.placeholderIsin(book.spec.symbol());
                    contract(xml, parties, held, id, null).put("Lvl", "PSTN").end();
                });
            }
        }
        return count;
    }

    private static void counterparties(Xml xml, Parties parties, int accountId, Side customerSide, Instant time) {
        Optional<String> lei = parties.leiOf(accountId);
        Application customer = parties.customers().get(accountId);
        String withoutLei = customer != null && customer.company() ? "Lgl/Id/Othr/Id/Id" : "Ntrl/Id/Id/Id";
        xml.open("CtrPtySpcfcData")
                .open("CtrPty")
                .open("RptgCtrPty")
                .put("Id/Lgl/Id/LEI", parties.lei())
                .put("DrctnOrSd/CtrPtySd", customerSide == Side.BUY ? "SLLR" : "BYER")
                .end()
                .put(
                        "OthrCtrPty/IdTp/" + (lei.isPresent() ? "Lgl/Id/LEI" : withoutLei),
                        lei.orElse(parties.lei() + accountId))
                .end()
                .put("RptgTmStmp", time)
                .end();
    }

    private static Xml contract(Xml xml, Parties parties, Deal deal, String id, Instant executed) {
        Book book = deal.book();
        Currency currency = book.product.currency();
        return xml.open("CmonTradData")
                .open("CtrctData")
                .put("CtrctTp", book.spec.kind().isPremiumStyle() ? "OPTN" : "FUTR")
                .put("AsstClss", "COMM")
                .open("PdctId")
                .put("ISIN", parties.isins().get(book.spec.symbol()))
                .put("PdctDesc", book.spec.symbol())
                .end()
                .end()
                .open("TxData")
                .put("TxId/UnqTxIdr", parties.lei() + id)
                .put("PltfmIdr", parties.mic())
                .signed("TxPric/Pric/MntryVal", deal.price(), currency)
                .signed("NtnlAmt/FrstLeg/Amt", deal.value(), currency)
                .put("NtnlQty/FrstLeg/TtlQty", deal.units())
                .put("ExctnTmStmp", executed)
                .put("XprtnDt", book.spec.perpetual() == null ? LocalDate.ofEpochDay(book.spec.lastTradingDay()) : null)
                .put("TradClr/ClrSts/Clrd/Dtls/CCP/LEI", parties.lei())
                .put("Cmmdty/Othr/BasePdct", "OTHR")
                .end()
                .end();
    }
}
