package org.calx.venue;

import org.calx.cluster.MemberAddress;

/**
 * The ports of FIX and of the registered services. They follow from the nodes' ports, so a venue that moves takes them along. Four services
 * fit into the first node's block; FIX and all further services come after the block of the node with the highest port.
 */
public final class VenuePorts {
    private static final int FIRST_SPARE_PORT = 11;
    private static final int SPARE_SLOTS = 4;
    private static final int PORTS_PER_SERVICE = 2;

    /** One for the gateway of each of up to five nodes, and one for the options maker. */
    private static final int FIX_PORTS = 6;

    /** Room for FIX and 16 services in all. */
    private static final int PORTS_AFTER_NODES = 30;

    private VenuePorts() {}

    /** How many consecutive ports to keep free for a venue whose nodes are all on one machine. */
    public static int count(int nodes) {
        return nodes * Deployment.PORTS_PER_NODE + PORTS_AFTER_NODES;
    }

    /** The FIX port of the first gateway, unless {@code fix.address} names another. */
    static int fix(Deployment deployment) {
        return deployment.nodes().stream()
                        .mapToInt(MemberAddress::basePort)
                        .max()
                        .orElseThrow()
                + Deployment.PORTS_PER_NODE;
    }

    /** The binary port of the gateway beside a node, unless {@code binary.address} names another. The node has this number for UDP only. */
    static int binary(Deployment deployment, int node) {
        return deployment.nodes().get(node).basePort();
    }

    /** The TCP port of the compute market's relay. The first node has this number for UDP only. */
    static int relay(Deployment deployment) {
        return deployment.nodes().getFirst().basePort() + 1;
    }

    /** The admin port of the house's options maker. */
    static int optionsMaker(Deployment deployment) {
        return fix(deployment) + FIX_PORTS - 1;
    }

    /** The API port of the service in a slot, counted from 0. Its admin endpoint takes the next one. */
    static int service(Deployment deployment, int slot) {
        return slot < SPARE_SLOTS
                ? deployment.nodes().getFirst().basePort() + FIRST_SPARE_PORT + PORTS_PER_SERVICE * slot
                : fix(deployment) + FIX_PORTS + PORTS_PER_SERVICE * (slot - SPARE_SLOTS);
    }
}
