package org.calx.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.Architecture;
import org.calx.table.internal.Places;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudCataloguesTest {
    /** All of botocore 1.45. */
    private static final String AWS_REGIONS = """
        af-south-1 ap-east-1 ap-east-2 ap-northeast-1 ap-northeast-2 ap-northeast-3 ap-south-1 ap-south-2
        ap-southeast-1 ap-southeast-2 ap-southeast-3 ap-southeast-4 ap-southeast-5 ap-southeast-6 ap-southeast-7
        ca-central-1 ca-west-1 eu-central-1 eu-central-2 eu-north-1 eu-south-1 eu-south-2 eu-west-1 eu-west-2
        eu-west-3 il-central-1 me-central-1 me-south-1 me-west-1 mx-central-1 sa-east-1 sa-west-1 us-east-1 us-east-2
        us-west-1 us-west-2 cn-north-1 cn-northwest-1 eusc-de-east-1 us-iso-east-1 us-iso-west-1 us-isob-east-1
        us-isob-west-1 eu-isoe-west-1 us-isof-east-1 us-isof-south-1 us-gov-east-1 us-gov-west-1
        """;

    /** At least one for each country in the open data of Microsoft's FinOps toolkit. */
    private static final String AZURE_REGIONS = """
        uaecentral uaenorth westeurope northeurope eastasia southeastasia austriaeast australiacentral2 australiaeast
        australiasoutheast usdodeast belgiumcentral chinanorth3 chinaeast2 eastus2 westindia brazilsoutheast
        canadacentral centraluseuap eastus2euap northcentralus switzerlandnorth chilecentral southafricawest
        southafricanorth ukwest germanywestcentral denmarkeast japaneast spaincentral finlandcentral francesouth
        greececentral indonesiacentral israelcentral jioindiawest indiasouthcentral italynorth koreasouth malaysiawest
        mexicocentral newzealandnorth norwayeast usgovarizona usgovvirginia polandcentral qatarcentral saudiarabiaeast
        swedencentral singaporecentral southcentralusstg taiwannorthwest usseceast
        """;

    /** All GPUs of SkyPilot's catalogue v8, except RTX6000, which is three cards. */
    private static final String MODELS = """
        A10 A100 A100-80GB A100-80GB-SXM A10G A30 A40 A4000 A6000 A800 B200 GH200 GTX1660S Gaudi_HL-205 H100 H100-MEGA
        H100-NVL H100-NVLINK H100-SXM H200 H200-SXM K80 L4 L40 L40S M4000 M60 MI300X P100 P4 P4000 RTX3060 RTX3070
        RTX3080 RTX3090 RTX4000-Ada RTX4090 RTX5060 RTX5090 RTX6000-Ada RTXA4000 RTXA4500 RTXA5000 RTXA6000
        RTXPRO6000S RTXPRO6000WS Radeon_MI25 Radeon_Pro_V520 T4 T4g V100 V100-32GB
        """;

    private static List<String> regions(String place) {
        return Places.regionsOf(Places.standard(place));
    }

    @Test
    void theCloudsNamesAreKnown() {
        assertThat((AWS_REGIONS + AZURE_REGIONS).split("\\s+"))
                .filteredOn(place -> regions(place).isEmpty())
                .isEmpty();
        assertThat(MODELS.split("\\s+"))
                .filteredOn(name -> Accelerators.builtIn().identify(name).isEmpty())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "gpu_rental_prices_open/gpu_rental_open",
        "gpu_multi_provider_daily/gpu_rental_daily",
        "gpu_gcp_list_history/gcp_gpu_prices"
    })
    void publishedPriceListsHaveNoUnknownName(String name) throws IOException {
        Path file = Path.of(System.getProperty("calx.data", "../../../shared/data"), name + ".csv.gz");
        assumeTrue(Files.isRegularFile(file), "needs the reference data " + file);
        Set<String> models = new HashSet<>();
        Set<String> places = new HashSet<>();
        try (TableRows rows = TableRows.open(file)) {
            int region = rows.columns().place("region");
            for (Row row = rows.next(); row != null; row = rows.next()) {
                models.add(row.text(rows.columns().needed("gpu_model")));
                places.add(region < 0 ? "any" : row.text(region));
            }
        }
        assertThat(models)
                .filteredOn(model -> Architecture.of(model).isEmpty()
                        || Accelerators.builtIn().identify(model).isEmpty())
                .isEmpty();
        assertThat(places)
                .filteredOn(place -> regions(place).isEmpty())
                .isSubsetOf("any", "global", "secure", "community");
    }

    @ParameterizedTest
    @CsvSource({"malaysiawest, [], ASIA", "uaenorth, [], OTHER", "LU, [], EU", "ap-sydney-1, [ASIA], OTHER"})
    void theFirstEditionOfPlacesStays(String place, String first, String latest) {
        assertThat(Places.regionsOf(place)).hasToString(first);
        assertThat(regions(place)).containsExactly(latest);
    }

    @Test
    void theFirstEditionOfModelsStays() {
        assertThat(Accelerators.builtIn().name("A6000")).isEqualTo("A6000");
        assertThat(Accelerators.builtIn().same("A6000", "NVIDIA RTX A6000")).isTrue();
    }
}
