package org.calx.grid.job.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.grid.Market.ALICE;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.GridProvider;
import org.calx.grid.api.internal.Versioning.OpenedVolume;
import org.calx.model.GapKind;
import org.calx.service.history.Losses;
import org.junit.jupiter.api.Test;

/** The store loses commits, and the storage has versions beside uploads that never became one. */
class LostVolumeSavesTest extends VolumeWritersTestBase {
    @Test
    void aStoreThatLosesCommitsGetsTheMergedVersionAndNoWritersUpload() throws IOException {
        share(true);
        put("model", "old");
        long first = run();
        long second = run();
        String[] unreported = new String[1];
        lose(() -> {
            save(first, Map.of("model", "new", "best", "first"));
            save(second, Map.of("model", "old", "best", "second"));
            put("notes", "kept");
            unreported[0] = upload(second, Map.of("model", "old", "best", "second", "late", "1"));
        });

        assertThat(get(null)).isEqualTo(Map.of("model", "new", "best", "second", "notes", "kept"));
        assertThat(get(details().clashes().getFirst().lostVersion())).containsEntry("best", "first");

        // Each writer goes on from its own last save, and so undoes nothing of the other's.
        move(second, Optional.of(unreported[0]));
        save(first, Map.of("model", "newer", "best", "first"));
        assertThat(get(null)).isEqualTo(Map.of("model", "newer", "best", "second", "notes", "kept", "late", "1"));
        assertThat(details().clashes()).hasSize(1);
    }

    @Test
    void aStoreThatLosesAVolumesSharingKeepsMergingItsWriter() throws IOException {
        long job = run();
        lose(() -> {
            share(true);
            put("notes", "kept");
        });

        save(job, Map.of("result", "1"));

        assertThat(get(null)).isEqualTo(Map.of("notes", "kept", "result", "1"));
    }

    @Test
    void aStoreThatLosesAVolumeIgnoresAnUploadThatWasOvertaken() throws IOException {
        lose(() -> {
            OpenedVolume opened =
                    market.call(ALICE, "open_volume", Map.of("name", "data", "use", "put"), OpenedVolume.class);
            put("first", "1");
            put("second", "2");
            upload(opened::ticket, Map.of("unsaved", "3"), true);
        });

        assertThat(get(null)).isEqualTo(Map.of("first", "1", "second", "2"));
        assertThat(get(1L)).containsOnlyKeys("first");
    }

    /** Saves send nothing to the log, so only a restore tells the store of its loss. */
    private void lose(Runnable lost) throws IOException {
        market.loseCommitsOf(lost);
        market.grid.store.transact(sql -> {
            Losses.note(new GridProvider(), sql, GapKind.RESTORE);
            return null;
        });
        market.restart();
        market.skip(1);
    }
}
