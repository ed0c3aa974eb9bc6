package org.calx.provider.internal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.calx.provider.ToolException;

/** A library of a GPU's driver, whose functions take integers and pointers, and return 0 on success. */
public record NativeLibrary(SymbolLookup symbols) {
    /** Loads one by its name or path, for good, since it may start threads. Empty if it is not installed. */
    @SuppressWarnings("restricted")
    public static Optional<NativeLibrary> open(String name) {
        try {
            return Optional.of(new NativeLibrary(SymbolLookup.libraryLookup(name, Arena.global())));
        } catch (IllegalArgumentException notInstalled) {
            return Optional.empty();
        }
    }

    /** Whether this version has a function. */
    public boolean has(String function) {
        return symbols.find(function).isPresent();
    }

    /**
     * Calls a function that must succeed.
     *
     * @throws ToolException with its status
     */
    public void require(String function, Object... arguments) {
        int status = call(function, arguments);
        if (status != 0) {
            throw new ToolException(function + " failed with status " + status);
        }
    }

    /** Calls a function with integers, longs and memory segments, and returns its status. */
    @SuppressWarnings({"restricted", "unchecked"})
    public int call(String function, Object... arguments) {
        MemoryLayout[] layouts = Arrays.stream(arguments)
                .map(argument ->
                        argument instanceof Integer ? JAVA_INT : argument instanceof Long ? JAVA_LONG : ADDRESS)
                .toArray(MemoryLayout[]::new);
        MethodHandle handle = Linker.nativeLinker()
                .downcallHandle(symbols.findOrThrow(function), FunctionDescriptor.of(JAVA_INT, layouts))
                .asSpreader(Object[].class, arguments.length);
        return (Integer)
                MethodHandleProxies.asInterfaceInstance(Function.class, handle).apply(arguments);
    }
}
