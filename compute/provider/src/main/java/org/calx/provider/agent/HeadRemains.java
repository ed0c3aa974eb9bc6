package org.calx.provider.agent;

import java.nio.file.Path;
import org.calx.api.internal.env.Environment;
import org.calx.provider.Disk;
import org.jspecify.annotations.NullMarked;

/** The usage, outputs and working folders that a {@link Head} of an earlier release has not yet delivered. None needs an engine. */
@NullMarked
final class HeadRemains implements AutoCloseable {
    private final Path folder;
    private final Journal journal;
    private final Stamps stamps;
    private final Link link;
    private final Outputs outputs;
    private final WorkingFolders folders;

    HeadRemains(Path folder, Link venue) {
        this.folder = folder;
        journal = Disk.load(Journal.file(folder), Journal.class).orElseGet(Journal::new);
        stamps = new Stamps(folder, null, journal);
        link = venue.stampedBy(stamps);
        outputs = new Outputs(null, link, folder, Environment.clock());
        folders = new WorkingFolders(null, link, stamps, folder);
    }

    void deliver() {
        Runnable saving = () -> Disk.save(Journal.file(folder), journal);
        journal.reportUsage(link, Environment.clock(), saving, stamps::onConfirmed);
        outputs.packed().forEach(outputs::upload);
        folders.upload(Environment.now().getEpochSecond());
    }

    @Override
    public void close() {
        outputs.close();
        folders.close();
    }
}
