package org.calx.provider.internal.vm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.internal.DriverRoot;
import org.calx.provider.internal.PciAddress;

/**
 * Passes NVIDIA GPUs to guests. A GPU leaves the host's driver only while its guest runs, so the host checks and resets it between tenants.
 * GPUs are named by whole PCI addresses, such as {@code 0000:9b:00.0}.
 */
public record Vfio(Tools tools) {
    private static final String DRIVER_GPUS = "proc/driver/nvidia/gpus";

    /** It is shared by all engines of the machine, and does not outlast a restart. */
    private static final String STATE = "run/calx-vfio";

    private static final String PCI_BRIDGE_CLASS = "0x0604";
    private static final Pattern GPU_ELEMENT = Pattern.compile("(?s)<gpu id=\"([^\"]+)\">.*?</gpu>");
    private static final Pattern MEASUREMENTS = Pattern.compile(
            "(?s)<(temperature|utilization|used|free|\\w*power_readings|clocks_\\w+_reasons)>.*?</\\1>");

    /**
     * All functions of a card, such as its audio device, change drivers together. The arguments are {@code detach} or {@code restore},
     * and optionally the max seconds for a card.
     *
     * <p>NVIDIA's driver can block for good, even against SIGKILL, if a GPU is open while it is unbound. So the script waits until the GPU
     * is closed, and abandons a write that hangs. The GPU then counts as lost.
     */
    private static final String SCRIPT = """
            export root='%s' claims='%s' guest='%s' devices='%s' user=%d max_s=${2:-30}
            bind() {
              timeout -s KILL $max_s sh -ec '
                cd "$root/sys/bus/pci/devices"
                [ -n "$1" ] || grep -q vfio-pci $0/driver_override || exit 0
                minor=$(grep -s "^Device Minor" "$root/proc/driver/nvidia/gpus/$0/information" | tr -dc 0-9)
                while find /proc/[0-9]*/fd -lname "$root/dev/nvidia$minor" | grep -q .; do sleep 0.2; done
                for function in ${0%%.*}.*; do
                  echo "$1" >$function/driver_override
                  [ ! -e $function/driver ] || echo $function >$function/driver/unbind
                  echo $function >../drivers_probe
                done' $gpu "$1" >/dev/null 2>&1 && return
              echo "calx: GPU $gpu cannot change its driver; a program of the host may keep it open"
              return 1
            }
            for claim in $(grep -lsxF "$guest" "$claims"/*); do
              gpu=${claim##*/}
              if [ "$1" = detach ]; then
                nvidia-smi -i $gpu -pm 0 >/dev/null
                group=$(basename "$(readlink "$root/sys/bus/pci/devices/$gpu/iommu_group")")
                modprobe vfio-pci && bind vfio-pci && mkdir -p "$devices" || exit
                cp -a "$root/dev/vfio/vfio" "$root/dev/vfio/$group" "$devices" && chown -R $user "$devices" || exit
              else
                bind '' && nvidia-smi -i $gpu -pm 1 >/dev/null
                rm "$claim"
              fi
            done
            """;

    /**
     * The folder with the driver's description of each GPU. Once a GPU has been passed to a guest it is a copy, because the driver drops
     * that GPU and may give it another number when it returns.
     */
    public static Path descriptions(Path driverRoot) {
        Path copy = driverRoot.resolve(STATE).resolve("gpus");
        return Files.exists(copy) ? copy : driverRoot.resolve(DRIVER_GPUS);
    }

    /** Checks that a GPU can go to a guest by itself. Devices of one IOMMU group can reach each other's memory. */
    public Check check(String gpu) {
        String name = "IOMMU group of " + gpu;
        List<Path> members = Disk.list(root().resolve("sys/bus/pci/devices/" + gpu + "/iommu_group/devices"));
        if (members.isEmpty()) {
            return Check.require(
                    name,
                    false,
                    "none",
                    "an IOMMU",
                    "turn on VT-d or AMD-Vi in the firmware; on Intel, boot with intel_iommu=on");
        }
        String others = members.stream()
                .filter(member -> !Disk.text(member.resolve("class")).orElse("").startsWith(PCI_BRIDGE_CLASS))
                .map(member -> member.getFileName().toString())
                .filter(address -> !PciAddress.find(address).equals(PciAddress.find(gpu)))
                .collect(Collectors.joining(", "));
        return Check.require(
                name,
                others.isEmpty(),
                others.isEmpty() ? "its own" : "shared with " + others,
                "a group for each GPU",
                "turn on ACS in the firmware, move the card to another slot, or leave it out with --cards");
    }

    /** The GPUs that guests have now. */
    public Set<String> claimed() {
        return Disk.list(state("claims")).stream()
                .map(claim -> claim.getFileName().toString())
                .collect(Collectors.toSet());
    }

    /**
     * Reserves GPUs for a guest.
     *
     * @param devices the folder that gets their device files
     * @param user the host's id of QEMU's user
     * @return a script that takes {@code detach} before the guest starts, and {@code restore} once or more after its end
     * @throws ToolException if another guest has one of them
     */
    public String claim(List<String> gpus, String guest, Path devices, int user) {
        synchronized (Vfio.class) {
            if (gpus.stream().anyMatch(claimed()::contains)) {
                throw new ToolException("another virtual machine still has one of the GPUs " + gpus);
            }
            for (String gpu : gpus) {
                if (claimed().isEmpty()) {
                    rememberDriver();
                }
                Disk.write(state("claims").resolve(gpu), guest);
            }
        }
        return SCRIPT.formatted(root(), state("claims"), guest, devices, user);
    }

    private void rememberDriver() {
        Disk.folder(state("claims"), "rwxr-xr-x");
        Disk.save(state("report.json"), tools.run("nvidia-smi", "-q", "-x"));
        if (!Files.exists(state("gpus"))) {
            for (Path gpu : Disk.list(root().resolve(DRIVER_GPUS))) {
                Path copy = Disk.folder(state("next").resolve(gpu.getFileName()), "rwxr-xr-x");
                Disk.writePublic(
                        copy.resolve("information"),
                        Disk.text(gpu.resolve("information")).orElse(""));
            }
            tools.run("mv", "-T", state("next").toString(), state("gpus").toString());
        }
    }

    /** Returns to the driver's own numbers, which containers need, unless a guest has a GPU. */
    public void forgetDriver() {
        if (claimed().isEmpty()) {
            tools.run("rm", "-rf", state("gpus").toString());
        }
    }

    /** QEMU's options for some GPUs. */
    public static List<String> options(List<String> gpus) {
        List<String> options = new ArrayList<>();
        for (int index = 0; index < gpus.size(); index++) {
            options.addAll(List.of("-device", "pcie-root-port,id=gpu" + index + ",chassis=" + (index + 1)));
            options.addAll(List.of("-device", "vfio-pci,rombar=0,bus=gpu" + index + ",host=" + gpus.get(index)));
        }
        return options;
    }

    /**
     * Adds the guests' GPUs to an output of {@code nvidia-smi -q -x}, so that they do not count as lost. They have no measurements.
     *
     * @param claimedBefore what {@link #claimed} returned before the tool ran
     */
    public String complete(String output, Set<String> claimedBefore) {
        List<Optional<String>> absent = new ArrayList<>();
        claimedBefore.forEach(gpu -> absent.add(PciAddress.find(gpu)));
        claimed().forEach(gpu -> absent.add(PciAddress.find(gpu)));
        if (absent.isEmpty()) {
            return output;
        }
        Map<String, String> present = new HashMap<>();
        GPU_ELEMENT.matcher(output).results().forEach(gpu -> present.put(gpu.group(1), gpu.group()));
        String remembered = Disk.load(state("report.json"), String.class).orElse(output);
        return GPU_ELEMENT
                .matcher(remembered)
                .replaceAll(gpu -> Matcher.quoteReplacement(
                        absent.contains(PciAddress.find(gpu.group(1)))
                                ? MEASUREMENTS.matcher(gpu.group()).replaceAll("")
                                : present.getOrDefault(gpu.group(1), "")));
    }

    private Path state(String name) {
        return root().resolve(STATE).resolve(name);
    }

    private Path root() {
        return DriverRoot.of(tools);
    }
}
