package org.calx.connect.internal.rpc;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * One of a venue's gateways.
 *
 * @param url of its WebSocket
 * @param binary HOST:PORT of its binary port, which then takes the orders; empty for none
 */
public record Gateway(URI url, String binary) {
    /**
     * Packs gateways into the one address that a login has: the first's WebSocket, with all else in the fragment.
     *
     * @param binaries one for each WebSocket, or none
     */
    public static URI pack(List<URI> urls, List<String> binaries) {
        StringJoiner rest = new StringJoiner(",");
        for (int i = 0; i < urls.size(); i++) {
            if (i > 0) {
                rest.add(urls.get(i).toString());
            }
            rest.add(binaries.isEmpty() ? "" : binaries.get(i));
        }
        return rest.length() == 0 ? urls.getFirst() : URI.create(urls.getFirst() + "#" + rest);
    }

    static List<Gateway> unpack(URI packed) {
        String first = packed.toString().replaceFirst("#.*", "");
        String[] rest = Objects.requireNonNullElse(packed.getFragment(), "").split(",", -1);
        List<Gateway> gateways = new ArrayList<>();
        for (int i = 0; i < rest.length; i += 2) {
            gateways.add(new Gateway(URI.create(i == 0 ? first : rest[i - 1]), rest[i]));
        }
        return gateways;
    }

    boolean hasBinary() {
        return !binary.isEmpty();
    }
}
