package org.calx.federation;

import static org.calx.federation.Transcript.key;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Cipher;
import org.calx.api.client.SigningKey;
import org.calx.service.Secrets;

/** One provider's side of one round: {@link #send} and {@link #receive} alternate until the transcript is complete. */
public final class Party {
    private static final int MASK_KEY = 0;
    private static final int FLAG_SEED = 1;
    private static final int FIRST_PRODUCT_SEED = 2;

    private final Plan plan;
    private final SigningKey identity;
    private final String name;
    private final int number;
    private final long[] vector;
    private final Transcript transcript;
    private final byte[] channelKey = Secrets.randomBytes(Crypto.KEY_BYTES);
    private final byte[] secret;

    /** This provider's share of each provider's secret. */
    private final Map<Integer, byte[]> shares = new HashMap<>();

    /** @throws RoundFailure if the key is not in the plan's group */
    public Party(Plan plan, SigningKey identity, PriceSums own) {
        this.plan = plan;
        this.identity = identity;
        name = plan.nameOf(identity.publicKey());
        number = plan.names().indexOf(name);
        vector = plan.privacy()
                .map(privacy -> privacy.protect(own, plan.minContributors()))
                .orElse(own)
                .vector();
        transcript = new Transcript(plan);
        secret = Secrets.randomBytes(transcript.secretBytes());
    }

    public Transcript transcript() {
        return transcript;
    }

    /** The message for the open step. */
    public Message send() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        switch (transcript.step()) {
            case KEYS -> {
                out.writeBytes(Crypto.publicKey(channelKey));
                out.writeBytes(Crypto.publicKey(key(secret, MASK_KEY)));
            }
            case SHARES -> {
                byte[][] split = Shamir.split(secret, plan.group().size(), plan.threshold());
                for (int other : transcript.senders(Step.KEYS)) {
                    out.writeBytes(Crypto.crypt(Cipher.ENCRYPT_MODE, channel(number, other), split[other]));
                }
            }
            case INPUT -> out.writeBytes(masked());
            case CONFIRM -> {
                // The signature is the message.
            }
            case COUNTS -> {
                // Never both the mask key and a seed of one provider: together they would unmask its input.
                for (int other : transcript.senders(Step.SHARES)) {
                    boolean hasSent = transcript.senders(Step.INPUT).contains(other);
                    out.writeBytes(key(share(other), hasSent ? FLAG_SEED : MASK_KEY));
                }
            }
            case SUMS -> {
                for (int other : transcript.senders(Step.INPUT)) {
                    transcript
                            .released()
                            .forEach(product -> out.writeBytes(key(share(other), FIRST_PRODUCT_SEED + product)));
                }
            }
        }
        byte[] payload = out.toByteArray();
        return new Message(transcript.step(), name, payload, identity.sign(transcript.signed(name, payload)));
    }

    /** Takes all messages of the open step. @throws RoundFailure if one is invalid, or if this provider's own is missing */
    public void receive(Collection<Message> messages) {
        Step step = transcript.step();
        transcript.add(messages);
        // The provider's own fresh key is what ties the signatures to this round, and not to a recorded one.
        boolean isPresent = transcript.senders(step).contains(number)
                && Arrays.equals(key(transcript.payload(Step.KEYS, number), 0), Crypto.publicKey(channelKey));
        if (!isPresent) {
            throw new RoundFailure("the round has gone on without " + name);
        }
    }

    private byte[] masked() {
        long[] masked = vector.clone();
        transcript.addPairMasks(masked, number, key(secret, MASK_KEY), transcript.senders(Step.SHARES));
        Crypto.mask(masked, 0, plan.products(), key(secret, FLAG_SEED), 1);
        for (int product = 0; product < plan.products(); product++) {
            transcript.maskProduct(masked, product, key(secret, FIRST_PRODUCT_SEED + product), 1);
        }
        if (plan.namesSellers()) {
            System.arraycopy(vector, 0, masked, 0, plan.products());
        }
        ByteBuffer bytes = ByteBuffer.allocate(masked.length * Long.BYTES);
        bytes.asLongBuffer().put(masked);
        return bytes.array();
    }

    private byte[] share(int owner) {
        return shares.computeIfAbsent(owner, _ -> {
            int length = transcript.secretBytes() + Crypto.TAG_BYTES;
            int from = transcript.senders(Step.KEYS).headSet(number).size() * length;
            byte[] sealed = Arrays.copyOfRange(transcript.payload(Step.SHARES, owner), from, from + length);
            return Crypto.crypt(Cipher.DECRYPT_MODE, channel(owner, number), sealed);
        });
    }

    private byte[] channel(int sender, int receiver) {
        byte[] theirs = key(transcript.payload(Step.KEYS, sender == number ? receiver : sender), 0);
        return Crypto.agree(channelKey, theirs, "share from " + sender + " to " + receiver);
    }
}
