package org.calx.provider.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.internal.Saving;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Scratch;
import org.calx.provider.internal.FolderShelf;

/** Uploads the parts of one kept working folder that the venue asks for. One thread at a time runs {@link #step}. */
final class FolderTransfer implements AutoCloseable {
    /** The kind of the file that has the {@link Order}. */
    static final String ORDER = "folder";

    private static final System.Logger LOG = System.getLogger(FolderTransfer.class.getName());
    private static final long MAX_PAUSE_S = 60;

    /** Below this, paying tenants need the room more. */
    private static final long MIN_FREE_BYTES = 1L << 30;

    /**
     * Whose folder it is.
     *
     * @param shelved its path on a shelf; null if it is packed
     */
    record Order(long stampedLeaseId, long jobId, String shelved) {
        Saving.FolderRoom report(
                Link link, long folderId, Optional<Long> bytes, Optional<Saving.FolderPart> part, boolean isLost) {
            return link.rpc()
                    .call(
                            "public/grid.agent_save_folder",
                            new Saving.SaveFolder(link.secret(), stampedLeaseId, jobId, folderId, bytes, part, isLost),
                            Saving.FolderRoom.class);
        }
    }

    private final Link link;
    private final OutputArchives archives;
    private final long folderId;
    private final Order order;
    private final Path files;

    /** Stays open between parts, so that a folder is read once. */
    private FolderReader reader;

    private long steppedS;
    private volatile long pauseS;
    private volatile boolean isStepping;
    private volatile boolean isGivenUp;

    FolderTransfer(Link link, OutputArchives archives, long folderId) {
        this.link = link;
        this.archives = archives;
        this.folderId = folderId;
        order = Disk.load(archives.file(ORDER), Order.class).orElseThrow();
        files = isPacked() ? archives.file(OutputArchives.OUTPUTS) : Path.of(order.shelved);
    }

    private boolean isPacked() {
        return order.shelved == null;
    }

    /** Only a shelved folder can fill a disk, since packing leaves half of the free space. */
    boolean isOnFullDisk() {
        return !isPacked() && Disk.exists(files) && Disk.freeBytes(files.getParent()) < MIN_FREE_BYTES;
    }

    /** Makes the next step delete the folder, and report that. */
    void giveUp() {
        isGivenUp = true;
        pauseS = 0;
    }

    /** Whether a step is due, which the caller must then run. */
    boolean claimStep(long nowS) {
        if (isStepping || Math.abs(nowS - steppedS) < pauseS) {
            return false;
        }
        steppedS = nowS;
        isStepping = true;
        return true;
    }

    /** Asks the venue, and does what it wants. A later step repeats what has failed. */
    void step() throws InterruptedException {
        pauseS = Math.min(pauseS + 1, MAX_PAUSE_S);
        try {
            if (isGivenUp) {
                deleteFiles();
            }
            Saving.FolderRoom room = report(Optional.empty());
            if (room.maxBytes() > 0) {
                room = report(Optional.of(upload(room)));
                pauseS = 0;
            }
            if (room.ticket().isEmpty()) {
                deleteFiles();
                archives.delete();
            }
        } catch (IOException | RpcException | ToolException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot send the working folder " + files + ": " + e.getMessage());
            pauseS = MAX_PAUSE_S;
            close();
        } finally {
            isStepping = false;
        }
    }

    private Saving.FolderPart upload(Saving.FolderRoom room) throws IOException, InterruptedException {
        if (reader == null || reader.offsetBytes() > room.offsetBytes()) {
            close();
            reader = isPacked() ? new FolderReader(files) : new FolderReader(FolderShelf.packer(files));
        }
        reader.select(room.offsetBytes(), room.maxBytes());
        String archive = Link.uploads(
                        link.data().with(() -> report(Optional.empty()).ticket().orElse("")))
                .upload(reader);
        return new Saving.FolderPart(archive, room.offsetBytes(), reader.hasMore());
    }

    private Saving.FolderRoom report(Optional<Saving.FolderPart> part) {
        Optional<Long> bytes = Optional.of(files.toFile().length()).filter(size -> isPacked() && size > 0);
        return order.report(link, folderId, bytes, part, !Disk.exists(files));
    }

    private void deleteFiles() {
        close();
        if (!isPacked()) {
            new Scratch(Tools.system(), files, null).wipe();
            Disk.delete(Path.of(files + ".mount"));
        }
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
