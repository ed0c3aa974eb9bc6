package org.calx.gateway.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.calx.model.RejectReason;
import org.junit.jupiter.api.Test;

/** The numbers and names on the API's page of errors are unambiguous. */
class ApiPageTest {
    /** Deribit has one error for all funds that are missing; {@code data.reason} tells ours apart. */
    @Test
    void everyRefusalButThoseForFundsHasItsOwnNumberAndName() {
        assertThat(RejectCode.of(RejectReason.INSUFFICIENT_CASH))
                .isEqualTo(RejectCode.of(RejectReason.INSUFFICIENT_MARGIN))
                .isEqualTo(new RejectCode(10_009, "not_enough_funds"));
        Set<Integer> codes = new HashSet<>();
        Set<String> symbols = new HashSet<>();
        Map<Integer, String> edge = new HashMap<>();
        for (ErrorCode error : ErrorCode.values()) {
            assertThat(edge.put(error.code(), error.symbol())).isNull();
        }
        for (RejectReason reason : RejectReason.values()) {
            if (reason != RejectReason.NONE && reason != RejectReason.INSUFFICIENT_CASH) {
                RejectCode reject = RejectCode.of(reason);
                assertThat(codes.add(reject.code())).as(reason.name()).isTrue();
                assertThat(symbols.add(reject.symbol())).as(reason.name()).isTrue();
                assertThat(edge.getOrDefault(reject.code(), reject.symbol())).isEqualTo(reject.symbol());
            }
        }
    }
}
