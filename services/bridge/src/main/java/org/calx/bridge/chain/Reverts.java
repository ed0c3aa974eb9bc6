package org.calx.bridge.chain;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.service.method.ApiJson;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

/** Puts a node's rejection of a call into words. Nodes give a contract's custom error only as its selector. */
final class Reverts {
    private static final Pattern SELECTOR = Pattern.compile("0x\\p{XDigit}{8}");
    private static final Pattern MESSAGE = Pattern.compile("\"message\":\"([^\"]*)");
    private static final Map<String, String> NAMES = Stream.of(
                    "Portal", "IndexFeed", "LeaseToken", "TitleToken", "TestDollar", "HashedTimeLock")
            .flatMap(contract -> ApiJson.MAPPER
                    .readTree(Transactor.resource(contract + ".abi.json"))
                    .valueStream())
            .filter(item -> "error".equals(item.path("type").asString()))
            .collect(Collectors.toMap(
                    Reverts::selector, item -> item.path("name").asString(), (first, _) -> first));

    private Reverts() {}

    private static String selector(JsonNode error) {
        String types = error.path("inputs")
                .valueStream()
                .map(input -> input.path("type").asString())
                .collect(Collectors.joining(","));
        return Hash.sha3String(error.path("name").asString() + "(" + types + ")")
                .substring(0, 10);
    }

    /** The name of a shipped contract's error, or else the node's own words. */
    static String reason(String rejection) {
        Matcher message = MESSAGE.matcher(rejection);
        return SELECTOR.matcher(rejection)
                .results()
                .map(selector -> NAMES.get(selector.group()))
                .filter(name -> name != null)
                .findFirst()
                .orElseGet(() -> message.find() ? message.group(1) : rejection);
    }
}
