package org.calx.grid.cli;

import static org.calx.grid.cli.Terminal.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.grid.api.Renting.Offer;
import org.calx.grid.api.Renting.OfferFilter;
import org.calx.grid.api.Tasks.Features;
import org.calx.grid.api.internal.Needing;
import org.calx.grid.api.internal.Sizing;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.protocol.internal.GpuHealth.CudaCheck;
import org.calx.service.method.NoParams;

/** Prints what is offered. */
record PriceList(Rpc rpc, BuyerClient client, Terminal terminal) {
    private static final String HEADER =
            "MODEL,GRADE,REGION,FREE,PRICE,SPOT,GUARANTEED,GREEN,CARBON,PROVIDER,CORES,MEMORY,DISK,INTERNET,OWN KERNEL,ARCHITECTURE,DRIVER,CUDA,PROCESSOR,INTERCONNECT";

    void print(Optional<String> model) {
        List<Sizing.Offer> offers = rpc.list("public/grid.get_prices", new OfferFilter(model), Sizing.Offer.class);
        terminal.result(
                Map.of("prices", offers),
                () -> offers.isEmpty()
                        ? "Nothing is offered."
                        : Terminal.table(HEADER, offers, PriceList::row) + "\nPrices in "
                                + client.info().currency()
                                + " per GPU-hour, or per core-hour for CPU. Carbon in g/kWh."
                                + " Cores, and memory and disk in GiB, come with each GPU or core."
                                + " Only a rate in INTERCONNECT was measured."
                                + CommissionNote.of(rpc) + features(offers));
    }

    private static List<Object> row(Sizing.Offer sized) {
        Offer offer = sized.offer();
        Needing.Platform has = sized.platform();
        return List.of(
                offer.model(),
                offer.grade(),
                offer.region(),
                offer.available(),
                offer.price(),
                offer.spotPrice(),
                offer.guaranteedPrice(),
                offer.greenPrice(),
                offer.carbon(),
                Terminal.provider(offer.provider(), offer.simulated()),
                sized.cpus(),
                sized.memoryGib().map(BigDecimal::toPlainString),
                sized.diskGib().map(BigDecimal::toPlainString),
                has.hasNetwork().map(yes -> yes ? "yes" : "no"),
                has.hasOwnKernel().map(yes -> yes ? "yes" : "no"),
                has.gpuArchitecture(),
                has.driver(),
                cuda(has),
                has.processor(),
                offer.interconnect());
    }

    private static String cuda(Needing.Platform has) {
        return text(has.cuda()) + (has.cudaCheck().equals(Optional.of(CudaCheck.UNKNOWN)) ? " (untested)" : "");
    }

    private String features(List<Sizing.Offer> offers) {
        return rpc.list("public/grid.get_features", new NoParams(), Features.class).stream()
                .filter(cluster -> !cluster.features().isEmpty()
                        && offers.stream()
                                .anyMatch(sized -> sized.offer().provider().equals(cluster.provider())))
                .map(cluster ->
                        "\n" + text(cluster.provider()) + " supports: " + text(String.join(", ", cluster.features())))
                .collect(Collectors.joining());
    }
}
