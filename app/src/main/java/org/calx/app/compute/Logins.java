package org.calx.app.compute;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.service.PrivateFiles;
import org.calx.service.method.ApiJson;
import org.calx.support.AtomicFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The API keys that {@code calx compute login} has stored. The Python commands use the same file. A key goes only to its own venue.
 *
 * @param url the venue of the latest login
 * @param keys by the venue's URL
 */
record Logins(Path file, Optional<String> url, Map<String, Key> keys) {
    record Key(String clientId, String clientSecret) {}

    static Path usersFile() {
        Map<String, String> env = System.getenv();
        String folder = env.getOrDefault("XDG_CONFIG_HOME", "");
        return (folder.isEmpty()
                        ? Path.of(env.getOrDefault("HOME", System.getProperty("user.home")), ".config")
                        : Path.of(folder))
                .resolve("calx")
                .resolve("login.json");
    }

    /** Those of this user. @throws UserError if the file is damaged */
    static Logins read() {
        return read(usersFile());
    }

    static Logins read(Path file) {
        try {
            JsonNode root = ApiJson.MAPPER.readTree(Files.readAllBytes(file));
            Map<String, Key> keys = new TreeMap<>();
            root.required("keys")
                    .forEachEntry((venue, key) -> keys.put(
                            venue,
                            new Key(
                                    key.required("client_id").asString(),
                                    key.required("client_secret").asString())));
            return new Logins(file, root.path("url").stringValueOpt(), keys);
        } catch (NoSuchFileException none) {
            return new Logins(file, Optional.empty(), Map.of());
        } catch (IOException | JacksonException e) {
            // A parser's message may quote the secret.
            throw new UserError(ExitCode.FAILED, "cannot read the login in " + file + "; delete it, and log in again");
        }
    }

    Optional<Key> key(String venue) {
        return Optional.ofNullable(keys.get(VenueUrl.of(venue)));
    }

    void add(String venue, Key key) {
        Map<String, Key> next = new TreeMap<>(keys);
        next.put(VenueUrl.of(venue), key);
        new Logins(file, Optional.of(VenueUrl.of(venue)), next).write();
    }

    void remove(String venue) {
        Map<String, Key> next = new TreeMap<>(keys);
        next.remove(VenueUrl.of(venue));
        new Logins(file, url.filter(next::containsKey), next).write();
    }

    private void write() {
        try {
            if (keys.isEmpty()) {
                Files.deleteIfExists(file);
                return;
            }
            Map<String, Object> root = new TreeMap<>(Map.of("keys", keys));
            url.ifPresent(latest -> root.put("url", latest));
            PrivateFiles.createFolder(file.getParent());
            AtomicFile.writePrivate(file, ApiJson.MAPPER.writeValueAsBytes(root), AtomicFile.Sync.FULL);
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
