package org.calx.grid.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.model.ApiKey;
import org.junit.jupiter.api.Test;

class TicketScopesTest {
    private static final List<String> SPACES = List.of("job-5", "folders", "disk-5-a", "lease-5-1", "volume-job-5");

    @Test
    void aKeyThatOnlyReadsDownloadsOutputsAndNothingElse() {
        assertThat(opened(ApiKey.READ, false)).containsExactly("job-5");
        assertThat(opened(ApiKey.READ, true)).isEmpty();
        assertThat(opened(ApiKey.RENT, false)).isEqualTo(SPACES);
    }

    private static List<String> opened(int scopes, boolean mayWrite) {
        return SPACES.stream()
                .filter(space -> (new Tickets.Grant(1, space, mayWrite, "key").scopes() & scopes) != 0)
                .toList();
    }
}
