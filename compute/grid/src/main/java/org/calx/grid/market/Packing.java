package org.calx.grid.market;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;

/** Chooses nodes within one cluster. */
final class Packing {
    /** Nodes without spot leases first, then the tightest fit, then the lowest risk of failure. */
    private static final Comparator<Room> BEST_FIT =
            Comparator.comparing(Room::preempts).thenComparingInt(Room::units).thenComparingDouble(Room::risk);

    /** The free units of a node. @param preempts whether using all of them would preempt spot leases */
    record Room(Node node, int units, boolean preempts, double risk) {
        boolean isWhole() {
            return units == node.spec.units();
        }
    }

    private Packing() {}

    /** The nodes that have room, best first. @param spares how many wholly free nodes to leave out */
    static List<Room> rooms(Cluster cluster, Want want, int spares, Grid grid) {
        long nowS = grid.nowS();
        long realS = grid.realS();
        boolean firm = want.tier() != Tier.SPOT;
        List<Room> rooms = new ArrayList<>();
        for (Node node : cluster.pool(want.model()).nodes) {
            int units = node.isSellable(want.grade(), nowS, realS) ? node.freeUnits(want.fromS(), want.toS(), firm) : 0;
            if (units > 0 && node.share().covers(want.minShare()) && !node.hasMaintenance(want.fromS(), want.toS())) {
                rooms.add(new Room(
                        node,
                        units,
                        firm && node.freeUnits(want.fromS(), want.toS(), false) < Math.min(units, want.units()),
                        node.twin.failureRisk(nowS)));
            }
        }
        rooms.sort(BEST_FIT);
        int left = spares;
        for (int i = rooms.size() - 1; i >= 0 && left > 0; i--) {
            if (rooms.get(i).isWhole()) {
                rooms.remove(i);
                left--;
            }
        }
        return rooms;
    }

    /** One node if one has the room; otherwise whole nodes and at most one part of a node. Scattered units are never added up. */
    static Optional<List<Placement>> pack(Cluster cluster, Want want, List<Room> available) {
        List<Room> rooms = new ArrayList<>(available);
        List<Placement> placements = new ArrayList<>();
        int needed = want.units();
        while (true) {
            int rest = needed;
            Optional<Room> last =
                    rooms.stream().filter(room -> room.units() >= rest).findFirst();
            if (last.isPresent()) {
                placements.add(Placement.on(last.get().node(), rest, want.fromS(), want.toS()));
                return Optional.of(placements);
            }
            Optional<Room> whole = rooms.stream().filter(Room::isWhole).findFirst();
            if (whole.isEmpty() || !cluster.hasInterconnect()) {
                return Optional.empty();
            }
            rooms.remove(whole.get());
            placements.add(Placement.on(whole.get().node(), whole.get().units(), want.fromS(), want.toS()));
            needed -= whole.get().units();
        }
    }
}
