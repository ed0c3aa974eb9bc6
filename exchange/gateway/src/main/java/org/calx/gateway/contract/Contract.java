package org.calx.gateway.contract;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.api.internal.file.Bundled;
import org.calx.service.method.ApiJson;
import org.calx.service.method.ChannelDeclaration;
import org.calx.service.method.MethodDeclaration;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.ServiceDeclaration;
import tools.jackson.databind.JsonNode;

/**
 * Everything that one gateway offers.
 *
 * @param groups its methods by the title of their group, in the order of the reference
 * @param channels its channels
 */
public record Contract(Map<String, List<MethodDeclaration>> groups, List<ChannelDeclaration> channels) {
    /** The version that {@code public/test} reports. */
    public static final String VERSION = "1.0.0";

    /** A real call and its result for each method, recorded by the test that runs them. */
    private static final String EXAMPLES = "examples.json";

    /** @param ownMethods the names of the gateway's own methods that this venue has */
    public static Contract of(Set<String> ownMethods, List<ServiceDeclaration> services) {
        JsonNode examples = examples();
        Map<String, List<MethodDeclaration>> groups = new LinkedHashMap<>();
        Declarations.GROUPS.forEach((title, specs) -> groups.put(
                title,
                specs.stream()
                        .filter(spec -> ownMethods.contains(spec.name()))
                        .map(spec -> withExample(spec, examples.path(spec.name())))
                        .toList()));
        List<ChannelDeclaration> channels = new ArrayList<>(Channels.ALL);
        for (ServiceDeclaration service : services) {
            groups.put("Service " + service.name(), service.methods());
            channels.addAll(service.channels());
        }
        groups.values().removeIf(List::isEmpty);
        return new Contract(groups, channels);
    }

    /** The channels of the gateway itself. */
    public static List<ChannelDeclaration> ownChannels() {
        return Channels.ALL;
    }

    /** All methods, in the order of the reference. */
    public List<MethodDeclaration> methods() {
        return groups.values().stream().flatMap(List::stream).toList();
    }

    private static MethodDeclaration withExample(MethodSpec<?, ?> spec, JsonNode example) {
        return spec.recordedExample(example.path("params"), example.path("result"))
                .declaration();
    }

    private static JsonNode examples() {
        return ApiJson.MAPPER.readTree(Bundled.bytes(Contract.class, EXAMPLES));
    }
}
