package org.calx.bridge.internal.swap;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Consumer;
import org.calx.app.UserError;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Wallet;
import org.calx.grid.client.Rpc;
import org.calx.service.Secrets;
import tools.jackson.databind.JsonNode;

/**
 * A party's key, connections and limits, with which it begins or resumes swaps.
 *
 * @param nodes a node for each chain's id
 * @param venue called only for a swap with cash
 * @param folder keeps secrets and agreed terms
 * @param grace the longest outage, or wait for a block, that each step must survive
 */
public record Trader(
        Wallet wallet,
        Map<Long, Node> nodes,
        Rpc venue,
        Path folder,
        InstantSource clock,
        Duration grace,
        long maxGasPriceWei) {
    private static final int SECRET_BYTES = 32;

    /**
     * Writes an offer, or resumes the one in the file with its original deadlines.
     *
     * @param confirm shows a new swap's terms, and throws unless the party agrees
     */
    public Watcher offer(Path file, Offer.Leg give, Offer.Leg get, Consumer<String> confirm) {
        if (!Files.exists(file)) {
            SwapFiles.offers(folder).stream()
                    .filter(earlier -> earlier.hasTerms(give, get))
                    .forEach(this::requireEnded);
            String secret = "0x" + Secrets.randomHex(SECRET_BYTES);
            Swap swap = new Swap(this, new Offer(Offer.hash(secret), give, get), Role.MAKER);
            agree(swap, confirm);
            swap.files().save(SwapFiles.SECRET, secret);
            SwapFiles.createIfAbsent(file, swap.offer().json());
        }
        Offer offer = Offer.read(file);
        UserError.require(
                offer.hasTerms(give, get),
                file + " holds other terms; repeat its key and options to resume it, or name a new file");
        return resume(new Swap(this, offer, Role.MAKER));
    }

    /**
     * Accepts an offer that has the expected assets and pays this party, or resumes it.
     *
     * @param confirm shows a new swap's terms, and throws unless the party agrees
     */
    public Watcher accept(Offer offer, Asset give, Asset get, Consumer<String> confirm) {
        Checks.require(
                offer.taker().asset().equals(give),
                "the offer asks for " + offer.taker().asset() + ", not " + give);
        Checks.require(
                offer.maker().asset().equals(get),
                "the offer gives " + offer.maker().asset() + ", not " + get);
        requireOwn(give, offer.taker().sender());
        requireOwn(get, offer.maker().recipient());
        Swap swap = new Swap(this, offer, Role.TAKER);
        if (!swap.files().isAgreed()) {
            agree(swap, confirm);
        }
        return resume(swap);
    }

    /** Watches for a party with any wallet. The watcher claims and refunds, but never locks or reveals the secret. */
    public Watcher follow(Offer offer, Role role) {
        return new Watcher(new Swap(this, offer, role), false);
    }

    /** A command that is repeated without its file must not lock a second time, and leave the first lock unwatched. */
    private void requireEnded(Offer earlier) {
        Swap swap = new Swap(this, earlier, Role.MAKER);
        Checks.require(
                swap.own().read(false).state() != Lock.State.LOCKED
                        || swap.other().read(false).state() == Lock.State.CLAIMED,
                "a swap with these terms is still open; to resume it, name the file "
                        + swap.files().path(SwapFiles.TERMS));
    }

    private void requireOwn(Asset asset, String party) {
        Checks.require(
                asset.kind() == Asset.Kind.CASH || party.equals(wallet.address()),
                "the offer is for " + party + ", and your key is " + wallet.address());
    }

    private static void agree(Swap swap, Consumer<String> confirm) {
        // A party that has locked and lost its folder must be able to go on, however late it is.
        if (swap.own().read(false).state() == Lock.State.ABSENT) {
            swap.requireSafeToLock();
        }
        confirm.accept(swap.summary());
        swap.files().save(SwapFiles.TERMS, swap.offer().json());
    }

    private Watcher resume(Swap swap) {
        Checks.require(
                swap.files().isAgreed(),
                folder + " does not have this swap; name its folder with --state, or use calx bridge swap follow");
        return new Watcher(swap, true);
    }

    /** Returns the number of the API key's account. */
    public String account() {
        return venue.call("private/get_account_summaries", Map.of(), JsonNode.class)
                .path("id")
                .asString("");
    }

    long nowS() {
        return clock.instant().getEpochSecond();
    }
}
