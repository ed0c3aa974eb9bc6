package org.calx.provider.engine.local;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Scratch;
import org.calx.provider.internal.PortableDisks;

/**
 * Packs and fills lasting disks. An archive has the list {@code removed} of the image's files that are gone, the image's new and changed
 * files in {@code image}, and the working folder in {@code work}. Owners are those inside the container.
 *
 * <p>Another provider has written an archive, so it is never mounted or read as the host's root. This machine's tar reads it in a
 * sandbox, as root of the disk's id range, and reaches the writable layer only through the overlay.
 */
record DiskArchives(Tools tools, Containers containers, LastingDisks disks) implements PortableDisks {
    private static final String SAVED = "saved.tar";
    private static final String OTHER_IMAGE = "other-image";
    private static final int MAX_LOG_BYTES = 300;

    private static final String BEGIN = """
        export LC_ALL=C TAR_OPTIONS='--numeric-owner --xattrs --xattrs-include=user.* --xattrs-include=security.capability'
        """;

    /** It compares type, mode, owner, size and time with the untouched image at {@code /base}. Its arguments go to tar. */
    private static final String PACK = BEGIN + """
        cd /tmp
        [ -d /disk/image/etc ] || { echo "the disk is not mounted" >&2; exit 3; }
        list() {
            find "$1" -ignore_readdir_race -mindepth 1 -type d ! -readable -prune -o ! -type s -printf '%y:%m:%U:%G:%s:%T@ %P\\0' >"$2"
            sed -z 's/^\\(.\\)[^ ]* /\\1/' "$2" >"$2.names"
            sort -z -o "$2" "$2"
            sort -z -o "$2.names" "$2.names"
        }
        list /base base
        list /disk/image now
        comm -z -23 base.names now.names >gone
        cut -zc2- gone >removed
        touch -d @0 removed
        comm -z -13 base now >changed
        sed -z 's,^[^ ]* ,image/,' changed >files
        (cd /disk && find work -ignore_readdir_race ! -type s -print0) >>files
        sort -z -o files files
        tar -cf - "$@" --sparse --format=posix --pax-option=exthdr.name=%d/PaxHeaders/%f,delete=atime,delete=ctime \\
            removed -C /disk --no-recursion --null -T /tmp/files || [ $? = 1 ] || exit 3
        """;

    private static final String UNPACK = BEGIN + """
        cd /disk/image
        tar -xOf /saved.tar --occurrence removed | xargs -0 -r rm -rf --
        tar -xpf /saved.tar --delay-directory-restore --anchored --exclude=removed -C /disk
        sync -f /disk/work
        """;

    /** Packages of one image can break another, so they are put aside. The new image's user gets all files. */
    private static final String UNPACK_ASIDE = BEGIN + """
        owner=$(stat -c %u:%g /disk/work)
        tar -xpf /saved.tar --delay-directory-restore -C /disk work
        aside=/disk/work/previous-image
        [ ! -e $aside ] || mv -T $aside "$(mktemp -u $aside.XXXXXX)"
        mkdir $aside
        tar -xpf /saved.tar --delay-directory-restore --anchored --exclude=removed --exclude=work --strip-components=1 -C $aside
        chown -hR "$owner" /disk/work
        sync -f /disk/work
        """;

    @Override
    public void grow(long diskId, long sizeBytes) {
        disks.grow(diskId, sizeBytes);
    }

    @Override
    public Optional<ProcessBuilder> packer(long diskId, boolean isFinal) {
        LastingDisks.Label label = label(diskId);
        if (isFinal && disks.isAttached(label)) {
            return Optional.empty();
        }
        Workspace space = disks.open(diskId).orElseThrow();
        Image image = containers.inspect(label.imageId());
        // A writable layer must not be mounted twice.
        Layer layer = new Layer(tools, containers.mounts(label.job()), space.ids());
        if (!new LeaseDisk(tools, layer.root()).isMounted()) {
            layer = mount(ownMounts(diskId), image, space, space.layer());
        }
        Layer base = mount(baseMounts(diskId), image, space, disks.home(diskId).resolve("base"));
        List<String> command = sandbox(
                base,
                image,
                PACK,
                List.of(
                        "--ro-bind",
                        layer.root(),
                        "/disk/image",
                        "--ro-bind",
                        space.work(),
                        "/disk/work",
                        "--ro-bind",
                        base.root(),
                        "/base"));
        if (!isFinal) {
            command.add("--ignore-failed-read");
        }
        return Optional.of(tools.only("PATH").builder(command));
    }

    @Override
    public void endPacking(long diskId) {
        unmount(diskId);
        disks.unmountIfIdle(diskId);
    }

    @Override
    public Optional<String> imageDigest(long diskId) {
        return containers.inspect(label(diskId).imageId()).digest();
    }

    @Override
    public Path restoreFile(long diskId, boolean isSameImage) {
        Disk.folder(disks.folder(), "rwx------");
        Path home = Disk.folder(disks.home(diskId), "rwx------");
        if (!isSameImage) {
            Disk.save(home.resolve(OTHER_IMAGE), true);
        }
        return home.resolve(SAVED);
    }

    boolean isBeingFilled(long diskId) {
        return Disk.exists(disks.home(diskId).resolve(SAVED));
    }

    /**
     * Goes on filling a disk from its {@link #restoreFile}, if it has one.
     *
     * @return whether a job may mount the disk
     * @throws InvalidJobException if the archive cannot be unpacked
     */
    boolean prepare(long diskId) {
        if (isBeingFilled(diskId)) {
            LocalRun unpacking = unpacking(diskId);
            if (!unpacking.hasStarted() || unpacking.read(0, 0).state() == Run.State.LOST) {
                startUnpacking(diskId);
            }
            Integer exitCode = unpacking.read(0, 0).exitCode();
            if (exitCode == null) {
                return false;
            }
            if (exitCode != 0) {
                throw new InvalidJobException("cannot restore its disk: "
                        + new String(Disk.read(unpacking.log(), 0, MAX_LOG_BYTES), StandardCharsets.UTF_8));
            }
            Disk.delete(disks.home(diskId).resolve(SAVED));
        }
        unmount(diskId);
        return true;
    }

    private void startUnpacking(long diskId) {
        Workspace space = disks.open(diskId).orElseThrow();
        Image image = containers.inspect(label(diskId).imageId());
        Layer layer = mount(ownMounts(diskId), image, space, space.layer());
        Path home = disks.home(diskId);
        tools.run("chmod", "a+r", home.resolve(SAVED).toString());
        // Links in the image must not lead the archive into the machine's memory.
        Path empty = Disk.folder(home.resolve("empty"), "r-xr-xr-x");
        List<Object> mounts = new ArrayList<>(List.of("--ro-bind", empty, "/tmp", "--ro-bind", empty, "/dev/shm"));
        mounts.addAll(List.of("--bind", layer.root(), "/disk/image", "--bind", space.work(), "/disk/work"));
        mounts.addAll(List.of("--ro-bind", home.resolve(SAVED), "/" + SAVED));
        String script = Disk.exists(home.resolve(OTHER_IMAGE)) ? UNPACK_ASIDE : UNPACK;
        new Scratch(tools, unpacking(diskId).folder(), null).wipe();
        unpacking(diskId).start(tools.only("PATH"), sandbox(layer, image, script, mounts));
    }

    /** Ends an unpacking, and removes the mounts of that or of a packer. */
    void unmount(long diskId) {
        unpacking(diskId).stop();
        Layer.unmount(tools, ownMounts(diskId));
        Layer.unmount(tools, baseMounts(diskId));
    }

    private List<String> sandbox(Layer layer, Image image, String script, List<Object> mounts) {
        Path users = layer.userNamespace(image.uid(), image.gid());
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 9<\"$0\"", users.toString()));
        command.addAll(Sandbox.base(tools));
        command.addAll(Sandbox.words("--chdir / --perms 0755 --dir /disk"));
        mounts.forEach(word -> command.add(word.toString()));
        command.addAll(Sandbox.words("-- nsenter --user=/proc/self/fd/9 -- nice /bin/sh -ec"));
        command.addAll(List.of(script, "calx-disk"));
        return command;
    }

    private Layer mount(Path folder, Image image, Workspace space, Path storage) {
        Layer layer = new Layer(tools, folder, space.ids());
        layer.mount(image, storage, !tools.environment().containsKey(Layer.NO_ID_MAPPING));
        return layer;
    }

    private LastingDisks.Label label(long diskId) {
        return disks.label(diskId)
                .filter(label -> label.imageId() != null)
                .orElseThrow(() -> new ToolException("disk " + diskId + " is gone, or has no image"));
    }

    private LocalRun unpacking(long diskId) {
        return new LocalRun(new JobKey(0, diskId, 0), disks.home(diskId).resolve("unpacking"));
    }

    private Path ownMounts(long diskId) {
        return containers.mounts(new JobKey(0, diskId, 0));
    }

    private Path baseMounts(long diskId) {
        return containers.mounts(new JobKey(0, diskId, 1));
    }
}
