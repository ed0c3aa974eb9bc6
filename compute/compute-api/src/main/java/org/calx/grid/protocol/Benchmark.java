package org.calx.grid.protocol;

/** The programs that measure a node from inside a job. Those for GPUs have never run on one. */
public final class Benchmark {
    /** Python that sets {@code torch}, the name {@code kind} of its devices and their module {@code api}: CUDA and ROCm, or Ascend. */
    public static final String DEVICES = """
        import importlib.util, os, time, torch
        kind = "npu" if importlib.util.find_spec("torch_npu") and __import__("torch_npu") else "cuda"
        api = getattr(torch, kind)
        """;

    /** The image in which NVIDIA GPUs are measured. It runs on drivers from 525 on, and on GPUs from Turing to Blackwell. */
    public static final String IMAGE = "docker.io/pytorch/pytorch:2.7.1-cuda12.8-cudnn9-runtime"
            + "@sha256:c16f4c749e2d9e96878875cdf6cc45cddda1d1a36fddd371dd6f2360f1b6e2a2";

    /** The feature of having {@link #IMAGE}, or the provider's replacement for it, without a pull. */
    public static final String IMAGE_FEATURE = "grade-image";

    /**
     * Python that prints TFLOPS and GB/s for each GPU, and 0 TFLOPS for one that multiplies wrongly.
     *
     * <p>The catalogue's references are each model's best product in stas00/ml-engineering, so this takes the best of those shapes, and times
     * them in the same way: 100 products after 50, with the cache emptied before each.
     */
    public static final String GPUS = DEVICES + """
        SHAPES = (2048, 2048, 13312), (1024, 10240, 5120), (2048, 5120, 6144), (1792, 16128, 3072), (10240, 15360, 8192)
        def seconds(work, before=lambda: None):
            events = [[api.Event(enable_timing=True) for _ in range(2)] for _ in range(150)]
            for start, end in events:
                before(); start.record(); work(); end.record()
            api.synchronize()
            return sum(start.elapsed_time(end) for start, end in events[50:]) / 100 / 1000
        def tflops(m, n, k, cache):
            a, b, c = (torch.randn(*shape, dtype=torch.bfloat16, device=kind) for shape in ((m, k), (n, k), (m, n)))
            return 2 * m * n * k / seconds(lambda: torch.mm(a, b.t(), out=c), cache.zero_) / 1e12
        for gpu in range(api.device_count()):
            with api.device(gpu):
                ones = torch.ones(256, 256, device=kind)
                right = bool((ones @ ones).eq(256).all())
                x, y = (torch.zeros(1 << 30, dtype=torch.uint8, device=kind) for _ in range(2))
                print("%f %f" % (right * max(tflops(*shape, y[:256 << 20]) for shape in SHAPES), 2 * (1 << 30) / seconds(lambda: y.copy_(x)) / 1e9))
        """;

    /** Python that prints {@code all-reduce} and the bus bandwidth of 4 GiB over all GPUs in GB/s, as nccl-tests defines it. */
    public static final String ALL_REDUCE = """
        import time, torch, torch.cuda.nccl
        count = torch.cuda.device_count()
        parts = [torch.ones(1 << 30, device=f"cuda:{gpu}") for gpu in range(count)]
        def reduce(times):
            start = time.perf_counter()
            for _ in range(times): torch.cuda.nccl.all_reduce(parts)
            for gpu in range(count): torch.cuda.synchronize(gpu)
            return (time.perf_counter() - start) / times
        reduce(1)
        assert all(part.eq(count).all() for part in parts), "all-reduce gets a wrong sum"
        print("all-reduce %f" % ((4 << 30) * 2 * (count - 1) / count / reduce(20) / 1e9))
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
