package org.calx.support.keys.pkcs11;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.calx.api.internal.hash.Hashes;

/**
 * Reads a PIN, and keeps a wrong one from being tried until the device locks. A rejection is remembered in the process, for all keys of the
 * token, and by an empty file beside the key's, for the processes that a supervisor or a script starts next.
 *
 * @param source the URI's {@code pin-source}
 */
record Pin(String source, Path keyFile) {
    private static final String ENVIRONMENT = "env:";
    private static final int MAX_BYTES = 256;

    /** The rejected attempts, each with its first marker; empty if none could be written. */
    private static final Map<String, Optional<Path>> REJECTED = new ConcurrentHashMap<>();

    /**
     * Offers the PIN to a token, unless it is known to be wrong.
     *
     * @param token identifies the token
     * @param login returns false if the token rejects the PIN
     */
    void offer(String token, Predicate<byte[]> login) {
        String pin = read();
        Path marker = keyFile.resolveSibling(keyFile.getFileName() + ".wrong-pin");
        if (marker.toFile().exists() && !isChangedAfter(marker)) {
            throw rejected(marker);
        }
        String attempt = Hashes.sha256Hex(token + "\n" + changedMs() + "\n" + pin);
        // An operator who deletes the marker asks for another try, perhaps after changing the PIN in the device.
        REJECTED.computeIfPresent(
                attempt, (_, first) -> first.filter(Files::notExists).isPresent() ? null : first);
        Optional<Path> first = REJECTED.get(attempt);
        if (first != null || !login.test(pin.getBytes(StandardCharsets.UTF_8))) {
            REJECTED.putIfAbsent(attempt, mark(marker));
            throw rejected(first == null ? marker : first.orElse(marker));
        }
        marker.toFile().delete();
    }

    private static Optional<Path> mark(Path marker) {
        try {
            Files.deleteIfExists(marker);
            return Optional.of(Files.createFile(marker));
        } catch (IOException _) {
            // In a read-only folder, the token's own count of tries is the guard for later processes.
            return Optional.empty();
        }
    }

    private DeviceException rejected(Path marker) {
        return new DeviceException("the device rejected the PIN, which is not tried again; correct " + source
                + (isFile() ? ", or" : " and") + " delete " + marker);
    }

    private boolean isChangedAfter(Path marker) {
        return changedMs() > marker.toFile().lastModified();
    }

    private long changedMs() {
        return isFile() ? file().toFile().lastModified() : 0;
    }

    private boolean isFile() {
        return !source.startsWith(ENVIRONMENT);
    }

    private Path file() {
        return Path.of(source.replaceFirst("^file:(//localhost(?=/))?", ""));
    }

    private String read() {
        String text = isFile() ? readFile() : System.getenv(source.substring(ENVIRONMENT.length()));
        String pin = text == null ? "" : text.replace("\uFEFF", "").replaceFirst("[\r\n]+\\z", "");
        if (pin.isEmpty() || pin.length() > MAX_BYTES || pin.chars().anyMatch(Character::isISOControl)) {
            throw new DeviceException(source + " must hold the PIN alone, as one line of UTF-8");
        }
        return pin;
    }

    private String readFile() {
        try (InputStream in = Files.newInputStream(file())) {
            return new String(in.readNBytes(MAX_BYTES + 1), StandardCharsets.UTF_8);
        } catch (IOException _) {
            throw new DeviceException("the PIN's file " + file() + " cannot be read");
        }
    }
}
