package org.calx.gateway.internal.port;

import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import org.agrona.CloseHelper;

/**
 * The sockets that wait for their clients and count against no other limit. One too many closes the oldest, so silent clients can
 * neither use up the open files nor keep others out. An address that has more than half loses its own oldest. Thread-safe.
 */
final class WaitingSockets {
    private final int max;
    private final SequencedSet<Socket> all = new LinkedHashSet<>();
    private final Map<InetAddress, SequencedSet<Socket>> byAddress = new HashMap<>();

    WaitingSockets(int max) {
        this.max = max;
    }

    synchronized void add(Socket socket) {
        SequencedSet<Socket> own = byAddress.computeIfAbsent(socket.getInetAddress(), _ -> new LinkedHashSet<>());
        own.add(socket);
        all.add(socket);
        if (all.size() > max) {
            Socket oldest = (own.size() > max / 2 ? own : all).getFirst();
            remove(oldest);
            CloseHelper.quietClose(oldest);
        }
    }

    synchronized void remove(Socket socket) {
        all.remove(socket);
        byAddress.computeIfPresent(socket.getInetAddress(), (_, own) -> {
            own.remove(socket);
            return own.isEmpty() ? null : own;
        });
    }
}
