package org.calx.api.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.calx.model.PublicKey;

/** Opens Ed25519 keys that live in devices. It is a service because Java 17, which this module supports, cannot call a device's library. */
public interface KeyDevices {
    /**
     * A key whose private half is out of reach.
     *
     * @param signer returns a verified signature, or throws an unchecked exception that explains why it cannot
     */
    record Key(PublicKey publicKey, UnaryOperator<byte[]> signer) {}

    /** A signer that may take longer than an idle session with the log lasts. */
    interface SlowSigner extends UnaryOperator<byte[]> {
        /** Sets what the signing thread runs repeatedly while it waits. */
        void whileWaiting(Runnable action);
    }

    /**
     * The key that a file names by a PKCS #11 URI, or by the mailbox of its holders.
     *
     * @throws IOException if it cannot be found; the message names the file
     */
    Key open(Path file) throws IOException;
}
