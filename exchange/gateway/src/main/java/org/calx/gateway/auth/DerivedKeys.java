package org.calx.gateway.auth;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * API keys whose secrets are derived from the master key and their random id. Every gateway that has the master key accepts a new key as soon as
 * the log registers it, and no secret is stored or copied between machines.
 */
public final class DerivedKeys implements KeyStore {
    private static final String PREFIX = "ck-";
    private static final int ID_BYTES = 12;

    private final MasterKey master;
    private final KeyStore stored;

    /** @param stored the secrets of other keys, which take precedence */
    public DerivedKeys(MasterKey master, KeyStore stored) {
        this.master = master;
        this.stored = stored;
    }

    /** The id of a new key. */
    public static String newId() {
        byte[] bytes = new byte[ID_BYTES];
        new SecureRandom().nextBytes(bytes);
        return PREFIX + HexFormat.of().formatHex(bytes);
    }

    /** The secret of a key with a {@link #newId}. */
    public static String secretOf(MasterKey master, String keyId) {
        return master.derive(keyId);
    }

    @Override
    public Optional<String> secret(String keyId) {
        return stored.secret(keyId)
                .or(() -> Optional.of(keyId).filter(id -> id.startsWith(PREFIX)).map(master::derive));
    }
}
