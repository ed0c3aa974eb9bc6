package org.calx.support.keys.threshold;

import java.util.List;
import org.calx.api.internal.hash.Hashes;

/**
 * The holders of a shared key, as certified by that key.
 *
 * @param generation 1 for a new key, and one more after each replacement
 * @param holders in the order of their FROST identifiers, which start at 1
 * @param publicPackage the JSON by which FROST verifies each holder's part of a signature
 * @param certificate the key's signature of {@link #statement}, in hex
 */
public record Roster(
        String publicKey,
        int threshold,
        int generation,
        List<Holder> holders,
        String publicPackage,
        String certificate) {
    /** Rejects null holders. */
    public Roster {
        holders = List.copyOf(holders);
    }

    /** Returns the bytes that the certificate signs. */
    public byte[] statement() {
        List<List<String>> cards = holders.stream()
                .map(each -> List.of(each.name(), each.identity(), each.recipient()))
                .toList();
        return Texts.statement("roster", publicKey, threshold, generation, cards, publicPackage);
    }

    /** Returns a hash of everything but the certificate. */
    public String digest() {
        return Hashes.sha256Hex(statement());
    }

    /** Returns whether the key has signed this roster. */
    public boolean verifies() {
        return Texts.isSigned(publicKey, statement(), certificate);
    }

    /** Returns whether this roster may sign after another of the same key. An older or rival one shows that shares are misused. */
    public boolean mayFollow(Roster earlier) {
        return generation > earlier.generation || digest().equals(earlier.digest());
    }

    /** Returns this roster with a certificate. */
    public Roster certified(String signature) {
        return new Roster(publicKey, threshold, generation, holders, publicPackage, signature);
    }
}
