package org.calx.index.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Board forms and regions, as catalogues of GPU clouds write them. */
class OffersTest {
    private static final String CATALOGUE =
            "InstanceType,AcceleratorName,AcceleratorCount,GpuInfo,Price,SpotPrice,Region\n";

    private final List<String> warnings = new ArrayList<>();

    private List<Observation> read(String text) {
        Path name = Path.of("cloud-2026-07-14.csv");
        List<Observation> rows = new ArrayList<>();
        ObservationReader.readText(name, text, RowLog.counting(List.of(name)).warningTo(warnings::add), rows::add);
        return rows;
    }

    @ParameterizedTest
    @CsvSource({
        "1x-H100_SXM-32-65536, H100, 0, H100",
        "1x-H100_NVL-32-65536, H100, 0, H100NVL",
        "gpu_1x_h100_pcie, H100, 0, H100PCIE",
        "1x-H200_NVL-32-65536, H200, 0, H200NVL",
        "8xH100-NVLink, H100, 0, H100",
        "1x-A100_PCIE-32-65536, A100, 40960, A100PCIE40",
        "1x-A100_PCIE-32-65536, A100, 81920, A100PCIE",
        "1x-A100_SXM4-32-65536, A100, 81920, A100",
        "p4d.24xlarge, A100, 40960, A100SXM40",
        "Standard_NC40ads_H100_v5, H100, 0, H100NVL",
        "Standard_ND96isr_H100_v5, H100, 0, H100",
        "Standard_NC24ads_A100_v4, A100-80GB, 0, A100PCIE",
        "1x_H100_SECURE, H100, 0, H100PCIE",
        "1x_H100-SXM_SECURE, H100-SXM, 0, H100",
        "large, NVIDIA H100 80GB HBM3, 0, H100",
        "large, H100-PCIe-80GB, 0, H100PCIE",
        "large, A100-SXM4-40GB, 0, A100SXM40",
        "1x-L40S_PCIE, L40S, 0, L40S"
    })
    void theBoardFormIsPartOfTheModel(String instance, String accelerator, int memoryMib, String model) {
        String row = "%s,%s,1,{'TotalGpuMemoryInMiB': %d},2.00,0,us-east-1".formatted(instance, accelerator, memoryMib);
        assertThat(read(CATALOGUE + row)).extracting(Observation::model).containsExactly(model);
    }

    @Test
    void furtherColumnsOfFormAndRegionCount() {
        assertThat(read("""
                        start,product,source,price,unit,Form Factor,Region
                        2026-07-14,H100,cloud,2.00,USD/GPUh,SXM5,DE
                        2026-07-14,H100,cloud,1.50,USD/GPUh,PCIe,US
                        """))
                .extracting(row -> row.model() + " " + Regions.of(row.region()))
                .containsExactly("H100 EU", "H100PCIE US");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "France, FR, EU | EU",
                "Texas, US, NA | US",
                ", CA, NA | US",
                "Beijing, CN, AS | CN",
                "Luxembourg, LU, EU | EU",
                "Wilmington, DE, US | US",
                "Frankfurt, Germany | EU",
                "eu-west-1 | EU",
                "ap-northeast-1 | ASIA",
                "ap-southeast-2 | OTHER",
                "cn-north-1 | CN",
                "eastus2 | US",
                "germanywestcentral | EU",
                "Atlantis | ANY"
            })
    void placesFindTheirRegion(String place, String region) {
        assertThat(Regions.of(place)).isEqualTo(region);
    }

    @Test
    void anUnknownRegionIsReportedOnce() {
        assertThat(read(CATALOGUE + "a,H100,1,,2,0,Atlantis\nb,H100,1,,3,0,Atlantis\nc,H100,1,,3,0,global"))
                .hasSize(3);
        assertThat(warnings).singleElement().asString().contains("line 2: region 'ATLANTIS' is not known");
    }

    @ParameterizedTest
    @CsvSource({"false, A6000 ANY", "true, RTXA6000 ASIA"})
    void laterNamesCountOnlyWhenAskedFor(boolean isLatest, String expected, @TempDir Path folder) throws IOException {
        List<Path> files = List.of(
                Files.writeString(
                        folder.resolve("cloud-2026-07-14.csv"),
                        "InstanceType,AcceleratorName,AcceleratorCount,Price,SpotPrice,Region\nsmall,A6000,1,0.8,,malaysiawest\n"));
        List<String> rows = new ArrayList<>();
        ObservationReader.read(
                files,
                true,
                isLatest,
                RowLog.counting(files),
                row -> rows.add(row.model() + " " + Regions.of(row.region())));
        assertThat(rows).containsExactly(expected);
    }
}
