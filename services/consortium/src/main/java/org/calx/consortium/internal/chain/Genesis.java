package org.calx.consortium.internal.chain;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.calx.consortium.Hash;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.Limits;
import org.calx.consortium.Member;
import org.calx.consortium.internal.rules.Machine;
import org.calx.consortium.internal.rules.MemoryRows;
import tools.jackson.databind.JsonNode;

/**
 * How a ledger starts. Everything else in the engine's genesis file is fixed, so its author cannot give itself more power than the others.
 *
 * @param time such as {@code 2027-01-31T09:00:00Z}
 */
public record Genesis(String name, String time, List<Card> founders) {
    /** The voting power of every validator. */
    public static final int POWER = 1;

    /** With the longest name, a chain id has the 50 characters that the engine allows. */
    private static final int MAX_NAME_LENGTH = 17;

    private static final int ID_DIGITS = 32;

    private static final String FILE = """
            {"genesis_time": "%s", "chain_id": "%s", "initial_height": "1",
             "consensus_params": {
               "block": {"max_bytes": "2097152", "max_gas": "-1"},
               "evidence": {"max_age_num_blocks": "100000", "max_age_duration": "172800000000000", "max_bytes": "262144"},
               "validator": {"pub_key_types": ["ed25519"]},
               "version": {"app": "%s"}},
             "validators": [%s], "app_hash": "", "app_state": %s}""";
    private static final String VALIDATOR = """
            {"name": "%s", "power": "%s", "pub_key": {"type": "tendermint/PubKeyEd25519", "value": "%s"}}""";

    /** @throws IllegalArgumentException if there is no founder, or two share a name, a key or a node id */
    public Genesis {
        Limits.requireName(name);
        Headers.require(name.length() <= MAX_NAME_LENGTH, "a ledger's name has at most 17 characters");
        Headers.require(!founders.isEmpty(), "a ledger needs a founder");
        try {
            Headers.require(Instant.parse(time).toString().equals(time), "the time is not in UTC");
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("the time is malformed", e);
        }
        founders = List.copyOf(founders);
        new Machine(new MemoryRows())
                .found(name, founders.stream().map(Card::member).toList(), 0);
        Card.requireOwnNodeIds(founders);
    }

    /** A ledger that can start at once. */
    public static Genesis now(String name, List<Card> founders) {
        return new Genesis(name, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(), founders);
    }

    /** @throws IllegalArgumentException unless the text has the content of some {@link #file} */
    public static Genesis parse(String text) {
        JsonNode file = LedgerJson.tree(text);
        Headers.require(file.path("app_state").isObject(), "it names no founders");
        Genesis genesis = LedgerJson.read(file.get("app_state").toString(), Genesis.class);
        Headers.require(file.equals(LedgerJson.tree(genesis.file())), "it was edited after it was made");
        return genesis;
    }

    /** The name and a hash of the founders, which members compare to know that they have the same file. */
    public String chainId() {
        return name + "-" + Hash.of(LedgerJson.write(this)).hex().substring(0, ID_DIGITS);
    }

    /** The engine's {@code genesis.json}. */
    public String file() {
        String validators = members().stream()
                .map(member -> VALIDATOR.formatted(
                        member.name(),
                        POWER,
                        Base64.getEncoder().encodeToString(member.validatorKey().bytes())))
                .collect(Collectors.joining(","));
        return LedgerJson.pretty(LedgerJson.tree(
                FILE.formatted(time, chainId(), Machine.FIRST_RULES_VERSION, validators, LedgerJson.write(this))));
    }

    public List<Member> members() {
        return founders.stream().map(Card::member).toList();
    }

    public List<Hash> validators() {
        return members().stream().map(Member::validatorKey).toList();
    }
}
