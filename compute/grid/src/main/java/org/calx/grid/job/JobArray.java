package org.calx.grid.job;

import static org.calx.grid.job.JobYaml.at;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.state.Job;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads an array as the variables of each of its jobs. Every limit is checked before anything of that size is built. */
final class JobArray {
    private static final int MAX_VARIABLES = 20;
    private static final String SIZE = "an array has from 1 to " + Batching.MAX_JOBS + " jobs";

    private JobArray() {}

    /** A job's place in an array, which its reruns keep. */
    record Position(int index, int size, Map<String, String> variables) {
        static Position of(Job job) {
            return new Position(
                    Integer.parseInt(job.env.getOrDefault("CALX_ARRAY_INDEX", "0")),
                    Integer.parseInt(job.env.getOrDefault("CALX_ARRAY_SIZE", "0")),
                    job.variables);
        }
    }

    /** From a file: a number, lists of values that are combined, or a list with the variables of each job. */
    static List<Map<String, String>> read(Node node) {
        if (node instanceof MappingNode) {
            Map<String, List<String>> values = new LinkedHashMap<>();
            for (NodeTuple field : variables(node)) {
                String name = JobYaml.scalar(field.getKeyNode(), "a key");
                add(values, name, JobYaml.list(field.getValueNode(), "array." + name));
            }
            return combinations(values);
        }
        if (!(node instanceof SequenceNode list)) {
            return copies(JobYaml.scalar(node, "array").strip());
        }
        if (list.getValue().isEmpty() || list.getValue().size() > Batching.MAX_JOBS) {
            throw at(node, SIZE);
        }
        List<Map<String, String>> jobs = new ArrayList<>();
        for (Node item : list.getValue()) {
            variables(item);
            jobs.add(JobYaml.variables(item, "array"));
            if (jobs.getLast().containsValue(null)) {
                throw at(item, "a variable of array has no value; write \"\" for an empty one");
            }
        }
        return jobs;
    }

    private static List<NodeTuple> variables(Node node) {
        List<NodeTuple> fields = JobYaml.tuples(node, "each item of array");
        if (fields.isEmpty() || fields.size() > MAX_VARIABLES) {
            throw at(node, "array has from 1 to " + MAX_VARIABLES + " variables");
        }
        return fields;
    }

    /** From a command line: one number, or items such as {@code LR=0.1,0.01}. */
    static List<Map<String, String>> parse(List<String> items) {
        if (items.size() == 1 && !items.getFirst().contains("=")) {
            return copies(items.getFirst());
        }
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (String item : items) {
            String[] parts = item.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("--array takes one number, or variables such as LR=0.1,0.01");
            }
            add(values, parts[0], List.of(parts[1].split(",", -1)));
        }
        return combinations(values);
    }

    private static void add(Map<String, List<String>> values, String name, List<String> list) {
        if (values.put(name, list) != null) {
            throw new IllegalArgumentException("array has " + name + " twice");
        }
    }

    private static List<Map<String, String>> copies(String count) {
        if (!count.matches("[1-9]\\d{0,8}") || Integer.parseInt(count) > Batching.MAX_JOBS) {
            throw new IllegalArgumentException(
                    SIZE + "; give their number, or lists of values such as LR: [0.1, 0.01]");
        }
        return Collections.nCopies(Integer.parseInt(count), Map.of());
    }

    /** The last variable changes fastest. */
    private static List<Map<String, String>> combinations(Map<String, List<String>> values) {
        List<Map<String, String>> jobs = List.of(Map.of());
        for (Map.Entry<String, List<String>> variable : values.entrySet()) {
            long size = (long) jobs.size() * variable.getValue().size();
            if (size == 0 || size > Batching.MAX_JOBS) {
                throw new IllegalArgumentException(SIZE + ", and with " + variable.getKey() + " it has " + size);
            }
            List<Map<String, String>> more = new ArrayList<>();
            for (Map<String, String> job : jobs) {
                for (String value : variable.getValue()) {
                    more.add(new LinkedHashMap<>(job));
                    more.getLast().put(variable.getKey(), value);
                }
            }
            jobs = more;
        }
        return jobs;
    }
}
