package org.calx.app.consortium;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.Ledger;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.Outcome;
import org.calx.consortium.Recorded;
import org.calx.consortium.internal.chain.Genesis;
import org.calx.consortium.internal.chain.Receipt;
import org.calx.consortium.internal.node.NodeFolder;
import org.calx.consortium.internal.node.NodeLedger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that read the ledger. */
final class ReadCommands {
    private ReadCommands() {}

    @Command(
            name = "status",
            description =
                    "Show the last block, members, open votes, forks and evidence. Fails if the ledger has halted.")
    static final class Status extends Step.AtNode {
        @Override
        int run(NodeLedger ledger) throws IOException {
            Ledger.Progress progress = ledger.progress();
            Recorded.Council council = ledger.council();
            String state = progress.halted() ? "has halted" : progress.catchingUp() ? "is catching up" : "is running";
            System.out.println(council.chainId() + " " + state + ": block " + progress.height() + " at "
                    + progress.time().truncatedTo(ChronoUnit.SECONDS));
            System.out.println("Rules: version " + council.rulesVersion() + "; the newest that this node has is "
                    + ledger.maxRulesVersion());
            for (Recorded.Seat seat : council.seats()) {
                System.out.println(
                        "Member " + Words.of(seat.member()) + (seat.suspended() ? ": validator suspended" : ""));
                ledger.checkpoint(seat.member().name())
                        .ifPresent(last -> System.out.println(
                                "  checkpoint of " + Words.of(last.head()) + ", entry " + last.entry()));
            }
            for (Recorded.OpenVote vote : council.votes()) {
                System.out.println("Motion " + vote.motion().id() + ": " + Words.of(vote.motion()));
                System.out.println("  " + vote.voters().size() + " of " + council.quorum() + " votes ("
                        + String.join(", ", vote.voters()) + "), open until " + Instant.ofEpochSecond(vote.expiresS()));
            }
            council.forks().forEach(fork -> System.out.println(Words.of(fork)));
            for (Recorded.Evidence evidence : council.evidence()) {
                System.out.println("Evidence in block " + evidence.height() + ": " + evidence.member()
                        + " signed twice at height " + evidence.signedHeight());
            }
            return progress.halted() || progress.catchingUp() ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    @Command(name = "title", description = "Show which venue keeps a GPU's title, and any lien on it.")
    static final class Titles extends Step.AtNode {
        @Parameters(index = "1..*", arity = "1..*", paramLabel = "UUID", description = "The GPUs.")
        private List<String> uuids;

        @Override
        int run(NodeLedger ledger) throws IOException {
            Ledger.Progress progress = ledger.progress();
            Map<Hash, Recorded.Title> titles =
                    ledger.titles(uuids.stream().map(Hash::ofGpu).toList());
            for (String uuid : uuids) {
                Recorded.Title title = titles.get(Hash.ofGpu(uuid));
                System.out.println(uuid + ": " + (title == null ? "no title" : describe(ledger, title)));
            }
            if (progress.halted() || progress.catchingUp()) {
                throw new UserError(
                        ExitCode.FAILED, "the node gets no new blocks or is catching up, so this may be out of date");
            }
            return ExitCode.OK;
        }

        private static String describe(Ledger ledger, Recorded.Title title) throws IOException {
            Optional<Recorded.Lien> lien = title.lien().isEmpty()
                    ? Optional.empty()
                    : ledger.lien(title.venue(), title.lien().get());
            return "title at " + title.venue() + ", owner " + title.owner() + ", "
                    + lien.map(open -> "lien " + open.id() + " held by " + open.holder())
                            .orElse("no lien")
                    + ", entry " + title.entry();
        }
    }

    @Command(name = "receipt", description = "Print the receipt of an accepted entry.")
    static final class FetchReceipt extends Step.AtNode {
        @Parameters(index = "1", paramLabel = "ENTRY", description = "The entry's id.")
        private String id;

        @Override
        int run(NodeLedger ledger) throws IOException {
            Optional<String> receipt = ledger.receipt(new Hash(id));
            if (receipt.isEmpty()) {
                throw new UserError(
                        ExitCode.NOT_FOUND,
                        switch (ledger.outcome(new Hash(id))) {
                            case Outcome.Accepted _ ->
                                "the entry was accepted, and its receipt comes with the next block";
                            case Outcome.Rejected rejected ->
                                "the entry was rejected: " + rejected.reason().message();
                            case Outcome.Unknown unknown -> unknown.cause();
                        });
            }
            System.out.print(receipt.get());
            return ExitCode.OK;
        }
    }

    @Command(
            name = "verify",
            description =
                    "Verify a receipt offline, or a running node's last block, against the validators' signatures.")
    static final class Verify extends Step {
        @Parameters(paramLabel = "PATH", description = "A receipt, or a node's folder.")
        private Path path;

        @Option(
                names = "--genesis",
                paramLabel = "FILE",
                description = "The genesis file; for a folder, the default is its own.")
        private Path genesisFile;

        @Override
        int run() throws IOException {
            if (Files.isDirectory(path)) {
                verifyNode(new NodeFolder(path));
            } else if (genesisFile == null) {
                throw new UserError(ExitCode.USAGE, "a receipt needs --genesis");
            } else {
                verifyReceipt(NodeFolder.read(path, "a receipt", Receipt::parse), NodeFolder.readGenesis(genesisFile));
            }
            return ExitCode.OK;
        }

        private void verifyNode(NodeFolder folder) throws IOException {
            Genesis genesis = genesisFile == null ? folder.genesis() : NodeFolder.readGenesis(genesisFile);
            try (NodeLedger ledger = connect(folder)) {
                Receipt.SignedBlock block = ledger.block(ledger.progress().height());
                Receipt.Signatures signed = verified(() -> block.verify(genesis));
                System.out.println(
                        "Block " + signed.height() + " of " + genesis.chainId() + " is valid: " + signers(signed));
                ledger.council().forks().forEach(fork -> System.out.println(Words.of(fork)));
            }
        }

        private static void verifyReceipt(Receipt receipt, Genesis genesis) {
            Receipt.Signatures signed = verified(() -> receipt.verify(genesis));
            Entry entry = receipt.signedEntry().body().entry();
            System.out.println(genesis.chainId() + " accepted this entry of " + receipt.member() + " in block "
                    + (signed.height() - 1) + " at " + signed.time().truncatedTo(ChronoUnit.SECONDS) + ": "
                    + signers(signed));
            if (entry instanceof Entry.Checkpoint checkpoint) {
                System.out.println("Checkpoint of " + Words.of(checkpoint.head()) + "; forks of this log before it: "
                        + checkpoint.forks());
            }
            System.out.print(LedgerJson.pretty(entry));
        }

        private static String signers(Receipt.Signatures signed) {
            return signed.signers() + " of " + signed.validators() + " validators signed";
        }

        private static Receipt.Signatures verified(Supplier<Receipt.Signatures> check) {
            try {
                return check.get();
            } catch (IllegalArgumentException e) {
                throw new UserError(ExitCode.FAILED, "not valid: " + e.getMessage(), e);
            }
        }
    }
}
