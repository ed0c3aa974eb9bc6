package org.calx.supervision.report;

import java.io.Writer;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.calx.supervision.customer.Identifiers;
import org.calx.supervision.history.Dimension;
import org.calx.supervision.history.Parties;

/** Order records as {@code auth.113.001.01}. Quantities are lots. */
final class OrderBookReport implements Consumer<Map<Dimension, String>>, AutoCloseable {
    private static final Map<String, String> VALIDITIES =
            Map.of("GOOD_TIL_CANCELLED", "GTCV", "DAY", "DAVY", "IMMEDIATE_OR_CANCEL", "IOCV", "FILL_OR_KILL", "FOKV");
    private static final Set<String> EXPIRIES = Set.of("END_OF_DAY", "EXPIRED", "GOOD_TIL_DATE");

    private final Xml xml;
    private final Parties parties;
    private final LocalDate date;
    private long count;

    OrderBookReport(Writer out, Parties parties, LocalDate date) {
        this.parties = parties;
        this.date = date;
        xml = new Xml(out, "auth.113.001.01")
                .open("OrdrBookRpt")
                .open("RptHdr")
                .put("RptgNtty/MktIdCd", parties.mic())
                .put("RptgPrd/Dt", date)
                .end();
    }

    @Override
    public void accept(Map<Dimension, String> r) {
        if (!r.containsKey(Dimension.INSTRUMENT)) {
            return;
        }
        if (count++ == 0) {
            xml.open("OrdrRpt/New").put("RptId", parties.mic() + "-" + date);
        }
        xml.newLine()
                .open("Ordr")
                .open("OrdrIdData")
                .put("OrdrBookId", r.get(Dimension.BOOK))
                .put("SeqNb", r.get(Dimension.SEQUENCE))
                .put("Prty/TmStmp", r.get(Dimension.PRIORITY))
                .put("TmStmp", r.get(Dimension.LOGGED))
                .put("TradVn", parties.mic())
                .put("FinInstrm/Id", parties.isinOrPlaceholder(r.get(Dimension.INSTRUMENT)))
                .put("OrdrId", r.get(Dimension.ORDER))
                .put(
                        "VldtyPrd/VldtyPrdCd",
                        r.containsKey(Dimension.EXPIRY)
                                ? "GTSV"
                                : VALIDITIES.get(r.getOrDefault(Dimension.VALIDITY, "")))
                .put("VldtyDtTm", r.get(Dimension.EXPIRY))
                .put("EvtTp/Cd", code(r))
                .end()
                .put("AuctnData/TradgPhs", r.get(Dimension.PHASE));
        orderData(r);
        xml.end();
    }

    private void orderData(Map<Dimension, String> r) {
        String client = r.get(Dimension.CLIENT);
        xml.open("OrdrData")
                .put("SubmitgNtty", r.get(Dimension.MEMBER_LEI))
                .put("DrctElctrncAccs", r.get(Dimension.DIRECT_ACCESS))
                .put(client != null && Identifiers.isLei(client) ? "ClntId/LEI" : "ClntId/Prsn/Id", client)
                .put("InvstmtDcsnPrsn/Prsn/Id", r.get(Dimension.DECISION_MAKER))
                .put("ExctgPrsn/Algo", r.get(Dimension.ALGORITHM))
                .put("TradgCpcty", r.get(Dimension.CAPACITY))
                .put("LqdtyPrvsnActvty", r.get(Dimension.LIQUIDITY_PROVISION))
                .open("OrdrClssfctn")
                .put("OrdrTp", r.get(Dimension.TYPE))
                .put("OrdrTpClssfctn", r.containsKey(Dimension.STOP) ? "STOP" : "LMTO")
                .end()
                .open("OrdrPrics")
                .signed("LmtPric/MntryVal", decimal(r, Dimension.LIMIT), r.get(Dimension.CURRENCY))
                .signed("StopPric/MntryVal", decimal(r, Dimension.STOP), r.get(Dimension.CURRENCY))
                .end()
                .open("InstrData")
                .put("BuySellInd", "BUY".equals(r.get(Dimension.SIDE)) ? "BUYI" : "SELL")
                .put("InitlQty/Unit", decimal(r, Dimension.QUANTITY) == null ? null : r.get(Dimension.QUANTITY))
                .put("RmngQty/Unit", r.get(Dimension.REMAINING))
                .put("DispdQty/Unit", r.get(Dimension.SHOWN))
                .put("MinAccptblQty/Unit", r.get(Dimension.MINIMUM))
                .put("PssvOnlyInd", r.get(Dimension.POST_ONLY))
                .end();
        if (r.containsKey(Dimension.PRICE)) {
            xml.open("TxData")
                    .signed("TxPric/Pric/MntryVal", decimal(r, Dimension.PRICE), r.get(Dimension.CURRENCY))
                    .put("TraddQty/Unit", r.get(Dimension.LOTS))
                    .put("PssvOrAggrssvInd", "true".equals(r.get(Dimension.AGGRESSOR)) ? "AGRE" : "PASV")
                    .put("TxId", r.get(Dimension.TRADE))
                    .end();
        }
        xml.end();
    }

    private static String code(Map<Dimension, String> r) {
        boolean byMember = r.get(Dimension.INITIATOR).equals("member");
        return switch (r.get(Dimension.KIND)) {
            case "new" -> "NEWO";
            case "triggered" -> "TRIG";
            case "rejected" -> "REMO";
            case "amended" -> byMember ? "REME" : "REMA";
            case "fill" -> r.get(Dimension.REMAINING).equals("0") ? "FILL" : "PARF";
            default -> byMember ? "CAME" : EXPIRIES.contains(r.getOrDefault(Dimension.REASON, "")) ? "EXPI" : "CAMO";
        };
    }

    /** Null also for the absurd price of a rejected order, which the schema's 18 digits cannot hold. */
    private static BigDecimal decimal(Map<Dimension, String> r, Dimension dimension) {
        return r.containsKey(dimension) && r.get(dimension).length() <= 18 ? new BigDecimal(r.get(dimension)) : null;
    }

    /** The number of records. */
    long count() {
        return count;
    }

    @Override
    public void close() {
        xml.close();
    }
}
