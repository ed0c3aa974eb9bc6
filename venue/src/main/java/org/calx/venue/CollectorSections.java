package org.calx.venue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.calx.app.config.ConfigFile;
import org.calx.support.internal.proxy.ProxySetting;
import org.calx.venue.internal.collect.CollectorSettings;
import org.calx.venue.internal.folder.LiveMark;

/** The collectors of {@code venue.conf}. */
final class CollectorSections {
    private static final String SECTION = "services.index.collectors";

    private CollectorSections() {}

    /** @throws org.calx.app.UserError naming the key that is wrong */
    static void check(ConfigFile file, List<ProductDefinition> products) {
        Benchmarks stated = new Benchmarks(file);
        Set<String> benchmarks = products.stream()
                .map(product -> stated.of(product.code()))
                .collect(Collectors.toCollection(TreeSet::new));
        for (CollectorSettings collector : CollectorSettings.readAll(file, SECTION)) {
            if (!collector.benchmark().map(benchmarks::contains).orElse(true)) {
                throw collector.wrong("benchmark", "must be one that a product settles on: " + benchmarks);
            }
        }
    }

    /** Their part of the index's file. A copy of the venue asks no source. */
    static String text(VenueFolder folder) {
        ConfigFile file = Sites.localise(folder, ConfigFile.readWithAnyKeys(folder.config()));
        String text = CollectorSettings.readAll(file, SECTION).stream()
                .map(CollectorSettings::configText)
                .collect(Collectors.joining());
        if (!text.isEmpty() && file.has(ProxySetting.KEY)) {
            text += ProxySetting.KEY + " {\n" + file.render(ProxySetting.KEY) + "}\n";
        }
        return !text.isEmpty() && LiveMark.isCopy(folder) ? text + "collect = false\n" : text;
    }
}
