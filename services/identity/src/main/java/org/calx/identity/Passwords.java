package org.calx.identity;

import com.password4j.Argon2Function;
import com.password4j.Password;
import com.password4j.types.Argon2;
import java.text.Normalizer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.calx.service.method.ApiError;

/** Argon2id with 19 MiB, two passes and one lane. Thread-safe; only two hashes run at a time, so sign-ins cannot exhaust the heap. */
final class Passwords {
    private static final int MEMORY_KIB = 19_456;
    private static final int HASH_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final long MAX_WAIT_SECONDS = 2;

    private final Semaphore running = new Semaphore(2, true);

    /** The hash in PHC format, which names its parameters. */
    String hash(String password) {
        return limited(() -> Password.hash(normal(password))
                .addRandomSalt(SALT_BYTES)
                .with(Argon2Function.getInstance(MEMORY_KIB, 2, 1, HASH_BYTES, Argon2.ID))
                .getResult());
    }

    /** @param hash null for an unknown user, whose check takes as long as any other */
    boolean matches(String password, String hash) {
        if (hash == null) {
            hash(password);
            return false;
        }
        return limited(() -> Password.check(normal(password), hash).with(Argon2Function.getInstanceFromHash(hash)));
    }

    /** Keyboards differ in how they compose accented letters. */
    private static String normal(String password) {
        return Normalizer.normalize(password, Normalizer.Form.NFKC);
    }

    private <T> T limited(Supplier<T> work) {
        try {
            if (!running.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw ApiError.SERVICE_UNAVAILABLE.because("too many people are signing in; try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiError.SERVICE_UNAVAILABLE.because("the service is stopping");
        }
        try {
            return work.get();
        } finally {
            running.release();
        }
    }
}
