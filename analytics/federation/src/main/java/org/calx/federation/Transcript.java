package org.calx.federation;

import static org.calx.federation.Crypto.KEY_BYTES;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import org.calx.api.client.SigningKey;

/**
 * All messages of a round, and the sums that follow from them. It is everything that the coordinator knows. Each provider keeps its own
 * copy and checks every signature, so a coordinator can neither forge a message nor show different messages to different providers.
 *
 * <p>A provider's vector has one flag for each product of the plan, then {@link PriceSums#FIELDS} numbers for each product. Its secret has
 * its mask key, the seed that masks the flags, and a seed for each product.
 */
public final class Transcript {
    private final Plan plan;

    /** Payloads by step and by the provider's number in the plan. */
    private final List<NavigableMap<Integer, byte[]>> steps = new ArrayList<>();

    private final List<Message> messages = new ArrayList<>();
    private byte[] chain;

    /** The sum of the inputs without pairwise masks; the flags are unmasked. Null before {@link Step#COUNTS}. */
    private long[] total;

    private List<Integer> released = List.of();

    public Transcript(Plan plan) {
        this.plan = plan;
        chain = plan.hash();
    }

    public boolean isComplete() {
        return steps.size() == Step.values().length;
    }

    /** The step that is open. */
    public Step step() {
        return Step.values()[steps.size()];
    }

    public List<Message> messages() {
        return List.copyOf(messages);
    }

    /** The providers whose data is in the sums. */
    public List<String> contributors() {
        return senders(Step.INPUT).stream().map(plan.names()::get).toList();
    }

    /** The providers that may still send. */
    List<String> expected() {
        return steps.isEmpty()
                ? plan.names()
                : steps.getLast().keySet().stream().map(plan.names()::get).toList();
    }

    /** What a provider signs in the open step. */
    byte[] signed(String provider, byte[] payload) {
        return Crypto.hash(chain, new byte[] {(byte) steps.size()}, provider.getBytes(StandardCharsets.UTF_8), payload);
    }

    /** @throws RoundFailure unless the message belongs in the open step */
    void check(Message message) {
        if (message == null || message.provider() == null || message.payload() == null || message.signature() == null) {
            throw new RoundFailure("a message needs a step, a provider, a payload and a signature");
        }
        if (!plan.group().containsKey(message.provider())) {
            throw new RoundFailure("the sender is not in the plan's group");
        }
        if (isComplete() || message.step() != step() || !expected().contains(message.provider())) {
            throw new RoundFailure("the round has gone on without " + message.provider());
        }
        byte[] signed = signed(message.provider(), message.payload());
        if (!SigningKey.isSignature(plan.group().get(message.provider()), signed, message.signature())) {
            throw new RoundFailure(
                    "the signature of " + message.provider() + " is invalid; all must use the same plan");
        }
        if (message.payload().length != payloadBytes()) {
            throw new RoundFailure("the message of " + message.provider() + " has the wrong length");
        }
    }

    private int payloadBytes() {
        return switch (step()) {
            case KEYS -> 2 * KEY_BYTES;
            case SHARES -> senders(Step.KEYS).size() * (secretBytes() + Crypto.TAG_BYTES);
            case INPUT -> vectorLength() * Long.BYTES;
            case CONFIRM -> 0;
            case COUNTS -> senders(Step.SHARES).size() * KEY_BYTES;
            case SUMS -> senders(Step.INPUT).size() * released.size() * KEY_BYTES;
        };
    }

    /** Closes the open step. @throws RoundFailure if a message is invalid or too few providers are left */
    public void add(Collection<Message> sent) {
        NavigableMap<Integer, Message> ordered = new TreeMap<>();
        for (Message message : sent) {
            check(message);
            ordered.put(plan.names().indexOf(message.provider()), message);
        }
        Step step = step();
        int needed = step.compareTo(Step.INPUT) <= 0 ? plan.minContributors() : plan.threshold();
        if (ordered.size() < needed) {
            throw new RoundFailure(
                    "only " + ordered.size() + " providers completed step " + step + ", and it needs " + needed);
        }
        NavigableMap<Integer, byte[]> payloads = new TreeMap<>();
        ordered.forEach((number, message) -> {
            payloads.put(number, message.payload());
            chain = Crypto.hash(chain, new byte[] {number.byteValue()}, message.payload());
        });
        messages.addAll(ordered.values());
        steps.add(payloads);
        if (step == Step.COUNTS) {
            unmaskCounts();
        }
    }

    private void unmaskCounts() {
        total = new long[vectorLength()];
        for (int provider : senders(Step.INPUT)) {
            ByteBuffer input = ByteBuffer.wrap(payload(Step.INPUT, provider));
            Arrays.setAll(total, at -> total[at] + input.getLong(at * Long.BYTES));
        }
        byte[] secrets = combined(Step.COUNTS);
        int at = 0;
        for (int provider : senders(Step.SHARES)) {
            byte[] secret = key(secrets, at++);
            if (senders(Step.INPUT).contains(provider)) {
                Crypto.mask(total, 0, plan.products(), secret, -1);
            } else {
                // The masks that the dropout would have added cancel those that the others added for it.
                addPairMasks(total, provider, secret, senders(Step.INPUT));
            }
        }
        if (plan.namesSellers()) {
            for (int product = 0; product < plan.products(); product++) {
                total[product] = namedSellers(product);
            }
        }
        int contributors = senders(Step.INPUT).size();
        if (Arrays.stream(total, 0, plan.products()).anyMatch(count -> count < 0 || count > contributors)) {
            throw new RoundFailure("the masks do not cancel; a provider did not follow the protocol");
        }
        released = PriceSums.withSellers(plan.products(), total, plan.minSellers());
    }

    /** Each provider counts once, whatever its flag says. Under masks, a flag of 2 cannot be told from two flags of 1. */
    private long namedSellers(int product) {
        return senders(Step.INPUT).stream()
                .filter(provider ->
                        ByteBuffer.wrap(payload(Step.INPUT, provider)).getLong(product * Long.BYTES) != 0)
                .count();
    }

    void addPairMasks(long[] vector, int provider, byte[] maskKey, Collection<Integer> others) {
        for (int other : others) {
            if (other != provider) {
                byte[] seed = Crypto.agree(maskKey, key(payload(Step.KEYS, other), 1), "mask");
                Crypto.mask(vector, 0, vector.length, seed, provider < other ? 1 : -1);
            }
        }
    }

    /** Adds a product's own mask, or removes it. */
    void maskProduct(long[] vector, int product, byte[] seed, int sign) {
        Crypto.mask(vector, plan.products() + product * PriceSums.FIELDS, PriceSums.FIELDS, seed, sign);
    }

    /** The result of a complete round. Products with too few sellers are zero. */
    public PriceSums sums() {
        long[] vector = total.clone();
        byte[] seeds = combined(Step.SUMS);
        int at = 0;
        for (int _ : senders(Step.INPUT)) {
            for (int product : released) {
                maskProduct(vector, product, key(seeds, at++), -1);
            }
        }
        return PriceSums.ofVector(plan.products(), vector, released);
    }

    private byte[] combined(Step step) {
        Map<Integer, byte[]> shares = new TreeMap<>();
        senders(step).stream()
                .limit(plan.threshold())
                .forEach(provider -> shares.put(provider, payload(step, provider)));
        return Shamir.combine(shares);
    }

    /** The products whose sums may be unmasked. */
    List<Integer> released() {
        return released;
    }

    NavigableSet<Integer> senders(Step step) {
        return steps.get(step.ordinal()).navigableKeySet();
    }

    byte[] payload(Step step, int provider) {
        return steps.get(step.ordinal()).get(provider);
    }

    int secretBytes() {
        return (2 + plan.products()) * KEY_BYTES;
    }

    private int vectorLength() {
        return plan.products() * (1 + PriceSums.FIELDS);
    }

    /** One of several keys in a row. */
    static byte[] key(byte[] keys, int number) {
        return Arrays.copyOfRange(keys, number * KEY_BYTES, (number + 1) * KEY_BYTES);
    }
}
