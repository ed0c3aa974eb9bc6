package org.calx.provider.telemetry;

import java.util.List;
import java.util.Locale;

/**
 * What is known of a GPU, with the names under which the tools report it.
 *
 * <p>Names are whole paths in the form of {@link Fields#key}, best first: MIG slices and the module's power block
 * repeat the card's child names.
 */
public enum Metric {
    INDEX(Kind.COUNT, "index gpu"),
    MODEL(Kind.NAME, "productname name gpuname modelname cardseries devicename board/productname asic/marketname"),
    UUID(Kind.TEXT, "uuid gpuuuid uniqueid asic/asicserial"),
    HOST(Kind.TEXT, "hostname"),
    PCI_BUS_ID(Kind.TEXT, "pci/pcibusid pci/busid pcibusid gpubusid pcibus bus/bdf bdf busid"),
    PCI_DEVICE_ID(Kind.TEXT, "pci/pcideviceid pci/deviceid pcideviceid deviceid gpuid asic/deviceid"),
    MEMORY_MIB(
            Kind.MEMORY,
            "fbmemoryusage/total memoryusage/total memorytotal fbtotal vramtotalmemory vram/size vram/vramsizemb"
                    + " memusage/totalvram totalmemory"),
    MEMORY_USED_MIB(
            Kind.MEMORY, "fbmemoryusage/used memoryusage/used memoryused fbused vramtotalusedmemory memusage/usedvram"),
    UTILISATION_PCT(
            Kind.PERCENT,
            "utilization/gpuutil utilization/gpu utilizationgpu gpuutil gpuuse dcuuse hcuuse usage/gfxactivity aicore"),
    TEMPERATURE_C(
            Kind.CELSIUS,
            "temperature/gputemp temperature/gpucurrenttemp temperature/gpu temperaturegpu gputemp temp"
                    + " temperaturesensoredge temperaturesensorjunction temperature/edge temperature/hotspot"),
    MEMORY_TEMPERATURE_C(
            Kind.CELSIUS,
            "temperature/memorytemp temperature/memorycurrenttemp temperaturememory memorytemp"
                    + " temperaturesensormemory temperaturesensormem temperature/mem"),
    POWER_W(
            Kind.WATTS,
            "gpupowerreadings/powerdraw gpupowerreadings/averagepowerdraw gpupowerreadings/instantpowerdraw"
                    + " gpupowerreadings/instantaneouspowerdraw powerreadings/powerdraw powerdraw powerdrawaverage"
                    + " powerdrawinstant powerusage averagegraphicspackagepower currentsocketgraphicspackagepower"
                    + " power/socketpower power/averagesocketpower power"),
    POWER_LIMIT_W(
            Kind.WATTS,
            "gpupowerreadings/currentpowerlimit powerreadings/enforcedpowerlimit powerreadings/powerlimit"
                    + " enforcedpowerlimit powerlimit powermgmtlimit maxgraphicspackagepower limit/socketpower"
                    + " limit/ppt0/socketpowerlimit limit/maxpower"),
    /** In millijoules since the driver loaded. */
    ENERGY_MJ(Kind.COUNT, "totalenergyconsumption"),
    SM_CLOCK_MHZ(Kind.COUNT, "clocks/smclock clocks/sm clockscurrentsm clockssm smclock sclkclockspeed"),
    PCIE_WIDTH(
            Kind.COUNT,
            "pci/pcigpulinkinfo/linkwidths/currentlinkwidth pci/gpulinkinfo/linkwidth/current pcielinkwidthcurrent"
                    + " pcielinkwidth pcie/width"),
    PCIE_WIDTH_MAX(
            Kind.COUNT,
            "pci/pcigpulinkinfo/linkwidths/maxlinkwidth pci/gpulinkinfo/linkwidth/max pcielinkwidthmax"
                    + " pciemaxlinkwidth bus/maxpciewidth"),
    NVLINKS_ACTIVE(Kind.COUNT, "nvlinksactive"),
    NVLINKS_INACTIVE(Kind.COUNT, "nvlinksinactive"),
    MIG_ENABLED(Kind.FLAG, "migmode/currentmig migmode/current migmodecurrent migmode"),
    MIG_SLICES(Kind.COUNT, "migslices"),
    /** Since the driver loaded. */
    ECC_UNCORRECTED(Kind.COUNT, "eccerrorsuncorrectedvolatiletotal eccdbevoltotal ecc/totaluncorrectablecount"),
    REMAPPED_ROWS_UNCORRECTABLE(
            Kind.COUNT,
            "remappedrows/remappedrowunc remappedrows/uncorrectableerror remappedrowsuncorrectable"
                    + " uncorrectableremappedrows"),
    REMAP_PENDING(
            Kind.FLAG,
            "remappedrows/remappedrowpending remappedrows/pending remappedrowspending rowremappending"
                    + " retiredpages/pendingretirement retiredpages/pendingblacklist retiredpages/pendingpageblacklist"
                    + " retiredpages/pending retiredpagespending"),
    REMAP_FAILED(
            Kind.FLAG,
            "remappedrows/remappedrowfailure remappedrows/remappingfailureoccurred remappedrowsfailure"
                    + " rowremapfailure"),
    HW_SLOWDOWN(Kind.FLAG, slowdown("hwslowdown")),
    HW_THERMAL_SLOWDOWN(Kind.FLAG, slowdown("hwthermalslowdown")),
    HW_POWER_BRAKE(Kind.FLAG, slowdown("hwpowerbrakeslowdown")),
    RESET_REQUIRED(Kind.FLAG, "gpuresetstatus/resetrequired resetstatusresetrequired"),
    RECOVERY_ACTION(Kind.TEXT, "gpurecoveryaction"),
    /** The exporter's gauge: the last code, which stays set after recovery. */
    LAST_XID(Kind.COUNT, "xiderrors"),
    /** The verdict of the vendor's tool or of gpu-burn. */
    VENDOR_HEALTH(Kind.TEXT, "health"),
    /** The median rate of gpu-burn's matrix products. */
    MATMUL_GFLOPS(Kind.COUNT, "matmulgflops"),
    /** Whether the GPU has registered with the fabric manager of an NVSwitch machine. */
    FABRIC_STATE(Kind.TEXT, "fabric/state fabricstate"),
    /** The result of a completed registration. */
    FABRIC_STATUS(Kind.TEXT, "fabric/status fabricstatus");

    /** How a value is read, and the largest that is physically possible. */
    enum Kind {
        NAME(0),
        TEXT(0),
        FLAG(0),
        // DCGM marks a blank value with a number just below the largest int or long.
        COUNT(1e18),
        MEMORY(1e7),
        PERCENT(100),
        CELSIUS(200),
        WATTS(10_000);

        final double max;

        Kind(double max) {
            this.max = max;
        }
    }

    final Kind kind;
    final List<String> paths;

    Metric(Kind kind, String paths) {
        this.kind = kind;
        this.paths = List.of(paths.split(" "));
    }

    /** The field's name in JSON. */
    public String jsonName() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static String slowdown(String reason) {
        return ("clockseventreasons/clockseventreason@ clocksthrottlereasons/clocksthrottlereason@"
                        + " clockseventreasons/@ clocksthrottlereasons/@ clockseventreasons@ clocksthrottlereasons@"
                        + " clockseventreasons/hwslowdown/@ clocksthrottlereasons/hwslowdown/@")
                .replace("@", reason);
    }
}
