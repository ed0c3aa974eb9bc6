package org.calx.testkit.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stand-in for NVIDIA's driver with up to eight H100s, whose faults a test sets while the agent and its containers run. Give the agent
 * {@link #environment()}. It needs root and a C compiler, and every user must be able to reach its folder.
 */
public final class ScriptedDriver {
    /** A command for a job in an image, which fails while the job's GPUs cannot compute. */
    public static final String WORK = "nvidia-smi --scripted-work";

    /** The devices are all /dev/null. */
    private static final String INSTALL = """
        umask 022
        cc -shared -fPIC -Wl,-soname,libcuda.so.1 -o lib/libcuda.so.580.65.06 libcuda.c
        ln -s libcuda.so.580.65.06 lib/libcuda.so.1
        mkdir dev
        for name in ctl -uvm $(seq 0 $(($0 - 1))); do mknod -m 666 dev/nvidia$name c 1 3; done
        chmod -R a+rX . && chmod a+x bin/*
        """;

    /** It is named like a library of the driver, so that the agent mounts it in containers. */
    private static final String STATE = "lib/libnvidia-state.so.580.65.06";

    /** What a GPU does. */
    public enum Condition {
        WELL,
        /** It runs at 86 °C, and works. */
        HOT,
        /** It has reached its limit of heat, so the hardware slows it. */
        THROTTLED,
        /** It has fallen off the bus. */
        LOST,
        /** The driver has been updated, which stops all GPUs. */
        MISMATCHED,
        /** It has not registered with the fabric, so CUDA fails with error 802 on all GPUs. */
        FABRIC_DOWN,
        /** Its sensors are normal, and CUDA gets no context. */
        CUDA_BROKEN,
        /** Its sensors are normal, and CUDA cannot be initialised on any GPU. */
        INIT_BROKEN,
        /** It counts an uncorrectable memory error, of which the kernel's log says nothing. */
        ECC_ERROR,
        /** It is a small card for the screen. */
        DISPLAY
    }

    private final Path root;
    private final Condition[] conditions;

    /** Installs it in a new folder. */
    public ScriptedDriver(Path root, int gpus) {
        this.root = root;
        conditions = new Condition[gpus];
        for (int gpu = 0; gpu < gpus; gpu++) {
            write("proc/driver/nvidia/gpus/" + address(gpu) + ".0/information", "Device Minor: \t " + gpu + "\n");
        }
        write("bin/dmesg", "#!/bin/sh\ncat '" + root + "/kernel.log'\n");
        write("bin/ldconfig", "#!/bin/sh\necho '\tlibcuda.so.1 (libc6,x86-64) => " + root + "/lib/libcuda.so.1'\n");
        write("usr/share/glvnd/egl_vendor.d/10_nvidia.json", "{\"ICD\": {\"library_path\": \"libEGL_nvidia.so.0\"}}\n");
        reboot();
        try {
            write("bin/nvidia-smi", template("nvidia-smi.sh"));
            write("libcuda.c", template("libcuda.c"));
            Process install = new ProcessBuilder("sh", "-ec", INSTALL, Integer.toString(gpus))
                    .directory(root.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(install.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (install.onExit().join().exitValue() != 0) {
                throw new IOException(output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A GPU's PCI address, as the agent shows it. */
    public static String address(int gpu) {
        return "0000:3" + gpu + ":00";
    }

    /** The variables with which {@code calx provider} finds it. */
    public Map<String, String> environment() {
        return Map.of(
                "PATH",
                root + "/bin:" + System.getenv("PATH"),
                "CALX_DRIVER_ROOT",
                root.toString(),
                "LD_LIBRARY_PATH",
                root + "/lib");
    }

    /** Saves a grade in an agent's folder, since these GPUs cannot be measured. */
    public void grade(Path agentFolder) {
        write(
                agentFolder.toAbsolutePath() + "/grade.json",
                "{\"tflops\": 790, \"memory_gbps\": 3000, \"measured_s\": "
                        + Instant.now().getEpochSecond() + "}");
    }

    /** Changes one GPU. */
    public void set(int gpu, Condition condition) {
        conditions[gpu] = condition;
        // In place and without truncation, because containers have the file mounted and may be reading it.
        write(
                STATE,
                Stream.of(conditions)
                        .map(each -> each.name().substring(0, 1))
                        .collect(Collectors.joining(" ", "", "\n")),
                StandardOpenOption.CREATE);
        if (condition == Condition.LOST) {
            logXid(gpu, 79);
        }
    }

    /** Adds an event to the kernel's log. */
    public void logXid(int gpu, int code) {
        write(
                "kernel.log",
                "[" + System.nanoTime() + "] NVRM: Xid (PCI:" + address(gpu) + "): " + code + ", pid=1\n",
                StandardOpenOption.APPEND);
    }

    /** Makes resets hang until the result is closed. */
    public AutoCloseable delayResets() {
        write("slow-reset", "");
        return () -> Files.delete(root.resolve("slow-reset"));
    }

    /** Ends all faults, empties the kernel's log and changes the boot id. The caller ends the processes. */
    public void reboot() {
        Arrays.setAll(conditions, gpu -> conditions[gpu] == Condition.DISPLAY ? Condition.DISPLAY : Condition.WELL);
        set(0, conditions[0]);
        write("kernel.log", "");
        write("proc/sys/kernel/random/boot_id", UUID.randomUUID().toString());
    }

    private String template(String name) throws IOException {
        try (InputStream text = ScriptedDriver.class.getResourceAsStream(name)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("@STATE@", root.resolve(STATE).toString())
                    .replace("@ROOT@", root.toString())
                    .replace("@ID@", "%08x".formatted(root.hashCode()));
        }
    }

    private void write(String name, String text, StandardOpenOption... options) {
        try {
            Files.createDirectories(root.resolve(name).getParent());
            Files.writeString(root.resolve(name), text, options);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
