package org.calx.app.internal;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.calx.service.GiveWay;

/**
 * Makes Java's optimising compiler give way to the venue's own threads. After a start it has work for minutes, and would take a whole core
 * from orders that run in slow code just then. Java's own option for this would slow the quick compiler too.
 */
public final class CompilerPriority {
    private static final System.Logger LOG = System.getLogger(CompilerPriority.class.getName());
    private static final Path THREADS = Path.of("/proc/self/task");
    private static final String THREAD_NAME = "C2 Compiler";
    private static final int PRIO_PROCESS = 0;

    /** About a tenth of a normal thread's share, so that a busy venue still gets its code optimised. */
    private static final int NICENESS = 10;

    private CompilerPriority() {}

    /** Lowers it in the background. It has no effect outside Linux. */
    public static void lower() {
        if (Files.isDirectory(THREADS)) {
            Thread.ofPlatform().daemon().name("compiler-priority").start(CompilerPriority::setNiceness);
        }
    }

    @SuppressWarnings("restricted")
    private static void setNiceness() {
        try (Stream<Path> threads = Files.list(THREADS)) {
            Linker linker = Linker.nativeLinker();
            MethodHandle setpriority = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("setpriority"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
            for (Path thread : threads.filter(CompilerPriority::isCompiler).toList()) {
                int threadId = Integer.parseInt(thread.getFileName().toString());
                setpriority.invoke(PRIO_PROCESS, threadId, NICENESS);
                GiveWay.thread(threadId);
            }
        } catch (Throwable e) {
            LOG.log(System.Logger.Level.DEBUG, "the compiler keeps its priority", e);
        }
    }

    private static boolean isCompiler(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith(THREAD_NAME);
        } catch (IOException _) {
            // The thread has ended meanwhile.
            return false;
        }
    }
}
