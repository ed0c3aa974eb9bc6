package org.calx.lab.internal.tour;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.gateway.internal.demo.DemoTour.DemoRole;

/** The demo's menu of roles. */
public final class Roles {
    private record Entry(String role, String keyId, boolean signs) {}

    private static final List<Entry> MENU = List.of(
            new Entry("trader", "trader-1", false),
            new Entry("provider", "provider-1", false),
            new Entry("maker", "trader-1", false),
            new Entry("broker", "trader-1", false),
            new Entry("risk", "trader-1", true),
            new Entry("compliance", "officer-1", false),
            new Entry("operator", "trader-1", true));

    private Roles() {}

    /**
     * Returns the roles whose API keys exist.
     *
     * @param secrets the secrets of the demo's API keys, by key id
     * @param signingKey the PEM file with which staff sign commands
     */
    public static List<DemoRole> of(Map<String, String> secrets, Path signingKey) {
        try {
            Optional<String> pem = Optional.of(Files.readString(signingKey));
            return MENU.stream()
                    .filter(entry -> secrets.containsKey(entry.keyId()))
                    .map(entry -> new DemoRole(
                            entry.role(), entry.keyId(), secrets.get(entry.keyId()), pem.filter(_ -> entry.signs())))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + signingKey, e);
        }
    }
}
