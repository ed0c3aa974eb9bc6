package org.calx.finance;

import java.util.List;
import java.util.function.BiFunction;
import org.calx.finance.api.FinanceErrors;
import org.calx.finance.api.Request;
import org.calx.finance.state.Books;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;

/** Declares the service's methods. Each runs in one transaction, and takes its types from its example. */
record Methods(FinanceService service, ServiceApi api) {

    /** Answers a call of an account; in a public method the account is 0. */
    @FunctionalInterface
    interface Handler<P, R> {
        R handle(Books books, int accountId, P params);
    }

    /** The result of a family of commands. @param view gives it for the id that a command returns */
    record Result<R>(R example, BiFunction<Books, Long, R> view) {}

    <P extends Record, R> void query(
            Access access, String name, String description, P params, R result, Handler<P, R> handler) {
        add(spec(access, name, description, params).returns(type(result)).example(params, result), handler);
    }

    <P extends Record, R> void list(
            Access access, String name, String description, P params, R item, Handler<P, List<R>> handler) {
        add(spec(access, name, description, params).returnsList(type(item)).example(params, List.of(item)), handler);
    }

    /** A command that runs once for each request id. */
    <P extends Record & Request, R> void command(
            String name, String description, P params, Result<R> result, Handler<P, Long> handler) {
        query(Access.TRADE, name, description, params, result.example(), (books, account, request) -> result.view()
                .apply(
                        books,
                        books.once(account, request.requestId(), name, () -> handler.handle(books, account, request))));
    }

    private static <P extends Record> MethodSpec<P, String> spec(
            Access access, String name, String description, P params) {
        String fullName = (access == Access.PUBLIC ? "public" : "private") + "/finance." + name;
        if (access == Access.TRADE) {
            return MethodSpec.command(fullName, access, description)
                    .params(type(params))
                    .errors(
                            FinanceErrors.NOT_FOUND,
                            FinanceErrors.WRONG_STATE,
                            FinanceErrors.NOT_COVERED,
                            FinanceErrors.LIMIT_REACHED);
        }
        MethodSpec<P, String> query =
                MethodSpec.query(fullName, access, description).params(type(params));
        return params instanceof NoParams
                ? query
                : query.errors(FinanceErrors.NOT_FOUND, FinanceErrors.WRONG_STATE, FinanceErrors.LIMIT_REACHED);
    }

    private <P extends Record, R> void add(MethodSpec<P, R> spec, Handler<P, R> handler) {
        api.method(
                spec, (caller, params) -> service.transact(books -> handler.handle(books, caller.accountId(), params)));
    }

    @SuppressWarnings("unchecked") // records have no subclasses
    private static <T> Class<T> type(T example) {
        return (Class<T>) example.getClass();
    }
}
