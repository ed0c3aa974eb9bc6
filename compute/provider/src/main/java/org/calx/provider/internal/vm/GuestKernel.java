package org.calx.provider.internal.vm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;

/**
 * The kernel that guests boot. It is the one that the host runs, for which the GPU driver is built, or else the newest that is installed.
 *
 * @param tools its variable {@code CALX_GUEST_ROOT} may name another folder with {@code boot} and {@code lib/modules}
 */
public record GuestKernel(Tools tools) {
    /** Arguments: the folder to fill, the kernel's root folder, its version, and the first program. */
    private static final String BUILD = """
            umask 022
            cd "$1"
            rm -rf files
            mkdir -p files/modules files/guest
            modules=$(modprobe -d "$2" -S "$3" --show-depends -a virtio_pci virtiofs virtio_net virtio_rng)
            count=100
            for module in $(echo "$modules" | awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
              count=$((count + 1))
              case $module in
                *.xz) busybox xzcat "$module" ;;
                *.zst) zstd -dc "$module" ;;
                *) cat "$module" ;;
              esac >files/modules/$count.ko
            done
            cp "$(command -v busybox)" files
            printf %s "$4" >files/init
            chmod 755 files/init
            (cd files && find . | busybox cpio -o -H newc) >initrd
            rm -r files
            cat "$2/boot/vmlinuz-$3" >kernel
            """;

    private static final String FIRST_PROGRAM = """
            #!/busybox sh
            set -e
            for module in /modules/*.ko; do
              [ ! -f $module ] || /busybox insmod $module
            done
            /busybox mount -t virtiofs guest /guest
            /busybox mount -t proc proc /guest/proc
            /busybox mount -t sysfs sys /guest/sys
            /busybox mount -t cgroup2 cgroup /guest/sys/fs/cgroup
            /busybox mount -t devtmpfs dev /guest/dev
            /busybox mount -t tmpfs run /guest/run
            exec /busybox switch_root /guest /machine/init
            """;

    /** The folder with a subfolder of modules for each version. */
    public Path modules() {
        return root().resolve("lib/modules");
    }

    /**
     * Writes the files {@code kernel} and {@code initrd} into a folder.
     *
     * @throws ToolException if the kernel or one of its virtio modules is missing
     */
    public void writeTo(Path folder) {
        String version = version().orElseThrow(() -> new ToolException(check().found()));
        tools.run("sh", "-ec", BUILD, "sh", folder.toString(), root().toString(), version, FIRST_PROGRAM);
    }

    Check check() {
        return Check.require(
                "VM kernel",
                version().isPresent(),
                version().orElse(root().resolve("boot") + " has no kernel for guests"),
                "a kernel with its modules",
                "install your distribution's kernel, or name an unpacked one in CALX_GUEST_ROOT");
    }

    private Optional<String> version() {
        String running = System.getProperty("os.version");
        return Disk.list(modules()).stream()
                .map(folder -> folder.getFileName().toString())
                .filter(version -> Files.exists(image(version)))
                .max(Comparator.<String, Boolean>comparing(running::equals)
                        .thenComparingLong(version -> image(version).toFile().lastModified()));
    }

    private Path image(String version) {
        return root().resolve("boot/vmlinuz-" + version);
    }

    private Path root() {
        return Path.of(tools.environment().getOrDefault("CALX_GUEST_ROOT", "/")).toAbsolutePath();
    }
}
