package org.calx.app.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.maker.FlowSettings;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import org.calx.maker.Rule;
import org.calx.maker.VenueDoor;
import org.calx.maker.WrongParameter;

/** The part of a maker's file that its trader may change while it works: handed to {@link Parameters} as texts by keys. */
final class MakerParameters {
    private static final int MAX_MODEL_BYTES = 1 << 20;
    private static final Set<String> NAMED = Set.of("limits", "shifts", "events");
    private static final Set<String> SECTIONS =
            Set.of("inventory", "adverse", "ladder", "buckets", "grid", "proposals", "greeks", "futures", "flow");

    /** Those at the top of the file. */
    static final Set<String> KEYS = Stream.of(
                    NAMED,
                    SECTIONS,
                    Parameters.of(MakerSettings.usual(List.of("any"))).keySet())
            .flatMap(Set::stream)
            .filter(key -> !key.contains("."))
            .collect(Collectors.toUnmodifiableSet());

    private MakerParameters() {}

    /** @throws org.calx.app.UserError with the line of a mistake */
    static MakerSettings read(ConfigFile config, Optional<VenueDoor> elsewhere, List<Rule> rules) {
        Map<String, String> texts = new HashMap<>();
        for (String key : new TreeSet<>(KEYS)) {
            int depth = SECTIONS.contains(key) ? 1 : 0;
            collect(config, key, NAMED.contains(key) ? 2 : depth, texts);
        }
        texts.computeIfPresent(FlowSettings.MODEL, (_, _) -> model(config));
        try {
            MakerSettings settings = Parameters.read(texts);
            elsewhere.ifPresent(door -> door.refuseUntold(settings, rules));
            return settings;
        } catch (WrongParameter e) {
            throw config.wrong(e.key(), e.what());
        }
    }

    /** In the file, the model is the path of what {@code calx maker train} wrote. */
    private static String model(ConfigFile config) {
        Path file = config.path(FlowSettings.MODEL);
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_MODEL_BYTES), StandardCharsets.UTF_8);
        } catch (IOException _) {
            throw config.wrong(FlowSettings.MODEL, "names " + file + ", which cannot be read");
        }
    }

    private static void collect(ConfigFile config, String key, int depth, Map<String, String> texts) {
        if (!config.has(key)) {
            return;
        }
        if (depth == 0) {
            texts.put(key, config.isList(key) ? String.join(",", config.texts(key)) : config.text(key));
            return;
        }
        for (String name : config.names(key)) {
            if (!name.matches("[A-Za-z0-9_-]+")) {
                throw config.wrong(key, "must have names of letters, digits, - and _, not " + name);
            }
            collect(config, key + "." + name, depth - 1, texts);
        }
    }
}
