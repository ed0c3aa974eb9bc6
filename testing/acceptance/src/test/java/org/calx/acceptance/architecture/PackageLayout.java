package org.calx.acceptance.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.testkit.process.Launcher;

/** Finds package cycles and split packages, as lines of the files that list the known ones. */
final class PackageLayout {
    private static final String ROOT = "org.calx.";
    private static final Path PROJECT = Launcher.root();
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    private PackageLayout() {}

    /** One line for each group of a module's packages that all reach each other. Maven rejects cycles between modules. */
    static List<String> cycles(JavaClasses classes) throws IOException {
        return modules(classes).stream()
                .flatMap(module -> cyclesWithin(module).stream())
                .toList();
    }

    private static List<String> cyclesWithin(Set<JavaClass> module) {
        Map<String, Set<String>> reached = new TreeMap<>();
        for (JavaClass type : module) {
            Set<String> targets = reached.computeIfAbsent(packageOf(type), _ -> new TreeSet<>());
            type.getDirectDependenciesFromSelf().stream()
                    .map(use -> use.getTargetClass().getBaseComponentType())
                    .filter(module::contains)
                    .forEach(target -> targets.add(packageOf(target)));
        }
        return circles(reached).stream().map(group -> String.join(" ", group)).toList();
    }

    /** The groups of names that all reach each other. It adds the indirect targets to the map, which has a key for each name. */
    static List<List<String>> circles(Map<String, Set<String>> reached) {
        // Warshall's transitive closure.
        reached.forEach((via, onward) -> reached.values().stream()
                .filter(targets -> targets.contains(via))
                .forEach(targets -> targets.addAll(onward)));
        return reached.keySet().stream()
                .map(name -> reached.get(name).stream()
                        .filter(other -> reached.get(other).contains(name))
                        .toList())
                .filter(group -> group.size() > 1)
                .distinct()
                .toList();
    }

    /** One line for each package in several modules, with their number. */
    static List<String> splits(JavaClasses classes) throws IOException {
        Map<String, Integer> counts = new TreeMap<>();
        for (Set<JavaClass> module : modules(classes)) {
            module.stream()
                    .map(PackageLayout::packageOf)
                    .distinct()
                    .forEach(name -> counts.merge(name, 1, Integer::sum));
        }
        return counts.entrySet().stream()
                .filter(entry -> entry.getValue() > 1)
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .toList();
    }

    static List<String> known(String file) throws IOException {
        try (InputStream in = PackageLayout.class.getResourceAsStream("/architecture/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    /** The classes of each module, found by their source files, because the class path differs between build tools. */
    private static List<Set<JavaClass>> modules(JavaClasses classes) throws IOException {
        Map<Path, List<JavaClass>> bySource = classes.stream()
                .filter(type -> !"package-info".equals(type.getSimpleName()))
                .collect(Collectors.groupingBy(
                        type -> Path.of(type.getName().split("\\$")[0].replace('.', '/') + ".java")));
        List<Path> folders = MODULE.matcher(Files.readString(PROJECT.resolve("pom.xml")))
                .results()
                .map(module -> PROJECT.resolve(module.group(1)).resolve("src/main/java"))
                .filter(Files::isDirectory)
                .toList();
        List<Set<JavaClass>> modules = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                modules.add(files.flatMap(file -> bySource.getOrDefault(folder.relativize(file), List.of()).stream())
                        .collect(Collectors.toSet()));
            }
        }
        return modules;
    }

    private static String packageOf(JavaClass type) {
        return type.getPackageName().replace(ROOT, "");
    }
}
