package org.calx.federation;

import java.util.Map;
import org.calx.service.Secrets;

/** Shamir's secret sharing (1979) over GF(256). Each byte is shared by itself, so a slice of a share is a share of that slice. */
final class Shamir {
    private static final int AES_POLYNOMIAL = 0x11B;

    private Shamir() {}

    /** One share for each of up to 255 parties. Any {@code threshold} of them give the secret, and fewer say nothing about it. */
    static byte[][] split(byte[] secret, int parties, int threshold) {
        byte[][] shares = new byte[parties][secret.length];
        for (int degree = threshold - 1; degree >= 0; degree--) {
            byte[] coefficient = degree == 0 ? secret : Secrets.randomBytes(secret.length);
            for (int party = 0; party < parties; party++) {
                for (int at = 0; at < secret.length; at++) {
                    shares[party][at] = (byte) (times(shares[party][at] & 0xFF, party + 1) ^ coefficient[at]);
                }
            }
        }
        return shares;
    }

    /** @param shares by party, from 0 */
    static byte[] combine(Map<Integer, byte[]> shares) {
        byte[] secret = new byte[shares.values().iterator().next().length];
        shares.forEach((party, share) -> {
            int numerator = 1;
            int denominator = 1;
            for (int other : shares.keySet()) {
                if (other != party) {
                    numerator = times(numerator, other + 1);
                    denominator = times(denominator, (other + 1) ^ (party + 1));
                }
            }
            int factor = times(numerator, inverse(denominator));
            for (int at = 0; at < secret.length; at++) {
                secret[at] ^= (byte) times(share[at] & 0xFF, factor);
            }
        });
        return secret;
    }

    /** Without tables or branches, so its time does not depend on a secret. */
    static int times(int left, int right) {
        int product = 0;
        for (int bit = 7; bit >= 0; bit--) {
            product = (product << 1) ^ (-(product >> 7) & AES_POLYNOMIAL) ^ (-(right >> bit & 1) & left);
        }
        return product;
    }

    /** The 254th power. */
    private static int inverse(int value) {
        int power = value;
        int product = 1;
        for (int bit = 1; bit < 8; bit++) {
            power = times(power, power);
            product = times(product, power);
        }
        return product;
    }
}
