package org.calx.fix.message;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** The application messages that clients may send, each with the JSON-RPC method whose scope and rate limit it shares. */
public enum RequestType {
    NEW_ORDER("D", "private/buy"),
    NEW_MULTILEG("AB", "private/buy"),
    REPLACE("G", "private/edit"),
    REPLACE_MULTILEG("AC", "private/edit"),
    CANCEL("F", "private/cancel"),
    MASS_CANCEL("q", "private/cancel_all"),
    MASS_QUOTE("i", "private/mass_quote"),
    QUOTE_REQUEST("R", "private/calx.request_quote"),
    TRADE_CAPTURE("AE", "private/verify_block_trade"),
    ORDER_STATUS("H"),
    MASS_STATUS("AF"),
    TRADE_CAPTURE_REQUEST("AD"),
    SECURITY_LIST("x"),
    SECURITY_STATUS("e"),
    MARKET_DATA("V"),
    POSITIONS("AN"),
    COLLATERAL("BB");

    /** The method that every query, session message and unknown message counts as. */
    public static final String QUERY_METHOD = "private/get_order_state";

    private static final Map<String, RequestType> BY_CODE =
            Arrays.stream(values()).collect(Collectors.toMap(RequestType::code, type -> type));

    private final String code;
    private final String method;

    RequestType(String code) {
        this(code, QUERY_METHOD);
    }

    RequestType(String code, String method) {
        this.code = code;
        this.method = method;
    }

    /** The type with this MsgType, or null. */
    public static RequestType of(String code) {
        return BY_CODE.get(code);
    }

    /** Its MsgType. */
    public String code() {
        return code;
    }

    public String method() {
        return method;
    }

    /** Whether it changes nothing at the exchange. */
    public boolean isQuery() {
        return method.equals(QUERY_METHOD);
    }
}
