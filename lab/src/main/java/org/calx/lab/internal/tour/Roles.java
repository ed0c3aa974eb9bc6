package org.calx.lab.internal.tour;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.gateway.internal.demo.DemoTour.DemoRole;

/** The demo's menu of roles. */
public final class Roles {
    /** The key id of each role. */
    private static final Map<String, String> KEY_IDS = Map.of(
            "trader", "trader-1",
            "provider", "provider-1",
            "maker", "trader-1",
            "broker", "trader-1",
            "risk", "trader-1",
            "compliance", "officer-1",
            "approver", "officer-2",
            "operator", "trader-1");

    private static final Set<String> SIGNING_ROLES = Set.of("risk", "operator");

    private Roles() {}

    /**
     * Returns the roles whose API keys exist.
     *
     * @param secrets the secrets of the demo's API keys, by key id
     * @param operatorKey the PEM file with which staff sign commands
     */
    public static List<DemoRole> of(Map<String, String> secrets, Path operatorKey) {
        try {
            Optional<String> pem = Optional.of(Files.readString(operatorKey));
            return KEY_IDS.entrySet().stream()
                    .filter(role -> secrets.containsKey(role.getValue()))
                    .map(role -> new DemoRole(
                            role.getKey(),
                            role.getValue(),
                            secrets.get(role.getValue()),
                            pem.filter(_ -> SIGNING_ROLES.contains(role.getKey()))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + operatorKey, e);
        }
    }
}
