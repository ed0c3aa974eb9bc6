package org.calx.provider.internal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;

/**
 * A program that starts CUDA through the driver's own library. It runs in a container on the agent's Java, so it needs no toolkit, Python or
 * registry. It prints a line with the address and CUDA's status for each GPU, unless it cannot call the library.
 */
public final class CudaProbe {
    /** The lease in which it runs, above those of a venue. */
    public static final long LEASE_ID = 999_999_999_998L;

    /** Where its container has the agent's Java. */
    public static final String JAVA_HOME = "/.calx-java";

    /** Follows the address of a GPU that is in use. It gets no context, which would take its tenant's memory. */
    public static final String IN_USE = ",in-use";

    /** Precedes the first call of the driver, which may hang or crash. */
    public static final String CALLING = "calling-cuda";

    /** Follows that call. From then on, a hang or crash is that of one GPU. */
    public static final String INITIALISED = "cuda-initialised";

    private static final long TEST_BYTES = 1 << 20;

    private CudaProbe() {}

    /** Copies the program's classes to a folder that anybody may read. */
    public static void install(Path folder) {
        for (Class<?> type : List.of(CudaProbe.class, NativeLibrary.class, ToolException.class)) {
            Path parent = folder;
            for (String name : type.getPackageName().split("\\.")) {
                parent = Disk.folder(parent.resolve(name), "rwxr-xr-x");
            }
            String name = type.getSimpleName() + ".class";
            Disk.writePublic(parent.resolve(name), "");
            try (InputStream code = type.getResourceAsStream(name)) {
                Files.write(parent.resolve(name), code.readAllBytes());
            } catch (IOException e) {
                throw new ToolException("install the CUDA probe", e);
            }
        }
    }

    /** Takes PCI addresses. */
    static void main(String[] gpus) {
        NativeLibrary cuda = NativeLibrary.open("libcuda.so.1")
                .filter(library -> library.has("cuInit"))
                .orElse(null);
        if (cuda == null) {
            System.out.println("libcuda.so.1 does not load");
            return;
        }
        boolean isComplete = cuda.has("cuDevicePrimaryCtxRetain");
        if (isComplete) {
            System.out.println(CALLING);
        }
        int status = cuda.call("cuInit", 0);
        if (isComplete && status == 0) {
            System.out.println(INITIALISED);
        }
        for (String gpu : gpus) {
            String address = gpu.replace(IN_USE, "");
            if (status != 0 || isComplete) {
                System.out.println(address + " " + (status != 0 ? status : use(cuda, address, gpu.endsWith(IN_USE))));
            }
        }
    }

    /** Returns the status of the first call that fails, or 0. */
    private static int use(NativeLibrary cuda, String address, boolean isInUse) {
        MemorySegment result = Arena.global().allocate(JAVA_LONG);
        List<IntSupplier> calls = List.of(
                () -> cuda.call("cuDeviceGetByPCIBusId", result, Arena.global().allocateFrom(address + ".0")),
                () -> cuda.call("cuDevicePrimaryCtxRetain", result, result.get(JAVA_INT, 0)),
                () -> cuda.call("cuCtxSetCurrent", result.get(ADDRESS, 0)),
                () -> cuda.call("cuMemAlloc_v2", result, TEST_BYTES),
                () -> cuda.call("cuMemsetD32_v2", result.get(JAVA_LONG, 0), 0, TEST_BYTES / Integer.BYTES),
                () -> cuda.call("cuCtxSynchronize"));
        return calls.stream()
                .limit(isInUse ? 1 : calls.size())
                .mapToInt(IntSupplier::getAsInt)
                .filter(status -> status != 0)
                .findFirst()
                .orElse(0);
    }
}
