package org.calx.service.account;

import static org.calx.service.method.ServiceErrors.NOT_ALLOWED;
import static org.calx.service.method.ServiceErrors.NOT_FOUND;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.calx.service.ServiceMethods;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;

/** Shows who made an account's things, and lets its admins decide on those whose maker has gone. */
record OrphanMethods(ServiceRuntime runtime, Makers makers, Map<String, Orphans> kinds) {
    private static final int MAX_ROWS = 500;

    record MadeThing(
            @Field("What it is, such as `job` or `bank_account`.")
            String kind,

            @Field("Its id.") String id,
            @Field("Its name or address.") String label,

            @Field("The user who made it, or who created its key.")
            Optional<Integer> userId,

            @Field("The API key that made it.") Optional<String> keyId,

            @Field(
                    value = "Since when it waits for an admin, because its maker has gone.",
                    unit = "ms since 1970-01-01")
            Optional<Long> waitingSince) {}

    record OrphanDecision(
            @Field(value = "The kind.", min = 1, max = 40) String kind,

            @Field(value = "The thing's id or label; if absent, up to 500 of the kind that wait.", min = 1, max = 64)
            Optional<String> id,

            @Field("True makes it the caller's, and false ends it.")
            boolean keep) {}

    record OrphansDecided(
            @Field("How many things were kept or ended.") int count) {}

    private record Row(Made thing, Optional<Long> waitingSinceMs) {}

    void declare(ServiceApi api) {
        ServiceMethods<Transaction> methods = new ServiceMethods<>(runtime, api, this::transact);
        methods.stored(
                ServiceMethods.list(
                        "get_makers",
                        Access.READ,
                        "Lists who made up to 500 of the account's things, first those that wait for an admin.",
                        new NoParams(),
                        new MadeThing("job", "5", "train", Optional.of(8), Optional.empty(), Optional.empty())),
                (sql, caller, _) -> list(sql, caller.accountId()));
        methods.stored(
                ServiceMethods.command(
                                "decide_orphans",
                                Access.SIGNED_IN,
                                "Lets an admin keep or end what a removed person or an ended key has left behind.",
                                new OrphanDecision("job", Optional.of("5"), true),
                                new OrphansDecided(1))
                        .errors(NOT_ALLOWED, NOT_FOUND),
                this::decide);
    }

    private <T> T transact(Function<Transaction, T> work) {
        return makers.transactions().transact(work);
    }

    private List<MadeThing> list(Transaction sql, int accountId) {
        List<Object> arguments = new ArrayList<>(List.of(accountId));
        arguments.addAll(kinds.keySet());
        return sql
                .query(
                        "SELECT * FROM calx_made WHERE account = ? AND kind IN (?" + ", ?".repeat(kinds.size() - 1)
                                + ") ORDER BY state, kind, LENGTH(id), id LIMIT " + MAX_ROWS,
                        row -> new Row(
                                Makers.read(row),
                                "HELD".equals(row.getString("state"))
                                        ? Optional.of(row.getLong("due_ms"))
                                        : Optional.empty()),
                        arguments.toArray())
                .stream()
                .map(row -> new MadeThing(
                        row.thing.kind(),
                        row.thing.id(),
                        kinds.get(row.thing.kind()).label(sql, row.thing),
                        Optional.of(row.thing.personId()).filter(id -> id != 0),
                        Optional.of(row.thing.keyId()).filter(id -> !id.isEmpty()),
                        row.waitingSinceMs))
                .toList();
    }

    /** The waiting thing with an id, or for an empty id all of the kind. */
    private static List<Made> waiting(Transaction sql, Caller caller, String kind, String id) {
        return sql.query(
                "SELECT * FROM calx_made WHERE account = ? AND kind = ? AND state = 'HELD' AND ? IN (id, '') LIMIT ?",
                Makers::read,
                caller.accountId(),
                kind,
                id,
                MAX_ROWS);
    }

    private OrphansDecided decide(Transaction sql, Caller caller, OrphanDecision decision) {
        if (!makers.people().isAdmin(sql, caller)) {
            throw NOT_ALLOWED.because("only an admin of the account decides this");
        }
        Orphans handler = kinds.get(decision.kind());
        if (handler == null) {
            throw ApiException.invalid("kind", "must be one of " + String.join(", ", new TreeSet<>(kinds.keySet())));
        }
        List<Made> things = waiting(sql, caller, decision.kind(), decision.id().orElse(""));
        if (things.isEmpty() && decision.id().isPresent()) {
            things = waiting(sql, caller, decision.kind(), "").stream()
                    .filter(thing ->
                            handler.label(sql, thing).equals(decision.id().get()))
                    .toList();
            if (things.size() > 1) {
                throw ApiException.invalid("id", "is the name of several; give one of their ids");
            }
        }
        if (things.isEmpty()) {
            throw NOT_FOUND.because("no such " + decision.kind().replace('_', ' ') + " waits for a decision");
        }
        for (Made thing : things) {
            if (decision.keep()) {
                handler.keep(sql, thing, caller);
            } else {
                handler.end(sql, thing);
            }
            if (decision.keep() && handler.outlivesDecision()) {
                makers.record(sql, caller, thing.kind(), thing.id());
            } else {
                makers.forget(sql, thing.kind(), thing.id());
            }
        }
        return new OrphansDecided(things.size());
    }
}
