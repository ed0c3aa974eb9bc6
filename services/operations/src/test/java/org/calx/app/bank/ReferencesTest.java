package org.calx.app.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReferencesTest {
    private static Set<Integer> accounts(String... texts) {
        return References.of(new BankEntry("line 1", 0, 1, 1, "key", List.of(texts), false, Set.of(), ""))
                .accounts();
    }

    @Test
    void aReferenceIsFoundBeforeANumberAndAcrossLines() {
        assertThat(accounts("RF46CALX00001 2026 margin")).containsExactly(1);
        assertThat(accounts("margin RF46CA", "LX00001", "2026-12-01")).containsExactly(1);
        assertThat(accounts("rf46 calx 0000 1, rf19 calx 0000 2")).containsExactly(1, 2);
        assertThat(accounts("RF46CALX0000", "2")).isEmpty();
    }
}
