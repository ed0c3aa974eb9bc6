package org.calx.consortium.internal.chain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.calx.consortium.Member;

/**
 * What a member gives the others: its {@code member.json}. Nothing in it is secret.
 *
 * @param peer where its node is reached, as {@code id@host:port}; the id authenticates the connection
 */
public record Card(Member member, String peer) {
    private static final Pattern PEER = Pattern.compile("[0-9a-f]{40}@.*");
    private static final Pattern ADDRESS =
            Pattern.compile("([A-Za-z0-9.-]{1,253}|\\[[0-9a-fA-F:]{2,39}]):[1-9]\\d{0,4}");
    private static final int MAX_PORT = 65_535;

    /** @throws IllegalArgumentException if the peer is malformed */
    public Card {
        Headers.require(PEER.matcher(peer).matches(), "a peer is written as id@host:port");
        requireAddress(peer.substring(peer.indexOf('@') + 1));
    }

    public static String requireAddress(String address) {
        Headers.require(
                ADDRESS.matcher(address).matches() && port(address) <= MAX_PORT,
                "an address is written as host:port, such as ledger.example.com:26656");
        return address;
    }

    /** Nodes keep one address for an id, so a card with another member's id would cut that member off. */
    public static void requireOwnNodeIds(List<Card> cards) {
        Map<String, String> names = new HashMap<>();
        for (Card card : cards) {
            String name = card.member().name();
            String first = names.computeIfAbsent(card.nodeId(), _ -> name);
            Headers.require(first.equals(name), first + " and " + name + " have the same node id");
        }
    }

    public static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    public String nodeId() {
        return peer.substring(0, peer.indexOf('@'));
    }

    public String address() {
        return peer.substring(peer.indexOf('@') + 1);
    }
}
