package org.calx.provider.internal.vm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.internal.DriverRoot;

/**
 * This machine's QEMU, and the provider's choice to run every job and login under it.
 *
 * @param agentFolder where the choice is kept
 */
public record Hypervisor(Tools tools, Path agentFolder) {
    /** The feature that shows buyers that the virtual machines are emulated in software. */
    public static final String EMULATED_FEATURE = "emulated";

    private static final String QEMU = "qemu-system-x86_64";

    /** Debian's package for each program. A guest runs the host's programs too. */
    private static final Map<String, String> PACKAGES = Map.ofEntries(
            Map.entry(QEMU, "qemu-system-x86"),
            Map.entry("bash", "bash"),
            Map.entry("bwrap", "bubblewrap"),
            Map.entry("ip", "iproute2"),
            Map.entry("mkfs.ext4", "e2fsprogs"),
            Map.entry("modprobe", "kmod"),
            Map.entry("runc", "runc"),
            Map.entry("socat", "socat"));

    private static final String OPTIONS = """
            -nodefaults -no-user-config -no-reboot -display none -serial file:/state/console
            -sandbox on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny
            -machine q35,sata=off,smbus=off,smm=off,vmport=off,memory-backend=memory
            -smp %1$d -m %2$dM -object memory-backend-memfd,id=memory,share=on,size=%2$dM
            -chardev socket,id=files,path=/tmp/files -device vhost-user-fs-pci,chardev=files,tag=guest
            -device virtio-rng-pci -kernel /boot/kernel -initrd /boot/initrd
            """;

    /** How tenants run. */
    public enum Mode {
        /** Not in virtual machines. */
        OFF,
        /** In virtual machines, which need KVM. */
        KVM,
        /** In virtual machines, which are emulated if the host has no KVM. */
        KVM_OR_EMULATION
    }

    /** The saved choice. */
    public Mode mode() {
        return Disk.load(file(), Mode.class).orElse(Mode.OFF);
    }

    /** Saves the choice. No lease may be held. */
    public void choose(Mode mode) {
        Disk.save(file(), mode);
    }

    /** Whether tenants get virtual machines. */
    public boolean isOn() {
        return mode() != Mode.OFF;
    }

    /** Whether guests run without KVM. */
    public boolean isEmulated() {
        return mode() == Mode.KVM_OR_EMULATION && !Files.exists(kvm());
    }

    /** Checks all that a guest without GPUs needs. */
    public List<Check> checks() {
        String processor = System.getProperty("os.arch");
        String missing = String.join(" ", missingPackages());
        return List.of(
                Check.require("VM processor", "amd64".equals(processor), processor, "amd64", "pass --no-vm"),
                Check.require(
                        "KVM",
                        Files.exists(kvm()) || isEmulated(),
                        Files.exists(kvm()) ? "/dev/kvm" : "/dev/kvm is missing",
                        "hardware virtualization",
                        "turn on VT-x or AMD-V in the firmware; for tests only, pass --allow-emulation"),
                Check.require(
                        "VM programs",
                        missing.isEmpty(),
                        missing.isEmpty() ? "installed" : "missing: " + missing,
                        "QEMU, and the programs that start a guest",
                        "apt-get install " + missing),
                new GuestKernel(tools).check());
    }

    private List<String> missingPackages() {
        List<String> missing = new ArrayList<>(PACKAGES.keySet().stream()
                .filter(program -> tools.find(program).isEmpty())
                .map(PACKAGES::get)
                .sorted()
                .toList());
        // Up to QEMU 7.2 it comes with QEMU, and has no package of its own.
        if (tools.find(QEMU).isPresent() && fileServer().isEmpty()) {
            missing.add("virtiofsd");
        }
        if (tools.find("busybox").filter(this::isStatic).isEmpty()) {
            missing.add("busybox-static");
        }
        return missing;
    }

    private boolean isStatic(Path program) {
        return !tools.attempt(List.of("ldd", program.toString()), "").text().contains("=>");
    }

    private static Optional<String> fileServer() {
        return Stream.of("/usr/libexec/virtiofsd", "/usr/lib/qemu/virtiofsd")
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst();
    }

    /** The device files that QEMU opens for any guest. */
    public List<String> devices() {
        return isEmulated() ? List.of("/dev/net/tun") : List.of("/dev/net/tun", "/dev/kvm");
    }

    /** The command that boots a guest, in a sandbox with the folders of {@link GuestScripts}. More of QEMU's options may follow. */
    public List<String> command(String name, int cpus, long memoryMib) {
        List<String> command = new ArrayList<>(
                List.of("sh", "-c", GuestScripts.HYPERVISOR, fileServer().orElse("virtiofsd"), QEMU, "-name", name));
        // Nested virtualization would expose much more of the host's KVM to a tenant.
        String processor =
                isEmulated() ? "-accel tcg,tb-size=128 -cpu Nehalem" : "-accel kvm -cpu host,vmx=off,svm=off";
        command.addAll(List.of((OPTIONS.formatted(cpus, memoryMib) + processor).split("\\s+")));
        String shortcuts = isEmulated() ? " mitigations=off cryptomgr.notests tsc=reliable norandmaps" : "";
        command.addAll(List.of("-append", "console=ttyS0 quiet panic=-1 no_timer_check" + shortcuts));
        return command;
    }

    private Path kvm() {
        return DriverRoot.of(tools).resolve("dev/kvm");
    }

    private Path file() {
        return agentFolder.resolve("virtual-machines.json");
    }
}
