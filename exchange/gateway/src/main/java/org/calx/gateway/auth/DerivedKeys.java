package org.calx.gateway.auth;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.service.Secrets;

/**
 * API keys whose secrets are derived from the master key and their random id. Every gateway that has the master key accepts a new key as soon as
 * the log registers it, and no secret is stored or copied between machines.
 */
public final class DerivedKeys implements KeyStore {
    private static final String PREFIX = "ck-";
    private static final int ID_BYTES = 12;
    private static final Pattern ROTATED_ID = Pattern.compile(PREFIX + "\\p{XDigit}{24}-([1-9]\\d{0,3})");

    private final MasterKey master;
    private final KeyStore stored;

    /** @param stored the secrets of other keys, which take precedence */
    public DerivedKeys(MasterKey master, KeyStore stored) {
        this.master = master;
        this.stored = stored;
    }

    /** The id of a new key. */
    public static String newId() {
        return PREFIX + Secrets.randomHex(ID_BYTES);
    }

    /** The same for a secret from the newest master key in force. After a rotation the id ends in the number of that. */
    public static String newId(MasterKey master) {
        int rotations = master.rotations();
        return rotations == 0 ? newId() : newId() + "-" + rotations;
    }

    /** The secret of a key with a {@link #newId}. */
    public static String secretOf(MasterKey master, String keyId) {
        return derive(master, keyId).orElseThrow();
    }

    private static Optional<String> derive(MasterKey master, String keyId) {
        Matcher rotated = ROTATED_ID.matcher(keyId);
        return master.derive(rotated.matches() ? Integer.parseInt(rotated.group(1)) : 0, keyId);
    }

    @Override
    public String idOfNewKey() {
        return newId(master);
    }

    @Override
    public Optional<String> secret(String keyId) {
        return stored.secret(keyId).or(() -> keyId.startsWith(PREFIX) ? derive(master, keyId) : Optional.empty());
    }
}
