package org.calx.venue.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.ServiceProvider;
import org.calx.venue.VenueFolder;

/** The key files of a venue's stores, as they were at one moment. */
public final class KeyFiles {
    private final Map<Path, String> texts = new HashMap<>();

    private KeyFiles() {}

    /** Those that exist, by service. */
    static Map<String, Path> of(VenueFolder folder) {
        Inventory inventory = Inventory.read(folder);
        Map<String, Path> files = new TreeMap<>();
        ServiceProvider.all()
                .forEach(provider -> files.put(
                        provider.name(), inventory.service(provider.name()).storeKey()));
        files.values().removeIf(file -> !Files.isReadable(file));
        return files;
    }

    /** Reads them, before a backup takes the stores' snapshots. */
    public static KeyFiles read(VenueFolder folder) throws IOException {
        KeyFiles keys = new KeyFiles();
        for (Path file : of(folder).values()) {
            keys.texts.put(file, text(file));
        }
        return keys;
    }

    /**
     * Checks that the files still open those snapshots. A rotation only appends.
     *
     * @throws UserError if a file has lost a key
     */
    public void requireNoneRetired() throws IOException {
        for (Map.Entry<Path, String> file : texts.entrySet()) {
            if (!text(file.getKey()).startsWith(file.getValue())) {
                throw new UserError(
                        ExitCode.UNAVAILABLE,
                        "keys were retired from " + file.getKey() + " during the backup; try again");
            }
        }
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    }
}
