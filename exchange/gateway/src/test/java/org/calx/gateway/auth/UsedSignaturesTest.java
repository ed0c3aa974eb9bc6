package org.calx.gateway.auth;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class UsedSignaturesTest {
    private final UsedSignatures used = new UsedSignatures();

    private static String signature(int number) {
        return Signatures.sign("secret", "request " + number);
    }

    @Test
    void aKeyThatSignsTooMuchWaitsAlone() {
        for (int i = 0; i < UsedSignatures.MAX_PER_KEY; i++) {
            used.use("busy", signature(i), 1_000);
        }
        assertThatThrownBy(() -> used.use("busy", signature(-1), 121_000)).hasMessageContaining("too_many_requests");
        assertThatCode(() -> used.use("quiet", signature(-1), 121_000)).doesNotThrowAnyException();
        assertThatThrownBy(() -> used.use("busy", signature(1), 121_000)).hasMessageContaining("served already");
        assertThatCode(() -> used.use("busy", signature(-1), 121_001)).doesNotThrowAnyException();
    }
}
