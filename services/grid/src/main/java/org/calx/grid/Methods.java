package org.calx.grid;

import java.util.List;
import org.calx.grid.state.Grid;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.ServiceApi;
import org.calx.service.method.ServiceApi.Handler;

/** Declares the service's methods. */
record Methods(Grid grid, ServiceApi api) {

    /** A method that runs in one transaction. */
    <P extends Record, R> void stored(MethodSpec<P, R> spec, Handler<P, R> handler) {
        api.method(spec, (caller, params) -> grid.transact(() -> handler.handle(caller, params)));
    }

    /** A frequent method that needs only what is in memory. */
    <P extends Record, R> void inMemory(MethodSpec<P, R> spec, Handler<P, R> handler) {
        api.method(spec, (caller, params) -> {
            if (!grid.runtime.isWorking()) {
                throw ApiError.SERVICE_UNAVAILABLE.because("the service is starting; try again");
            }
            return handler.handle(caller, params);
        });
    }

    static <P extends Record, R> MethodSpec<P, R> query(
            String name, Access access, String description, P params, R result) {
        return typed(MethodSpec.query(fullName(name, access), access, description), params, result);
    }

    static <P extends Record, R> MethodSpec<P, R> command(
            String name, Access access, String description, P params, R result) {
        return typed(MethodSpec.command(fullName(name, access), access, description), params, result);
    }

    static <P extends Record, R> MethodSpec<P, List<R>> list(
            String name, Access access, String description, P params, R item) {
        return MethodSpec.query(fullName(name, access), access, description)
                .params(type(params))
                .returnsList(type(item))
                .example(params, List.of(item));
    }

    /** The examples give the types. */
    private static <P extends Record, R> MethodSpec<P, R> typed(MethodSpec<?, ?> spec, P params, R result) {
        return spec.params(type(params)).returns(type(result)).example(params, result);
    }

    @SuppressWarnings("unchecked") // records and strings have no subclasses
    private static <T> Class<T> type(T example) {
        return (Class<T>) example.getClass();
    }

    private static String fullName(String name, Access access) {
        return (access == Access.PUBLIC ? "public" : "private") + "/grid." + name;
    }
}
