package org.calx.service.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.hash.Hashes;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.service.Secrets;
import org.calx.support.AtomicFile;
import org.calx.support.keys.LaterKeys;
import org.calx.support.keys.StoreCipher;

/** Encrypts personal data with AES-256-GCM or SM4-GCM, and makes keyed digests by which it can be looked up. Thread-safe. */
public final class Vault {
    /** The configuration key that names a service's key. */
    public static final String KEY_FILE = "key-file";

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;

    /** Begins a file whose first key is retired. The key of its digests follows, which opens nothing. */
    private static final String DIGESTS = "digests ";

    private record Key(byte[] secret, StoreCipher cipher) {
        Optional<byte[]> crypt(boolean encrypts, String place, byte[] nonce, byte[] text) {
            return cipher.crypt(encrypts, secret, nonce, place.getBytes(StandardCharsets.UTF_8), text);
        }
    }

    private final Path keyFile;
    private final Optional<Key> firstKey;
    private final byte[] indexKey;
    private final LaterKeys<Key> laterKeys;

    /** Digests stay with the first key, since the texts behind some are not stored. */
    private Vault(byte[] key, boolean isRetired, Path keyFile) {
        this.keyFile = keyFile;
        firstKey = isRetired ? Optional.empty() : Optional.of(cipherKey(key, StoreCipher.AES));
        indexKey = isRetired ? key : Hashes.hmac(key, "index");
        laterKeys = new LaterKeys<>(keyFile, 1, Vault::cipherKey);
        if (keys().isEmpty()) {
            throw new UserError(ExitCode.USAGE, keyFile + " is cut short; restore it from a backup");
        }
    }

    private static Key cipherKey(byte[] key, StoreCipher cipher) {
        return new Key(Hashes.hmac(key, cipher == StoreCipher.AES ? "cipher" : "cipher " + cipher.label()), cipher);
    }

    /** The file that a service's key {@code key-file} names; by default {@code service-NAME.key} beside its token or its configuration. */
    public static Path keyFile(ConfigFile config, String service) {
        String name = "service-" + service + ".key";
        return config.optionalPath(KEY_FILE)
                .or(() -> config.optionalPath("token-file").map(token -> token.resolveSibling(name)))
                .orElseGet(() -> config.beside(name));
    }

    /**
     * Reads a service's key, and creates it only for a store that has none yet.
     *
     * @param check the {@link #check} that the store keeps, if any
     * @throws UserError if the key is missing or belongs to another store
     */
    public static Vault load(Path keyFile, Optional<String> check, String service) {
        return load(keyFile, check, service, StoreCipher.AES);
    }

    /** The same with the cipher of a key that it creates. Internal: not a supported API. */
    public static Vault load(Path keyFile, Optional<String> check, String service, StoreCipher cipher) {
        if (check.isEmpty() && !Files.exists(keyFile)) {
            create(keyFile, service, cipher);
        }
        Vault vault;
        try {
            String line = Files.readString(keyFile)
                    .strip()
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip();
            boolean isRetired = line.startsWith(DIGESTS);
            String hex = isRetired ? line.substring(DIGESTS.length()) : line;
            if (!hex.matches("\\p{XDigit}{64}")) {
                throw new UserError(ExitCode.USAGE, keyFile + " must hold 64 hexadecimal digits");
            }
            vault = new Vault(HexFormat.of().parseHex(hex), isRetired, keyFile);
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    "the " + service + " store's key " + keyFile + " cannot be used; restore it from a backup",
                    e);
        }
        if (check.isPresent() && !check.get().equals(vault.check())) {
            throw new UserError(ExitCode.CONFLICT, keyFile + " is not the key of this " + service + " store");
        }
        return vault;
    }

    private static void create(Path keyFile, String service, StoreCipher cipher) {
        String first = Secrets.randomHex(KEY_BYTES) + "\n";
        // A first key is always for AES, so a file for another cipher begins as if that one were retired.
        String text = cipher == StoreCipher.AES ? first : DIGESTS + first + LaterKeys.newLine(Instant.EPOCH, cipher);
        try {
            DurableFiles.createPrivate(keyFile, text);
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    "the %s store's key %s cannot be created; set %s to a path in a writable folder"
                            .formatted(service, keyFile, KEY_FILE),
                    e);
        }
    }

    /** Identifies the key without revealing it. */
    public String check() {
        return index("check", "");
    }

    /** @param place names the row and column, so that a ciphertext cannot be moved to another */
    public byte[] seal(String place, String text) {
        return seal(place, text.getBytes(StandardCharsets.UTF_8));
    }

    /** As {@link #seal(String, String)}, for bytes. */
    public byte[] seal(String place, byte[] plain) {
        byte[] nonce = Secrets.randomBytes(NONCE_BYTES);
        byte[] sealed = keyInUse().crypt(true, place, nonce, plain).orElseThrow();
        return ByteBuffer.allocate(NONCE_BYTES + sealed.length)
                .put(nonce)
                .put(sealed)
                .array();
    }

    /** @throws IllegalArgumentException unless this vault sealed it for this place */
    public String open(String place, byte[] sealed) {
        return new String(openBytes(place, sealed), StandardCharsets.UTF_8);
    }

    /** As {@link #open}, for bytes. */
    public byte[] openBytes(String place, byte[] sealed) {
        return openWith(keys().reversed(), place, sealed)
                .orElseThrow(() -> new IllegalArgumentException(place + " was not encrypted with this key"));
    }

    private static Optional<byte[]> openWith(List<Key> keys, String place, byte[] sealed) {
        if (sealed.length < NONCE_BYTES + StoreCipher.TAG_BITS / Byte.SIZE) {
            throw new IllegalArgumentException(place + " is cut short");
        }
        byte[] text = Arrays.copyOfRange(sealed, NONCE_BYTES, sealed.length);
        byte[] nonce = Arrays.copyOf(sealed, NONCE_BYTES);
        return keys.stream()
                .flatMap(key -> key.crypt(false, place, nonce, text).stream())
                .findFirst();
    }

    /**
     * A value under the key in use. Internal: not a supported API.
     *
     * @return empty if that key has sealed it
     * @throws IllegalArgumentException unless this vault sealed it for this place
     */
    public Optional<byte[]> reseal(String place, byte[] sealed) {
        return openWith(List.of(keyInUse()), place, sealed).isPresent()
                ? Optional.empty()
                : Optional.of(seal(place, openBytes(place, sealed)));
    }

    /** Identifies the key in use without revealing it. Internal: not a supported API. */
    public String keyId() {
        return idOf(keyInUse());
    }

    /** The ciphers of its keys, oldest first. Internal: not a supported API. */
    public List<StoreCipher> ciphers() {
        return keys().stream().map(Key::cipher).toList();
    }

    /** Whether the file has more than one key. Internal: not a supported API. */
    public boolean hasOldKeys() {
        return keys().size() > 1;
    }

    /**
     * Removes all keys but the newest from the file. Internal: not a supported API.
     *
     * @param keyId the {@link #keyId} of the key that has sealed every value
     * @throws UserError if that is not the newest
     */
    public void retireOldKeys(String keyId) throws IOException {
        String newest = Files.readString(keyFile).strip().lines().toList().getLast();
        if (!hasOldKeys() || !idOf(keys().getLast()).equals(keyId)) {
            throw new UserError(ExitCode.CONFLICT, keyFile + " has changed meanwhile; try again");
        }
        String text = DIGESTS + HexFormat.of().formatHex(indexKey) + "\n" + newest + "\n";
        AtomicFile.writePrivate(keyFile.toRealPath(), text.getBytes(StandardCharsets.UTF_8), AtomicFile.Sync.FULL);
    }

    private static String idOf(Key key) {
        return HexFormat.of().formatHex(Hashes.hmac(key.secret(), "id"));
    }

    /** Oldest first. */
    private List<Key> keys() {
        return Stream.concat(firstKey.stream(), laterKeys.all().stream()).toList();
    }

    private Key keyInUse() {
        List<Key> later = laterKeys.inUse(Environment.now());
        return later.isEmpty() ? keys().getFirst() : later.getLast();
    }

    /** A digest that is equal for equal texts of one kind, and says nothing without the key. */
    public String index(String kind, String text) {
        return HexFormat.of().formatHex(Hashes.hmac(indexKey, kind + "\n" + text));
    }
}
