package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskRoomTest {
    private static final long MIB = 1L << 20;

    private final AtomicLong free = new AtomicLong();
    private final List<String> notices = new ArrayList<>();
    private final DiskRoom room = new DiskRoom(Path.of("venue"), free::get, notices::add);

    private void see(long mib) {
        free.set(mib * MIB);
        room.check();
    }

    @Test
    void aDiskThatFillsIsAnnouncedEarlyAndAtEachHalf() {
        see(5_000);
        assertThat(notices).isEmpty();
        see(4_000);
        see(3_900);
        see(2_100);
        assertThat(notices).singleElement().asString().contains("the disk of venue fills", "4000 MiB are left");
        see(1_999);
        assertThat(notices).hasSize(2);
        see(63);
        assertThat(notices).last().asString().contains("the disk of venue is full", "63 MiB are left");
    }

    @Test
    void afterRoomHasBeenMadeItIsAnnouncedAgain() {
        see(3_000);
        see(9_000);
        see(3_000);
        assertThat(notices).hasSize(2);
    }

    @Test
    void aFailureOnAFullDiskIsToldAsOne() {
        Throwable failure = new IllegalStateException("no event could be recorded");
        free.set(900 * MIB);
        assertThat(room.explain(failure)).isEqualTo("no event could be recorded");
        free.set(0);
        assertThat(room.explain(failure)).contains("the disk of venue is full", "no event could be recorded");
    }

    @Test
    void theRoomOfARealFolderIsKnown(@TempDir Path folder) {
        assertThat(DiskRoom.free(folder)).isBetween(0L, Long.MAX_VALUE - 1);
    }
}
