package org.calx.grid.protocol;

/** The programs that measure a node from inside a job. Those for GPUs have never run on one. */
public final class Benchmark {
    /** Python that sets {@code torch}, the name {@code kind} of its devices and their module {@code api}: CUDA and ROCm, or Ascend. */
    public static final String DEVICES = """
        import importlib.util, os, time, torch
        kind = "npu" if importlib.util.find_spec("torch_npu") and __import__("torch_npu") else "cuda"
        api = getattr(torch, kind)
        """;

    /** Python that prints TFLOPS and GB/s for each GPU, and 0 TFLOPS for one that multiplies wrongly. */
    public static final String GPUS = DEVICES + """
        def seconds(work):
            work(); api.synchronize(); start = time.perf_counter()
            for _ in range(200): work()
            api.synchronize()
            return (time.perf_counter() - start) / 200
        for gpu in range(api.device_count()):
            with api.device(gpu):
                ones = torch.ones(256, 256, device=kind)
                right = bool((ones @ ones).eq(256).all())
                a, b, c = (torch.randn(8192, 8192, dtype=torch.bfloat16, device=kind) for _ in range(3))
                x, y = (torch.zeros(1 << 30, dtype=torch.uint8, device=kind) for _ in range(2))
                print("%f %f" % (right * 2 * 8192 ** 3 / seconds(lambda: torch.mm(a, b, out=c)) / 1e12, 2 * (1 << 30) / seconds(lambda: y.copy_(x)) / 1e9))
        """;

    /** Python that prints the GB/s of one core's best copy of 64 MiB, after 0 TFLOPS: a core's product is measured only in Java. */
    public static final String CORES = """
        import time
        x, y = bytearray(b"1") * (64 << 20), memoryview(bytearray(64 << 20))
        best, end = 1e9, time.perf_counter() + 2
        while (start := time.perf_counter()) < end:
            y[:] = x
            best = min(best, time.perf_counter() - start)
        print("0.0 %f" % (2 * len(x) / best / 1e9))
        """;

    private Benchmark() {}

    /** A shell command that runs such a program, unaffected by files, packages and programs in the working folder. */
    public static String command(String python) {
        return "PATH=${PATH#\"$HOME\"/.local/bin:} python3 -I - <<'END'\n" + python + "END\n";
    }
}
