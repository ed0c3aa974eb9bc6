package org.calx.bridge;

import java.util.List;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.Caller;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.RateClass;
import org.calx.service.method.ServiceApi;

/** Declares methods that each run in one transaction. The examples give the types. */
record Methods(Bridge bridge, ServiceApi api) {
    static final ApiError NOT_FOUND = new ApiError(36_800, "not_found", "There is no such transfer, lock or order.");
    static final ApiError NOT_ALLOWED =
            new ApiError(36_801, "not_allowed", "The account, the destination or a limit does not allow it.");
    static final ApiError WRONG_STATE =
            new ApiError(36_802, "wrong_state", "The bridge is not running, or it is too early or too late for this.");

    static final String ADDRESS = "0x70997970c51812dc3a010c7d01b50e0d17dc79c8";
    static final long NOW_S = 1_800_000_000;

    /** Answers one call. */
    @FunctionalInterface
    interface Handler<P, R> {
        R handle(Book book, Caller caller, P params);
    }

    /** A method's name, without prefix, and what the reference says of it. */
    record Head(String name, Access access, String description, ApiError... errors) {}

    <P extends Record, R> void query(Head head, P params, R result, Handler<P, R> handler) {
        add(spec(head, RateClass.QUERY, params).returns(type(result)).example(params, result), handler);
    }

    <P extends Record, R> void command(Head head, P params, R result, Handler<P, R> handler) {
        add(spec(head, RateClass.ORDER, params).returns(type(result)).example(params, result), handler);
    }

    <P extends Record, R> void list(Head head, P params, R item, Handler<P, List<R>> handler) {
        add(spec(head, RateClass.QUERY, params).returnsList(type(item)).example(params, List.of(item)), handler);
    }

    private <P extends Record, R> void add(MethodSpec<P, R> spec, Handler<P, R> handler) {
        api.method(spec, (caller, params) -> bridge.transact(book -> handler.handle(book, caller, params)));
    }

    private static <P extends Record> MethodSpec<P, String> spec(Head head, RateClass rate, P params) {
        String name = (head.access() == Access.PUBLIC ? "public" : "private") + "/bridge." + head.name();
        return MethodSpec.of(name, head.access(), rate, head.description())
                .params(type(params))
                .errors(head.errors());
    }

    @SuppressWarnings("unchecked") // records and strings have no subclasses
    private static <T> Class<T> type(T example) {
        return (Class<T>) example.getClass();
    }
}
