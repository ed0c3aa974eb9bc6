package org.calx.broker.http;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.ClientTerm;
import org.calx.broker.internal.Directory;
import org.calx.broker.internal.office.OfficeStore;
import org.calx.broker.setup.Setup;
import org.calx.identity.Role;
import org.calx.service.Secrets;

/** The operators' methods for clients and staff. A secret is generated here, and shown once. */
final class Users {
    private static final int SECRET_BYTES = 16;

    private final Office office;

    /** @param secret null unless it is new */
    record Saved(String name, String secret) {}

    Users(Office office) {
        this.office = office;
    }

    Map<String, Methods.Method> methods() {
        List<String> fields = Stream.concat(
                        Stream.of("client", "full_name", "manager", "login"),
                        Stream.of(ClientTerm.values()).map(ClientTerm::key))
                .toList();
        return Map.of(
                "clients",
                        new Methods.Method(
                                "GET clients",
                                true,
                                List.of(),
                                (user, _) -> office.read(
                                        user.name(), reports -> reports.directory().setup().clients().stream()
                                                .map(client -> describe(client, reports.fullName(client.name())))
                                                .toList())),
                "set-client", new Methods.Method("POST clients", true, fields, Users::edit, this::setClient),
                "staff",
                        new Methods.Method(
                                "GET staff",
                                true,
                                List.of(),
                                (user, _) -> office.read(
                                        user.name(), reports -> reports.directory().logins().entrySet().stream()
                                                .filter(login ->
                                                        login.getValue().isStaff()
                                                                && !login.getValue()
                                                                        .hash()
                                                                        .isEmpty())
                                                .map(Map.Entry::getKey)
                                                .sorted()
                                                .toList())),
                "set-staff", new Methods.Method("POST staff", true, List.of("name", "login", "role"), this::setStaff));
    }

    private static Map<String, Object> describe(Setup.Client client, String fullName) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("client", client.name());
        row.put("full_name", fullName);
        row.put("manager", client.manager());
        for (ClientTerm term : ClientTerm.values()) {
            row.put(term.key(), BigDecimal.valueOf(term.of(client), term.digits).stripTrailingZeros());
        }
        return row;
    }

    private static Change.EditClient edit(Arguments in) {
        Map<String, Long> values = new TreeMap<>();
        Stream.of(ClientTerm.values())
                .filter(term -> in.has(term.key()))
                .forEach(term -> values.put(term.key(), in.scaled(term.key(), term.digits)));
        if (!Change.SetFullName.isValid(in.text("full_name", ""))) {
            throw Arguments.invalid(Change.SetFullName.RULE);
        }
        return new Change.EditClient(in.text("client"), in.text("manager", null), values);
    }

    private CompletableFuture<Saved> setClient(Methods.User user, Arguments in) {
        String name = in.text("client");
        boolean isNew = office.read(reports -> reports.directory().setup().clients().stream()
                        .noneMatch(client -> client.name().equals(name)))
                .join();
        String login = login(in, isNew ? "new" : "keep");
        office.request(new Input.Extended(edit(in))).join();
        if (in.has("full_name")) {
            office.request(new Input.Extended(new Change.SetFullName(name, in.text("full_name"))))
                    .join();
        }
        return setSecret(name, false, login);
    }

    private CompletableFuture<Saved> setStaff(Methods.User user, Arguments in) {
        String name = in.text("name");
        boolean isOwnLogin = name.equals(user.name()) && !in.has("role");
        if (!"operator".equals(user.name()) && !isOwnLogin) {
            throw new Methods.Denied(true);
        } else if ("operator".equals(name)) {
            throw Arguments.invalid("operator is a reserved name");
        }
        Directory.Login before =
                office.read(reports -> reports.directory().logins().get(name)).join();
        boolean canSignIn = before != null && before.isStaff() && !before.hash().isEmpty();
        String login = login(in, canSignIn && in.has("role") ? "keep" : "new");
        // The role comes first, so that a crash cannot leave a login with more rights than it was given.
        office.store().ifPresent(store -> store.setAccess(name, in.has("role") ? role(in) : store.role(name)));
        return setSecret(name, true, login);
    }

    private static Role role(Arguments in) {
        return OfficeStore.ROLES.stream()
                .filter(role -> role.name().equalsIgnoreCase(in.text("role")))
                .findFirst()
                .orElseThrow(() -> Arguments.invalid("role must be operator, compliance or regulator"));
    }

    private static String login(Arguments in, String otherwise) {
        if (in.has("login") && !List.of("new", "none").contains(in.text("login"))) {
            throw Arguments.invalid("login must be new or none");
        }
        return in.text("login", otherwise);
    }

    private CompletableFuture<Saved> setSecret(String name, boolean isStaff, String login) {
        if ("keep".equals(login)) {
            return CompletableFuture.completedFuture(new Saved(name, null));
        }
        String secret = "new".equals(login) ? Secrets.randomHex(SECRET_BYTES) : "";
        return office.setSecret(name, isStaff, secret)
                .thenApply(_ -> new Saved(name, secret.isEmpty() ? null : secret));
    }
}
