package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class ClientDriverTest {
    @Test
    void backgroundClientsShareADriverUntilTheLastHasClosed() {
        Path shared;
        try (ClientDriver staying = ClientDriver.start(IdleMode.BACKGROUND);
                ClientDriver urgent = ClientDriver.start(IdleMode.SPARING)) {
            ClientDriver leaving = ClientDriver.start(IdleMode.BACKGROUND);
            shared = folder(leaving);
            assertThat(folder(staying)).isEqualTo(shared).isNotEqualTo(folder(urgent));

            leaving.close();
            leaving.close();
            assertThat(shared).exists();
        }
        assertThat(shared).doesNotExist();
    }

    /** Nothing connects to the address. */
    private static Path folder(ClientDriver driver) {
        return Path.of(driver.endpoint(List.of(new MemberAddress("127.0.0.1", 1)), "127.0.0.1")
                .aeronDirectory());
    }
}
