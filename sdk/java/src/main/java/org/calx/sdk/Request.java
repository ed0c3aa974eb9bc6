package org.calx.sdk;

import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A method with its parameters. It is immutable. The classes of {@link org.calx.sdk.api} make one for each method.
 *
 * @param <R> its result
 */
public final class Request<R> {
    private static final Pattern QUERY = Pattern.compile(
            "\\w+/(\\w+\\.)?((get|list)_\\w+|ticker|test|hello|status|simulate_portfolio|what_if|resolve_order)");
    /** The methods that recognise a repeat, each with the parameter that identifies it. Others may ignore such a parameter. */
    private static final Map<String, String> ID_PARAMS = Map.of(
            "private/buy", "client_order_id",
            "private/sell", "client_order_id",
            "private/grid.rent", "request_id",
            "private/grid.submit_job", "request_id",
            "private/grid.create_auction", "request_id",
            "private/grid.bid", "request_id");

    final String method;
    final ObjectNode params;
    private final JavaType result;

    private Request(String method, ObjectNode params, JavaType result) {
        this.method = method;
        this.params = params;
        this.result = result;
    }

    /** A request without parameters, for a method such as {@code public/get_time}. */
    public static <R> Request<R> of(String method, Class<R> result) {
        return new Request<>(method, Json.params(null), Json.MAPPER.constructType(result));
    }

    /** A request whose result has a generic type. */
    public static <R> Request<R> of(String method, TypeReference<R> result) {
        return new Request<>(method, Json.params(null), Json.MAPPER.constructType(result));
    }

    /** With one more parameter, named as in the API. Null leaves it out. */
    public Request<R> with(String name, Object value) {
        ObjectNode more = params.deepCopy();
        return new Request<>(
                method, value == null ? more.without(name) : more.set(name, Json.MAPPER.valueToTree(value)), result);
    }

    /** With all the fields of a record, map or JSON object as parameters. */
    public Request<R> withAll(Object fields) {
        return new Request<>(method, params.deepCopy().setAll(Json.params(fields)), result);
    }

    /** Whether sending it twice does no more than sending it once. */
    boolean isIdempotent() {
        return isQuery(method)
                || ID_PARAMS.containsKey(method)
                        && !params.path(ID_PARAMS.get(method)).asString("").isEmpty();
    }

    static boolean isOrder(String method) {
        return "client_order_id".equals(ID_PARAMS.get(method));
    }

    static boolean isQuery(String method) {
        return QUERY.matcher(method).matches();
    }

    R read(JsonNode json) {
        return Json.MAPPER.treeToValue(json, result);
    }
}
