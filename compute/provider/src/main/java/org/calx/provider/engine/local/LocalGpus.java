package org.calx.provider.engine.local;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.internal.PciAddress;
import org.calx.provider.internal.gpu.GpuControl;

/**
 * The GPUs of a {@link LocalEngine}.
 *
 * @param hasRunningJob takes a lease's number
 * @param known the addresses by position, since reading one takes the driver's lock
 */
record LocalGpus(
        Tools tools,
        Machine machine,
        Allocations allocations,
        Predicate<Long> hasRunningJob,
        Map<Integer, String> known)
        implements GpuControl {
    LocalGpus(Tools tools, Machine machine, Allocations allocations, Predicate<Long> hasRunningJob) {
        this(tools, machine, allocations, hasRunningJob, new HashMap<>());
    }

    @Override
    public Set<Long> holders(String gpu) {
        return positions(List.of(gpu)).stream()
                .findFirst()
                .map(allocations::holders)
                .orElse(Set.of());
    }

    @Override
    public List<String> addresses() {
        return IntStream.range(0, machine.gpus().size())
                .boxed()
                .flatMap(this::address)
                .toList();
    }

    @Override
    public boolean isInUse(String gpu) {
        return holders(gpu).stream().anyMatch(hasRunningJob.or(allocations.usedByLogins()::contains));
    }

    @Override
    public void clear(Collection<String> gpus) {
        allocations.reset().clean(positions(gpus));
    }

    @Override
    public Set<String> clearing() {
        return IntStream.range(0, machine.gpus().size())
                .filter(allocations.reset()::isClearing)
                .boxed()
                .flatMap(this::address)
                .collect(Collectors.toSet());
    }

    @Override
    public Map<String, String> uncleared() {
        Map<String, String> reasons = new TreeMap<>();
        allocations.reset().failures().forEach((unit, reason) -> address(unit)
                .forEach(gpu -> reasons.put(gpu, reason)));
        return reasons;
    }

    @Override
    public Set<String> takeResets() {
        Set<Integer> units = Set.copyOf(allocations.reset().succeeded());
        allocations.reset().succeeded().removeAll(units);
        return units.stream().flatMap(this::address).collect(Collectors.toSet());
    }

    @Override
    public void avoid(Set<String> gpus) {
        allocations.avoided().clear();
        allocations.avoided().addAll(positions(gpus));
    }

    @Override
    public Supplier<Engine> probeEngine(Collection<String> gpus) {
        return engine("probes", gpus);
    }

    @Override
    public Supplier<Engine> challengeEngine(Collection<String> gpus) {
        return engine("challenges", gpus);
    }

    private Supplier<Engine> engine(String name, Collection<String> gpus) {
        Machine part = machine.withGpus(machine.gpusOf(positions(gpus)));
        return () -> {
            // A driver that was loaded again has yet to create its device files.
            Machine.detect(tools, 0);
            return new LocalEngine(tools, allocations.folder().resolveSibling(name), part);
        };
    }

    private List<Integer> positions(Collection<String> gpus) {
        return IntStream.range(0, machine.gpus().size())
                .filter(unit -> address(unit).anyMatch(gpus::contains))
                .boxed()
                .toList();
    }

    private Stream<String> address(int unit) {
        return Stream.ofNullable(known.computeIfAbsent(
                unit, _ -> machine.pciAddress(unit).flatMap(PciAddress::find).orElse(null)));
    }
}
