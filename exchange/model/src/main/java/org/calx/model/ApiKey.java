package org.calx.model;

/**
 * A key by which a program signs in at a gateway. The exchange knows whom it stands for and what it may do; a shared
 * secret, where there is one, is kept by the gateway and never enters the log.
 *
 * @param keyId name of the key, 1 to 32 ASCII characters
 * @param accountId the account it acts for
 * @param scopes bits of {@link #READ}, {@link #TRADE} and {@link #WITHDRAW}; none if the key is revoked
 */
public record ApiKey(String keyId, int accountId, int scopes) {

    /** May read the account. */
    public static final int READ = 1;

    /** May place, amend and cancel orders. */
    public static final int TRADE = 2;

    /** May ask to have money paid out. */
    public static final int WITHDRAW = 4;

    /** The registration that revokes this key, from {@link ProtocolVersion#OPEN_VENUE} on. Its id can never be used again. */
    public ApiKey revoked() {
        return new ApiKey(keyId, accountId, 0);
    }

    /** Whether it has no scopes left. */
    public boolean isRevoked() {
        return scopes == 0;
    }
}
