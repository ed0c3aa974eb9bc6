package org.calx.grid.job;

import static org.calx.grid.job.JobYaml.at;
import static org.calx.grid.job.JobYaml.scalar;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.grid.state.Job;
import org.calx.grid.state.Table;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;

/** The key {@code ports} of a job file, which SkyPilot has under {@code resources}: numbers and ranges, or numbers by name. */
final class JobPorts {
    private static final int MAX_PORTS = 128;
    private static final int MAX_PORT = 65_535;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?: *- *(\\d{1,5}))?");
    private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,13}[a-z0-9])?");

    private JobPorts() {}

    /**
     * The file's ports by their names. A port without a name has its number as one.
     *
     * @throws IllegalArgumentException naming the line that is wrong
     */
    static Map<String, Integer> read(String text) {
        Node root = JobYaml.root(text);
        List<Node> written = new ArrayList<>();
        field(root, "ports").ifPresent(written::add);
        field(root, "resources").flatMap(resources -> field(resources, "ports")).ifPresent(written::add);
        if (written.size() > 1) {
            throw at(written.getLast(), "ports appears both at the top and in resources; give one of them");
        }
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (Node node : written) {
            if (node instanceof MappingNode named) {
                named.getValue().forEach(entry -> addNamed(ports, entry));
            } else {
                for (String item : String.join(",", JobYaml.list(node, "ports")).split(",")) {
                    addRange(ports, node, item.strip());
                }
            }
        }
        return ports;
    }

    /** The value of a key, unless it is empty. */
    static Optional<Node> field(Node parent, String key) {
        return parent instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .filter(field -> key.equals(scalar(field.getKeyNode(), "a key")))
                        .map(NodeTuple::getValueNode)
                        .filter(value -> !JobYaml.isNull(value))
                        .findFirst()
                : Optional.empty();
    }

    private static void addNamed(Map<String, Integer> ports, NodeTuple entry) {
        String name = scalar(entry.getKeyNode(), "a port's name");
        Node value = entry.getValueNode();
        if (!NAME.matcher(name).matches()) {
            throw at(value, "a port's name has up to 15 small letters, digits and hyphens, and starts with a letter");
        }
        if (ports.containsKey(name)) {
            throw at(value, "the port " + name + " appears twice");
        }
        String number = JobYaml.matching(value, "ports." + name, "\\d{1,5}", "one port, such as 8000")
                .group();
        add(ports, value, name, Integer.parseInt(number));
    }

    private static void addRange(Map<String, Integer> ports, Node node, String item) {
        Matcher range = RANGE.matcher(item);
        if (!range.matches()) {
            throw at(node, "ports must be numbers such as 8000, ranges such as 8000-8010, or lines such as api: 8000");
        }
        int first = Integer.parseInt(range.group(1));
        int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
        if (last < first) {
            throw at(node, "the ports " + item + " must start with the lower one");
        }
        for (int port = first; port <= last; port++) {
            add(ports, node, Integer.toString(port), port);
        }
    }

    private static void add(Map<String, Integer> ports, Node node, String name, int port) {
        if (port < 1 || port > MAX_PORT) {
            throw at(node, "a port is from 1 to " + MAX_PORT + ", not " + port);
        }
        ports.put(name, port);
        if (ports.size() > MAX_PORTS) {
            throw at(node, "a job has at most " + MAX_PORTS + " ports; reach others with calx lease forward");
        }
    }

    /** Gives a new job the URLs of its name. If another job of its user has them, its number is added to the name. */
    static void publish(Table<Job> jobs, Job job, Map<String, Integer> ports) {
        if (ports.isEmpty()) {
            return;
        }
        String endpoint = "job-" + job.userId + "/" + job.name;
        while (isTaken(jobs, job, endpoint)) {
            endpoint += "-" + job.id;
        }
        job.ports = ports;
        job.endpoint = endpoint;
    }

    private static boolean isTaken(Table<Job> jobs, Job job, String endpoint) {
        return jobs.open().stream()
                .anyMatch(
                        other -> other.isOpen() && other.accountId == job.accountId && endpoint.equals(other.endpoint));
    }
}
