package org.calx.provider.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Arrays;
import java.util.List;
import org.calx.provider.telemetry.Finding.Severity;
import org.junit.jupiter.api.Test;

/** Layouts that the saved outputs lack, written after public bug reports. Each is also fuzzed. */
class ToolOutputTest {
    @Test
    void theDriversVersionHasNoNoticeOfDeprecation() {
        String head = "==============NVSMI LOG==============\n\n";
        String old = "Driver Version : 610.57.04 [Deprecated; will be removed in CUDA 14.0. Use KMD Version instead]\n";
        String gpu = "Attached GPUs : 1\nGPU 00000000:18:00.0\n    Product Name : NVIDIA H100 80GB HBM3\n";

        for (String version : List.of(old, "KMD Version : 610.57.04\n")) {
            assertThat(ToolOutput.parse(head + version + gpu).driverVersion()).isEqualTo("610.57.04");
        }
    }

    @Test
    void aCsvInALoopGivesEachGpusLastRow() {
        Report report = parse("""
                $ nvidia-smi --query-gpu=index,name,memory.total,power.draw,temperature.gpu --format=csv,nounits -l 1
                index, name, memory.total [MiB], power.draw [W], temperature.gpu
                0, NVIDIA H100 PCIe, 81559, 50.5, 30
                1, NVIDIA H100 PCIe, 81559, [N/A], [GPU requires reset]
                index, name, memory.total [MiB], power.draw [W], temperature.gpu
                0, NVIDIA H100 PCIe, 81559, 300.25, 61
                """);

        assertThat(values(report, "product", "power_w", "temperature_c"))
                .containsExactly("H100-PCIE 300.25 61", "H100-PCIE null null");
        assertThat(report.findings())
                .extracting(Finding::gpu, Finding::code)
                .containsExactly(tuple(1, "reset_required"));
    }

    @Test
    void aTableThatWentThroughAWebPageReadsLikeTheOriginal() {
        String original = "name, memory.total [MiB]\nNVIDIA H100 PCIe, 81559 MiB\n";
        String copied =
                original.replace("memory.total [MiB]", "Total memory (MiB)").replace(' ', '\u00a0');

        assertThat(parse(copied).toMap()).isEqualTo(parse(original).toMap());
    }

    @Test
    void aCsvWithoutAHeaderNeedsItsColumns() {
        String rows = "Tesla V100-SXM2-16GB, 16384, 7\n";

        assertThatThrownBy(() -> ToolOutput.parse(rows)).hasMessageContaining("--columns");
        assertThat(values(
                        ToolOutput.parse(rows, List.of("name", "memory.total", "memory.used")),
                        "product",
                        "memory_mib"))
                .containsExactly("V100 16384");
    }

    @Test
    void theDrawnTableOfNvidiaSmi() {
        Report report = parse("""
                Unable to determine the device handle for GPU2: 0000:41:00.0: Unknown Error
                | NVIDIA-SMI 550.54.15              Driver Version: 550.54.15      CUDA Version: 12.4     |
                | GPU  Name                 Persistence-M | Bus-Id          Disp.A | Volatile Uncorr. ECC |
                | Fan  Temp   Perf          Pwr:Usage/Cap |           Memory-Usage | GPU-Util  Compute M. |
                |   0  NVIDIA A100-SXM4-40GB          Off |   00000000:00:04.0 Off |                    2 |
                | N/A   33C    P0             46W /  400W |       4MiB /  40960MiB |      7%      Default |
                |                                         |                        |             Disabled |
                |   1  GeForce GTX 1050    WDDM | 00000000:01:00.0  On |                  N/A |
                | 30%   41C    P8    N/A /  N/A |     75MiB /  4096MiB |    ERR!      Default |
                """);

        assertThat(values(report, "product", "memory_mib", "power_w", "utilisation_pct"))
                .containsExactly("A100-40GB 40960 46 7", "GTX1050 4096 null null");
        assertThat(report.findings()).extracting(Finding::code).containsExactly("ecc_uncorrected", "gpu_lost");
    }

    @Test
    void anXmlEntityIsNeverResolved() {
        String xml = """
                <!DOCTYPE nvidia_smi_log [<!ENTITY name "expanded">]>
                <nvidia_smi_log><gpu id="0:1"><product_name>&name;</product_name></gpu></nvidia_smi_log>
                """;

        assertThatThrownBy(() -> ToolOutput.parse(xml)).isInstanceOf(UnreadableOutput.class);
        assertThat(values(parse(xml.replace("&name;", "NVIDIA B200")), "product", "memory_mib"))
                .containsExactly("B200 null");
    }

    @Test
    void migSlicesMakeOneCardAndBlankMarkersAreUnknown() {
        Report report = parse("""
                # TYPE DCGM_FI_DEV_POWER_USAGE gauge
                DCGM_FI_DEV_POWER_USAGE{gpu="0",UUID="GPU-a",modelName="NVIDIA A30",GPU_I_ID="1",hostname="n1"} 1.105e+02
                DCGM_FI_DEV_POWER_USAGE{gpu="0",UUID="GPU-a",modelName="NVIDIA A30",GPU_I_ID="2",hostname="n1"} 1.105e+02
                DCGM_FI_DEV_FB_FREE{gpu="0",UUID="GPU-a",GPU_I_ID="2",hostname="n1"} 12000
                DCGM_FI_DEV_FB_USED{gpu="0",UUID="GPU-a",GPU_I_ID="2",hostname="n1"} 32
                DCGM_FI_DEV_GPU_TEMP{gpu="0",UUID="GPU-a",hostname="n1"} 2147483634
                DCGM_FI_DEV_TOTAL_ENERGY_CONSUMPTION{gpu="0",UUID="GPU-a",hostname="n1"} 9223372036854775794
                DCGM_FI_DEV_CLOCK_THROTTLE_REASONS{gpu="0",UUID="GPU-a",hostname="n1"} 65
                """);

        assertThat(values(report, "mig_slices", "power_w", "memory_mib", "temperature_c", "energy_mj"))
                .containsExactly("2 110.5 null null null");
        assertThat(report.findings()).extracting(Finding::code).containsExactly("hw_thermal_slowdown");
    }

    @Test
    void amdToolsInEachOfTheirForms() {
        String device = """
                {"gpu": 0, "asic": {"market_name": "AMD Radeon Graphics", "device_id": "0x74a1"}, "board": {"product_name": "AMD Instinct MI300X OAM"},
                 "vram": {"size": {"value": 196592, "unit": "MB"}}, "power": {"socket_power": "N/A"}}""";
        for (String output : List.of(
                "[" + device + "]",
                "{\"gpu_data\": [" + device + "]}",
                "WARNING: low-power state\n{\"card0\": {\"Card Series\": \"Instinct MI300X\", \"VRAM Total Memory (B)\": \"206141652992\"}}",
                "==== ROCm System Management Interface ====\nGPU[0]\t\t: Card Series: \t\tMI300X\nGPU[0]\t\t: VRAM Total Memory (B): 206141652992\n",
                "device,Card series,VRAM Total Memory (B)\ncard0,AMD Instinct MI300X,206141652992\n")) {
            assertThat(values(parse(output), "vendor", "product", "memory_mib", "power_w"))
                    .as(output)
                    .containsExactly("amd MI300X 196592 null");
        }
    }

    @Test
    void anAscendCardWithTwoChips() {
        Report report = parse("""
                | npu-smi 25.2.1                   Version: 25.2.1                                               |
                | NPU   Name                | Health        | Power(W)    Temp(C)           Hugepages-Usage(page)|
                | Chip  Phy-ID              | Bus-Id        | AICore(%)   Memory-Usage(MB)  HBM-Usage(MB)        |
                | 0     910B3               | OK            | 165.4       44                0    / 0             |
                | 0     0                   | 0000:9D:00.0  | 12          0    / 0          29726/ 65536         |
                | 0     910B3               | Alarm         | -           41                0    / 0             |
                | 1     1                   | 0000:9F:00.0  | 0           0    / 0          3195 / 65536         |
                | NPU     Chip              | Process id    | Process name             | Process memory(MB)      |
                | 0       0                 | 692318        | python3                  | 12417                   |
                | 0       1                 | 692318        | python3                  | 12417                   |
                """);

        assertThat(values(report, "product", "memory_used_mib", "memory_mib", "power_w"))
                .containsExactly("910B 29726 65536 165.4", "910B 3195 65536 null");
        assertThat(report.findings())
                .extracting(Finding::gpu, Finding::severity)
                .containsExactly(tuple(1, Severity.DRAIN));
    }

    @Test
    void aHarmlessXidDoesNotHideAGraveOne() {
        Report report = parse("""
                Mar  3 10:00:01 n1 kernel: NVRM: Xid (PCI:0000:3b:00): 62, 0000(0000) 00000000 00000000
                Mar  3 10:00:02 n1 kernel: NVRM: Xid (PCI:0000:3b:00): 45, pid=4021, Ch 00000008
                [ 812.4] NVRM: Xid (PCI:0000:5e:00 GPU-I:03): 94, pid=7062, Contained: SM (0x1). RST: No
                [ 900.1] NVRM: GPU 0000:86:00.0: GPU has fallen off the bus.
                """);

        assertThat(report.findings())
                .extracting(Finding::gpu, Finding::code, Finding::severity)
                .containsExactly(
                        tuple(0, "xid_62", Severity.DRAIN),
                        tuple(0, "xid_45", Severity.TENANT),
                        tuple(1, "xid_94", Severity.WATCH),
                        tuple(2, "xid_79", Severity.DRAIN));
    }

    @Test
    void aGpuThatIsOffTheBusAtBootIsReportedOverThreeLines() {
        Report report = parse("""
            [ 4.1] NVRM: The NVIDIA GPU 0000:41:00.0
                   NVRM: (PCI ID: 10de:2330) installed in this system has
                   NVRM: fallen off the bus and is not responding to commands.
            [ 4.2] NVRM: GPU 0000:61:00.0: RmInitAdapter succeeded!
            [ 9.0] NVRM: GPU 0000:86:00.0: GPU has fallen off the bus.
            """);

        assertThat(report.xids())
                .extracting(Xid::code, Xid::pciBusId)
                .containsExactly(tuple(79, "0000:41:00"), tuple(79, "0000:86:00"));
    }

    @Test
    void inactiveLinksDrainOnlyCardsThatShouldUseThemAll() {
        Report report = parse("""
            GPU 0: NVIDIA H100 NVL (UUID: GPU-a)
                     Link 3: 26.562 GB/s
                     Link 4: <inactive>
            GPU 1: Tesla V100-SXM2-32GB (UUID: GPU-b)
                     Link 2: 25.781 GB/s
                     Link 3: <inactive>
            """);

        assertThat(report.findings()).extracting(Finding::severity).containsExactly(Severity.WATCH, Severity.DRAIN);
    }

    @Test
    void differentCardsAreDifferentProducts() {
        Report report = parse("""
            name, pci.device_id
            Quadro RTX 6000, 0x1E3010DE
            NVIDIA RTX 6000 Ada Generation, 0x26B110DE
            NVIDIA RTX 4000 SFF Ada Generation, 0x27B010DE
            NVIDIA GeForce RTX 4090 Laptop GPU, 0x271710DE
            NVIDIA GeForce RTX 4090 D, 0x268510DE
            NVIDIA GeForce RTX 4070 Ti SUPER, 0x270510DE
            NVIDIA T1000 8GB, 0x1FF010DE
            GRID A100-4C, 0x20B010DE
            NVIDIA A10-4Q, 0x223610DE
            """);

        assertThat(values(report, "product"))
                .containsExactly(
                        "RTX6000",
                        "RTX6000-ADA",
                        "RTX4000-SFF-ADA",
                        "RTX4090-LAPTOP",
                        "RTX4090-D",
                        "RTX4070TISUPER",
                        "T1000",
                        "GRID-A100-4C",
                        "A10-4Q");
    }

    @Test
    void aRecentNcclTestWithWrongValues() {
        Report report = parse("""
                # Collective test starting: all_reduce_perf
                #  Rank  0 Group  0 Pid 77 on n1 device  0 [0000:18:00] NVIDIA H200
                #       size         count      type   redop    root     time   algbw   busbw #wrong     time   algbw   busbw #wrong
                  4294967296    1073741824     float     sum      -1    15900  270.12  472.71      3    15910  269.95  472.42      0
                # Out of bounds values : 3 FAILED
                """);

        assertThat(report.collective()).isEqualTo(new Report.Collective("all_reduce", 4L << 30, 270.12, 472.71, 3L));
        assertThat(report.findings()).extracting(Finding::code).containsExactly("collective");
    }

    @Test
    void aRequeuedJobCountsEachRunOnce() {
        String first =
                "7|REQUEUED|2026-01-01T00:00:00|2026-01-01T00:00:10|2026-01-01T00:01:50|cpu=4,gres/gpu:a100=2,gres/gpu=2,gres/gpumem=80G\n";
        Report report = parse(
                "JobID|State|Submit|Start|End|AllocTRES\n" + first + first.replace("7|", "7.batch|") + first
                        + "7|COMPLETED|2026-01-01T00:01:50|2026-01-01T00:02:00|2026-01-01T00:02:30|cpu=4,gres/gpu:a100=1,gres/gpu:h100=2\n");

        assertThat(report.gpuSeconds()).isEqualTo(2 * 100 + 3 * 30);
    }

    @Test
    void aColumnThatSacctCutShortIsUnknown() {
        Report report = parse("""
                JobID           Elapsed  AllocTRES
                ------------ ---------- ----------
                12_3         1-00:00:01 billing=8+
                """);

        assertThat(report.jobs())
                .extracting(Allocation::elapsedS, Allocation::gpus)
                .containsExactly(tuple(86_401L, null));
    }

    private static Report parse(String output) {
        Damage.survive(output, 300);
        return ToolOutput.parse(output);
    }

    private static List<String> values(Report report, String... names) {
        return report.gpus().stream()
                .map(gpu -> String.join(
                        " ",
                        Arrays.stream(names)
                                .map(name -> String.valueOf(gpu.toMap().get(name)))
                                .toList()))
                .toList();
    }
}
