package org.calx.provider.engine.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageNeedsTest {
    /** In the form of NVIDIA's CUDA images. */
    private static final String CUDA_12_8 =
            "cuda>=12.8 brand=tesla,driver>=470,driver<471 brand=nvidia,driver>=535,driver<536";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "570.86.15, 12.8, geforce, true",
        "580.1, 12.10, geforce, true",
        "535.104.05, 12.2, nvidia, true",
        "535.104.05, 12.2, tesla, false",
        "545.23, 12.3, nvidia, false",
        "470.0, 11.4, tesla, true"
    })
    void oneAlternativeMustHoldInFull(String driver, String cuda, String brand, boolean isMet) {
        assertThat(new CudaDriver(driver, cuda, brand).meets(CUDA_12_8)).isEqualTo(isMet);
    }

    @Test
    void anImageForANewerDriverOrAnotherProcessorIsRefusedAsTheHostsFault() {
        assertThatThrownBy(() -> needs("/", "cuda>=13.0").require(Map.of()))
                .hasMessageStartingWith(Syncing.HOST_FAULT
                        + "the image needs cuda>=13.0, and the host has driver 535.104.05 with CUDA 12.2");
        assertThatThrownBy(() -> needs("linux/s390x", "").require(Map.of()))
                .hasMessageStartingWith(Syncing.HOST_FAULT + "the image is built for linux/s390x");
        needs("/", "cuda>=13.0").require(Map.of("NVIDIA_DISABLE_REQUIRE", "1"));
        needs("/", "cuda>=12.9").require(Map.of());
        assertThat(needs("/", CUDA_12_8).compatibilityLibraries()).contains("/usr/local/cuda/compat");
        assertThat(needs("/", "cuda>=12.2").compatibilityLibraries()).isEmpty();
    }

    @Test
    void noRequirementOrNameBreaksItsParser() {
        Random random = new Random(Seeds.get());
        List<String> pieces = List.of(
                "cuda", "driver", "brand", ">", "=", "<", "!", ",", " ", ".", "0", "99999999999", "/", ":", "@");
        for (int round = 0; round < 5_000; round++) {
            String text = random.ints(random.nextInt(9), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            assertThat(new CudaDriver("535.1", "12.2", "tesla").meets(text + " cuda>=12"))
                    .isTrue();
            assertThat(ImageName.parse(text).registry()).isNotEmpty();
        }
        assertThat(ImageName.parse("ubuntu")).isEqualTo(ImageName.parse("index.docker.io/library/ubuntu:latest"));
    }

    @Test
    void ubuntusRefusalOfBubblewrapNamesAppArmor() {
        assertThat(LocalChecks.sandboxRemedy(
                        false,
                        "bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted",
                        Path.of("/usr/bin/bwrap")))
                .contains("/usr/bin/bwrap flags=(unconfined) { userns, }", "apparmor_parser");
    }

    private ImageNeeds needs(String platform, String requirement) {
        Disk.write(Disk.folder(folder.resolve("bin"), "rwx------").resolve("sh"), "");
        Login.executable(folder.resolve("nvidia-smi"), """
            #!/bin/sh
            echo '<driver_version>535.104.05</driver_version><cuda_version>12.2</cuda_version><product_brand>NVIDIA</product_brand>'
            """);
        Image image = new Image(
                List.of(folder),
                Map.of("NVIDIA_REQUIRE_CUDA", requirement),
                "0",
                0,
                0,
                "",
                Optional.empty(),
                platform,
                EntryPoint.NONE);
        return new ImageNeeds(
                Tools.system().with("PATH", folder.toString()), image, List.of(folder.resolve("nvidia0")));
    }
}
