package org.calx.protocols.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.calx.protocols.client.Listener;

/** One MQTT connection. It holds only the newest unsent snapshot of each topic, so a slow reader skips snapshots and delays nobody. */
final class Subscriber {
    private static final int MAX_FILTERS = 256;
    private static final int VERSION_311 = 4;
    private static final int VERSION_5 = 5;
    private static final int KEEP_ALIVE_GRACE_MS = 1_500;
    private static final byte MESSAGE_EXPIRY = 2;
    /** Maximum QoS 0, no subscription identifiers, no shared subscriptions, and a session that ends with its connection. */
    private static final byte[] CAPABILITIES = {0x24, 0, 0x29, 0, 0x2a, 0, 0x11, 0, 0, 0, 0};

    private static final byte ASSIGNED_ID = 0x12;
    private static final byte NOT_AUTHORIZED = (byte) 0x87;

    private final Socket socket;
    private final Map<String, MqttProtocol.Snapshot> retained;
    private final Set<TopicFilter> filters = ConcurrentHashMap.newKeySet();
    /** Topics to send, and whether as the retained message of a new subscription. */
    private final Map<String, Boolean> due = new ConcurrentHashMap<>();

    private final Semaphore changed = new Semaphore(0);
    private boolean isVersion5;

    Subscriber(Socket socket, Map<String, MqttProtocol.Snapshot> retained) {
        this.socket = socket;
        this.retained = retained;
    }

    /** Never blocks. */
    void onChange(String topic) {
        if (filters.stream().anyMatch(filter -> filter.matches(topic)) && due.putIfAbsent(topic, false) == null) {
            changed.release();
        }
    }

    void serve(Runnable onGreeted) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        connect(Packet.read(in));
        onGreeted.run();
        Thread publisher = Thread.ofVirtual().start(this::publish);
        try {
            while (true) {
                Packet packet = Packet.read(in);
                switch (packet.header()) {
                    case Packet.SUBSCRIBE, Packet.UNSUBSCRIBE -> change(packet);
                    case Packet.PINGREQ -> write(Packet.encode(Packet.PINGRESP));
                    default -> {
                        if (isVersion5 && packet.header() != Packet.DISCONNECT) {
                            write(Packet.encode(Packet.DISCONNECT, new byte[] {NOT_AUTHORIZED}));
                        }
                        return;
                    }
                }
            }
        } finally {
            publisher.interrupt();
        }
    }

    private void connect(Packet packet) throws IOException {
        DataInputStream fields = packet.fields();
        if (packet.header() != Packet.CONNECT) {
            throw new ProtocolException("the first packet is not CONNECT");
        }
        boolean isMqtt = "MQTT".equals(Packet.text(fields));
        int version = fields.readUnsignedByte();
        if (!isMqtt || version != VERSION_311 && version != VERSION_5) {
            write(Packet.encode(Packet.CONNACK, new byte[] {0, 1}));
            throw new ProtocolException("version " + version);
        }
        isVersion5 = version == VERSION_5;
        fields.skipNBytes(1);
        socket.setSoTimeout(fields.readUnsignedShort() * KEEP_ALIVE_GRACE_MS);
        skipProperties(fields);
        if (!isVersion5) {
            write(Packet.encode(Packet.CONNACK, new byte[2]));
            return;
        }
        byte[] id = UUID.randomUUID().toString().getBytes(UTF_8);
        ByteBuffer properties =
                ByteBuffer.allocate(CAPABILITIES.length + 3 + id.length).put(CAPABILITIES);
        if (Packet.text(fields).isEmpty()) {
            properties.put(ASSIGNED_ID).putShort((short) id.length).put(id);
        }
        write(Packet.encode(
                Packet.CONNACK,
                new byte[] {0, 0, (byte) properties.position()},
                Arrays.copyOf(properties.array(), properties.position())));
    }

    private void skipProperties(DataInputStream fields) throws IOException {
        fields.skipNBytes(isVersion5 ? Packet.length(fields) : 0);
    }

    private void change(Packet packet) throws IOException {
        boolean isSubscribe = packet.header() == Packet.SUBSCRIBE;
        DataInputStream fields = packet.fields();
        byte[] id = Packet.twoBytes(fields.readUnsignedShort());
        skipProperties(fields);
        ByteArrayOutputStream codes = new ByteArrayOutputStream();
        List<TopicFilter> wantRetained = new ArrayList<>();
        do {
            TopicFilter filter = TopicFilter.parse(Packet.text(fields)).orElse(null);
            int retainHandling = isSubscribe ? fields.readUnsignedByte() >> 4 : 0;
            if (!isSubscribe) {
                codes.write(filter != null && filters.remove(filter) ? 0 : 0x11);
            } else if (filter == null || filters.size() >= MAX_FILTERS && !filters.contains(filter)) {
                codes.write(0x80);
            } else {
                if (filters.add(filter) && retainHandling == 1 || retainHandling == 0) {
                    wantRetained.add(filter);
                }
                codes.write(0);
            }
        } while (fields.available() > 0);
        write(Packet.encode(
                isSubscribe ? Packet.SUBACK : Packet.UNSUBACK,
                id,
                new byte[isVersion5 ? 1 : 0],
                isSubscribe || isVersion5 ? codes.toByteArray() : new byte[0]));
        retained.keySet().stream()
                .filter(topic -> wantRetained.stream().anyMatch(filter -> filter.matches(topic)))
                .forEach(topic -> due.put(topic, true));
        changed.release();
    }

    private void publish() {
        try {
            while (true) {
                changed.acquire();
                changed.drainPermits();
                for (String topic : due.keySet()) {
                    boolean isRetained = due.remove(topic);
                    MqttProtocol.Snapshot snapshot = retained.get(topic);
                    long leftNs = snapshot.expiresNs() - System.nanoTime();
                    if (leftNs > 0) {
                        byte[] name = topic.getBytes(UTF_8);
                        byte[] expiry = ByteBuffer.allocate(6)
                                .put((byte) 5)
                                .put(MESSAGE_EXPIRY)
                                .putInt((int) TimeUnit.NANOSECONDS.toSeconds(leftNs) + 1)
                                .array();
                        write(Packet.encode(
                                Packet.PUBLISH | (isRetained ? 1 : 0),
                                Packet.twoBytes(name.length),
                                name,
                                isVersion5 ? expiry : new byte[0],
                                snapshot.json()));
                    }
                }
            }
        } catch (IOException | InterruptedException _) {
            Listener.close(socket);
        }
    }

    private synchronized void write(byte[] packet) throws IOException {
        socket.getOutputStream().write(packet);
    }
}
