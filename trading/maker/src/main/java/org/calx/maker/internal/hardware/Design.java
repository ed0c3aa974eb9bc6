package org.calx.maker.internal.hardware;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.calx.api.internal.file.Bundled;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.hash.Hashes;

/** The design's files, and the simulator that Verilator makes of them. */
final class Design {
    private static final List<String> FILES = List.of(
            "maker_chip.sv",
            "future_tick.sv",
            "black76.sv",
            "quote_side.sv",
            "order_gate.sv",
            "parts.sv",
            "harness.cpp",
            "tail.hex",
            "density.hex",
            "reciprocal.hex",
            "logarithm.hex");
    private static final int NAME_HASH_BYTES = 8;

    private Design() {}

    static byte[] read(String file) {
        return Bundled.bytes(Design.class, "/hardware/" + file);
    }

    /** Returns the program, which must run in its folder. It is compiled into the user's cache once for each version of the design. */
    static synchronized Path simulator() throws IOException {
        MessageDigest digest = Hashes.newSha256();
        FILES.forEach(file -> digest.update(read(file)));
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path folder = (cache.isEmpty() ? Path.of(home, ".cache") : Path.of(cache))
                .resolve("calx/hardware-" + HexFormat.of().formatHex(digest.digest(), 0, NAME_HASH_BYTES))
                .toAbsolutePath();
        Path program = Files.createDirectories(folder).resolve("maker_chip");
        // A maker and its standby may start together.
        try (FileChannel lock =
                        FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = lock.lock()) {
            if (!Files.exists(program)) {
                DurableFiles.publish(compile(folder), program);
            }
        }
        return program;
    }

    private static Path compile(Path folder) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "verilator",
                "--cc",
                "--exe",
                "--build",
                "-Wno-fatal",
                "--top-module",
                "maker_chip",
                "-MAKEFLAGS",
                "--always-make OPT_FAST=-O1 OPT_GLOBAL=-O0"));
        for (String file : FILES) {
            Files.write(folder.resolve(file), read(file));
            if (!file.endsWith(".hex")) {
                command.add(file);
            }
        }
        Path log = folder.resolve("build.log");
        Process build = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (build.onExit().join().exitValue() != 0) {
            throw new IOException("its build failed; see " + log);
        }
        return folder.resolve("obj_dir/Vmaker_chip");
    }
}
