package org.calx.core.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;

/** Each account's last accepted commands that had a request id, so that a repeat through any gateway does nothing more. */
final class AcceptedRequests {
    static final int MAX_PER_ACCOUNT = 256;

    private final Map<Integer, List<Request>> byAccount = new TreeMap<>();

    /**
     * An accepted command.
     *
     * @param token of its request id
     * @param digest of its fields
     * @param reference of its result
     */
    record Request(long token, long digest, long reference) {}

    /** The request, or null. */
    Request find(int accountId, long token) {
        return byAccount.getOrDefault(accountId, List.of()).stream()
                .filter(request -> request.token == token)
                .findFirst()
                .orElse(null);
    }

    void add(int accountId, Request request) {
        List<Request> requests = byAccount.computeIfAbsent(accountId, _ -> new ArrayList<>());
        if (requests.size() == MAX_PER_ACCOUNT) {
            requests.removeFirst();
        }
        requests.add(request);
    }

    boolean isEmpty() {
        return byAccount.isEmpty();
    }

    void writeTo(SnapshotWriter writer) {
        writer.writeInt(byAccount.size());
        byAccount.forEach((accountId, requests) -> {
            writer.writeInt(accountId);
            writer.writeInt(requests.size());
            for (Request request : requests) {
                writer.writeLong(request.token);
                writer.writeLong(request.digest);
                writer.writeLong(request.reference);
            }
        });
    }

    void readFrom(SnapshotReader reader) {
        for (int accounts = reader.readInt(); accounts > 0; accounts--) {
            int accountId = reader.readInt();
            for (int left = reader.readInt(); left > 0; left--) {
                add(accountId, new Request(reader.readLong(), reader.readLong(), reader.readLong()));
            }
        }
    }
}
