package org.calx.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.fix.message.Frames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionStoreTest {
    private static final String ACCEPTED = "35=8|150=0|";
    private static final String FILLED = "35=8|150=F|";
    private static final List<String> SENT = List.of(ACCEPTED, "35=8|150=8|", "35=8|150=I|", "35=3|", "35=j|", FILLED);

    @TempDir
    Path folder;

    @Test
    void anUnfundedAccountKeepsOnlyChangesOfOrders() throws IOException {
        assertThat(kept(true)).containsExactly(ACCEPTED, FILLED);
    }

    @Test
    void anotherAccountKeepsRejectionsAndAnswersToo() throws IOException {
        assertThat(kept(false)).isEqualTo(SENT);
    }

    private List<String> kept(boolean isUnfunded) throws IOException {
        SessionStore store = new SessionStore(_ -> folder, () -> {}, () -> isUnfunded);
        for (int at = 0; at < SENT.size(); at++) {
            store.set(at + 1, Frames.frame("FIX.4.4", SENT.get(at).replace('|', Frames.SOH)));
        }
        store.log().flush();
        store.log().release();
        List<String> kept = new ArrayList<>();
        store.log().read(1, SENT.size() + 1, (sequence, _) -> kept.add(SENT.get(sequence - 1)));
        return kept;
    }
}
