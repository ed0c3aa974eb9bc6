package org.calx.maker.fix;

/** The fields that a port reads or sends, with their numbers and names in the FIX dictionary. */
enum Tag {
    ACCOUNT(1, "Account"),
    AVG_PX(6, "AvgPx"),
    CL_ORD_ID(11, "ClOrdID"),
    COMMISSION(12, "Commission"),
    CUM_QTY(14, "CumQty"),
    EXEC_INST(18, "ExecInst"),
    SECURITY_ID_SOURCE(22, "SecurityIDSource"),
    LAST_PX(31, "LastPx"),
    LAST_QTY(32, "LastQty"),
    MSG_TYPE(35, "MsgType"),
    ORDER_ID(37, "OrderID"),
    ORDER_QTY(38, "OrderQty"),
    ORD_STATUS(39, "OrdStatus"),
    ORD_TYPE(40, "OrdType"),
    ORIG_CL_ORD_ID(41, "OrigClOrdID"),
    POSS_DUP_FLAG(43, "PossDupFlag"),
    PRICE(44, "Price"),
    REF_SEQ_NUM(45, "RefSeqNum"),
    SECURITY_ID(48, "SecurityID"),
    SENDING_TIME(52, "SendingTime"),
    SIDE(54, "Side"),
    SYMBOL(55, "Symbol"),
    TEXT(58, "Text"),
    TIME_IN_FORCE(59, "TimeInForce"),
    TRANSACT_TIME(60, "TransactTime"),
    NO_RELATED_SYM(146, "NoRelatedSym"),
    EXEC_TYPE(150, "ExecType"),
    LEAVES_QTY(151, "LeavesQty"),
    SECURITY_TYPE(167, "SecurityType"),
    MATURITY_MONTH_YEAR(200, "MaturityMonthYear"),
    PUT_OR_CALL(201, "PutOrCall"),
    STRIKE_PRICE(202, "StrikePrice"),
    CONTRACT_MULTIPLIER(231, "ContractMultiplier"),
    MD_REQ_ID(262, "MDReqID"),
    SUBSCRIPTION_REQUEST_TYPE(263, "SubscriptionRequestType"),
    MARKET_DEPTH(264, "MarketDepth"),
    MD_UPDATE_TYPE(265, "MDUpdateType"),
    NO_MD_ENTRY_TYPES(267, "NoMDEntryTypes"),
    NO_MD_ENTRIES(268, "NoMDEntries"),
    MD_ENTRY_TYPE(269, "MDEntryType"),
    MD_ENTRY_PX(270, "MDEntryPx"),
    MD_ENTRY_SIZE(271, "MDEntrySize"),
    MD_ENTRY_ID(278, "MDEntryID"),
    MD_UPDATE_ACTION(279, "MDUpdateAction"),
    MD_ENTRY_POSITION_NO(290, "MDEntryPositionNo"),
    SECURITY_REQ_ID(320, "SecurityReqID"),
    SECURITY_TRADING_STATUS(326, "SecurityTradingStatus"),
    TOT_NO_RELATED_SYM(393, "TotNoRelatedSym"),
    CFI_CODE(461, "CFICode"),
    MASS_CANCEL_REQUEST_TYPE(530, "MassCancelRequestType"),
    MASS_CANCEL_RESPONSE(531, "MassCancelResponse"),
    MATURITY_DATE(541, "MaturityDate"),
    NO_SIDES(552, "NoSides"),
    USERNAME(553, "Username"),
    PASSWORD(554, "Password"),
    SECURITY_LIST_REQUEST_TYPE(559, "SecurityListRequestType"),
    TRADE_REQUEST_ID(568, "TradeRequestID"),
    TRADE_REQUEST_TYPE(569, "TradeRequestType"),
    ACCOUNT_TYPE(581, "AccountType"),
    MASS_STATUS_REQ_ID(584, "MassStatusReqID"),
    MASS_STATUS_REQ_TYPE(585, "MassStatusReqType"),
    NO_POSITIONS(702, "NoPositions"),
    POS_TYPE(703, "PosType"),
    LONG_QTY(704, "LongQty"),
    SHORT_QTY(705, "ShortQty"),
    POS_REQ_ID(710, "PosReqID"),
    CLEARING_BUSINESS_DATE(715, "ClearingBusinessDate"),
    POS_REQ_TYPE(724, "PosReqType"),
    TOTAL_NUM_POS_REPORTS(727, "TotalNumPosReports"),
    POS_REQ_RESULT(728, "PosReqResult"),
    TOT_NUM_TRADE_REPORTS(748, "TotNumTradeReports"),
    TRADE_REQUEST_RESULT(749, "TradeRequestResult"),
    LAST_FRAGMENT(893, "LastFragment"),
    TOT_NUM_REPORTS(911, "TotNumReports"),
    LAST_RPT_REQUESTED(912, "LastRptRequested"),
    MIN_PRICE_INCREMENT(969, "MinPriceIncrement"),
    MATURITY_TIME(1079, "MaturityTime"),
    SECURITY_GROUP(1151, "SecurityGroup"),
    TICK_INCREMENT(1208, "TickIncrement");

    final int number;
    private final String title;

    Tag(int number, String title) {
        this.number = number;
        this.title = title;
    }

    @Override
    public String toString() {
        return title + " (" + number + ")";
    }
}
