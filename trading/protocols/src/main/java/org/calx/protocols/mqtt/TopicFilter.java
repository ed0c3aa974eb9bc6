package org.calx.protocols.mqtt;

import java.util.List;
import java.util.Optional;

/** A subscription's topic filter, in which {@code +} is one level and {@code #} the rest. */
record TopicFilter(List<String> levels) {
    static Optional<TopicFilter> parse(String text) {
        List<String> levels = List.of(text.split("/", -1));
        boolean isValid = !text.isEmpty()
                && !text.startsWith("$share/")
                && !levels.subList(0, levels.size() - 1).contains("#")
                && levels.stream().allMatch(level -> level.matches("[+#]|[^+#\\x00]*"));
        return isValid ? Optional.of(new TopicFilter(levels)) : Optional.empty();
    }

    boolean matches(String topic) {
        String[] parts = topic.split("/", -1);
        for (int i = 0; i < levels.size(); i++) {
            if ("#".equals(levels.get(i))) {
                return true;
            }
            if (i == parts.length
                    || !"+".equals(levels.get(i)) && !levels.get(i).equals(parts[i])) {
                return false;
            }
        }
        return levels.size() == parts.length;
    }
}
