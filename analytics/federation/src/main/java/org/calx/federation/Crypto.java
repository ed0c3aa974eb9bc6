package org.calx.federation;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.calx.api.internal.hash.Hashes;

/** The JDK's X25519, HKDF and AES as the secure sum uses them. Keys and seeds have {@link #KEY_BYTES}. */
final class Crypto {
    static final int KEY_BYTES = 32;
    static final int TAG_BYTES = 16;

    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);

    private Crypto() {}

    /** The X25519 public key of a secret. */
    static byte[] publicKey(byte[] secret) {
        return multiply(secret, BASE_POINT);
    }

    /** A key that the owners of two X25519 keys both derive; another one for each purpose. */
    static byte[] agree(byte[] secret, byte[] publicKey, String purpose) {
        byte[] bigEndian = new byte[KEY_BYTES];
        for (int at = 0; at < KEY_BYTES; at++) {
            bigEndian[at] = publicKey[KEY_BYTES - 1 - at];
        }
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(multiply(secret, new BigInteger(1, bigEndian)))
                            .thenExpand(purpose.getBytes(StandardCharsets.UTF_8), KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] multiply(byte[] secret, BigInteger point) {
        try {
            KeyFactory keys = KeyFactory.getInstance("X25519");
            KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, secret)));
            agreement.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, point)), true);
            return agreement.generateSecret();
        } catch (GeneralSecurityException e) {
            throw new RoundFailure("a provider sent an invalid X25519 key", e);
        }
    }

    /** Adds the seed's AES-CTR stream to a part of a vector, modulo 2^64. @param sign 1 or -1 */
    static void mask(long[] vector, int from, int length, byte[] seed, int sign) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(seed, "AES"), new IvParameterSpec(new byte[16]));
            ByteBuffer stream = ByteBuffer.wrap(cipher.doFinal(new byte[length * Long.BYTES]));
            for (int at = from; at < from + length; at++) {
                vector[at] += sign * stream.getLong();
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** AES-GCM under a key that encrypts one message only, so the nonce can be constant. @param mode of {@link Cipher} */
    static byte[] crypt(int mode, byte[] key, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(8 * TAG_BYTES, new byte[12]));
            return cipher.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw new RoundFailure("a provider sent a share that does not decrypt", e);
        }
    }

    /** SHA-256 of the parts, each preceded by its length. */
    static byte[] hash(byte[]... parts) {
        MessageDigest digest = Hashes.newSha256();
        for (byte[] part : parts) {
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
            digest.update(part);
        }
        return digest.digest();
    }
}
