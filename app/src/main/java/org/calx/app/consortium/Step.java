package org.calx.app.consortium;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.consortium.internal.node.NodeFolder;
import org.calx.consortium.internal.node.NodeLedger;
import org.calx.table.TableFault;
import picocli.CommandLine.Parameters;

/** A subcommand, whose failures become one line and an exit code. */
abstract class Step implements Callable<Integer> {
    /** A subcommand for a node's folder. */
    abstract static class InFolder extends Step {
        @Parameters(index = "0", paramLabel = "FOLDER", description = "The node's folder.")
        private Path path;

        NodeFolder folder() {
            return new NodeFolder(path);
        }
    }

    /** A subcommand that asks a running node. */
    abstract static class AtNode extends InFolder {
        abstract int run(NodeLedger ledger) throws IOException;

        @Override
        int run() throws IOException {
            try (NodeLedger ledger = connect(folder())) {
                return run(ledger);
            }
        }
    }

    /** @return the exit code */
    abstract int run() throws IOException, InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        try {
            return run();
        } catch (NoSuchFileException e) {
            throw new UserError(ExitCode.NOT_FOUND, e.getFile() + " does not exist", e);
        } catch (FileSystemException e) {
            throw new UserError(ExitCode.USAGE, "cannot use " + e.getMessage(), e);
        } catch (IllegalArgumentException | TableFault e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.UNAVAILABLE, e.getMessage(), e);
        }
    }

    static NodeLedger connect(NodeFolder folder) throws IOException {
        String chainId = folder.genesis().chainId();
        NodeLedger ledger = new NodeLedger(folder.rpc());
        if (!ledger.council().chainId().equals(chainId)) {
            throw new IOException("the node at " + folder.rpc() + " runs another ledger than " + chainId);
        }
        return ledger;
    }
}
