package org.calx.app.consortium;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.Ledger;
import org.calx.consortium.Motion;
import org.calx.consortium.Outcome;
import org.calx.consortium.Recorded;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.TreeHead;
import org.calx.consortium.internal.node.NodeFolder;
import org.calx.consortium.internal.node.NodeLedger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that sign an entry with the member's key. */
final class EntryCommands {
    private EntryCommands() {}

    @Command(
            name = "vote",
            description = "Vote for a motion. The first vote opens it.",
            subcommands = {
                Admit.class,
                Remove.class,
                Fork.class,
                Discharge.class,
                Award.class,
                Upgrade.class,
                Open.class
            })
    static final class Vote implements Runnable {
        @Spec
        private CommandSpec spec;

        @Override
        public void run() {
            spec.commandLine().usage(System.out);
        }
    }

    /** A command that votes for a motion. */
    abstract static class Voting extends Step.AtNode {
        abstract Motion motion(NodeLedger ledger) throws IOException;

        @Override
        int run(NodeLedger ledger) throws IOException {
            Motion motion = motion(ledger);
            System.out.println("Motion " + motion.id() + ": " + Words.of(motion));
            // A version that no build has would stop the ledger for good.
            if (motion instanceof Motion.Upgrade upgrade && upgrade.rulesVersion() > ledger.maxRulesVersion()) {
                throw new UserError(
                        ExitCode.FAILED,
                        "the running node lacks that version; restart it with a Calx that has it, then vote");
            }
            submit(folder(), ledger, new Entry.Vote(motion));
            Recorded.Council council = ledger.council();
            System.out.println(council.votes().stream()
                    .filter(vote -> vote.motion().equals(motion))
                    .findFirst()
                    .map(vote -> "It has " + vote.voters().size() + " of " + council.quorum() + " votes"
                            + (vote.voters().size() < council.quorum()
                                    ? "."
                                    : ", and takes effect when its GPUs' liens end."))
                    .orElse("It has passed."));
            return ExitCode.OK;
        }
    }

    @Command(name = "motion", description = "Vote for an open motion by its id.")
    static final class Open extends Voting {
        @Parameters(index = "1", paramLabel = "MOTION", description = "The motion's id, as status shows it.")
        private String id;

        @Override
        Motion motion(NodeLedger ledger) throws IOException {
            Hash wanted = new Hash(id);
            return ledger.council().votes().stream()
                    .map(Recorded.OpenVote::motion)
                    .filter(motion -> motion.id().equals(wanted))
                    .findFirst()
                    .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "no open motion has this id"));
        }
    }

    @Command(name = "admit", description = "Add a member, or replace a member's keys.")
    static final class Admit extends Voting {
        @Parameters(index = "1", paramLabel = "MEMBER", description = "Its member.json.")
        private Path card;

        @Override
        Motion motion(NodeLedger ledger) throws IOException {
            return new Motion.Admit(NodeFolder.readCard(card).member());
        }
    }

    @Command(name = "remove", description = "Remove a member.")
    static final class Remove extends Voting {
        @Parameters(index = "1", paramLabel = "NAME", description = "The member.")
        private String member;

        @Override
        Motion motion(NodeLedger ledger) {
            return new Motion.Remove(member);
        }
    }

    @Command(name = "fork", description = "Let a restored venue's checkpoints go on from its present audit log.")
    static final class Fork extends Voting {
        @Parameters(index = "1", paramLabel = "VENUE", description = "The venue.")
        private String venue;

        @Option(
                names = "--to",
                required = true,
                paramLabel = "LOG:SIZE:ROOT",
                description = "The head of its present log, as its calx status prints it.")
        private String head;

        @Override
        Motion motion(NodeLedger ledger) throws IOException {
            TreeHead continued = TreeHead.parse(head);
            Recorded.Checkpoint last = ledger.checkpoint(venue)
                    .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "the ledger has no checkpoint of " + venue));
            return new Motion.Fork(venue, last.head(), continued);
        }
    }

    @Command(name = "discharge", description = "End a lien whose holder cannot or will not release it.")
    static final class Discharge extends Voting {
        @Parameters(index = "1", paramLabel = "VENUE", description = "The venue that made the lien.")
        private String venue;

        @Parameters(index = "2", paramLabel = "LIEN", description = "The lien's id.")
        private String lien;

        @Override
        Motion motion(NodeLedger ledger) {
            return new Motion.Discharge(venue, new Hash(lien));
        }
    }

    @Command(
            name = "award",
            description =
                    "Give GPUs that another venue has registered to their real owner's venue, once they are unpledged.")
    static final class Award extends Voting {
        @Parameters(index = "1", paramLabel = "VENUE", description = "The owner's venue.")
        private String venue;

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "UUID", description = "The GPUs.")
        private List<String> uuids;

        @Override
        Motion motion(NodeLedger ledger) {
            // The venue passes the titles on to its own id of the owner.
            return new Motion.Award(uuids.stream().map(Hash::ofGpu).toList(), venue, Hash.of("awarded"));
        }
    }

    @Command(name = "upgrade", description = "Adopt the newest rules that the running node has.")
    static final class Upgrade extends Voting {
        @Override
        Motion motion(NodeLedger ledger) throws IOException {
            return new Motion.Upgrade(ledger.maxRulesVersion());
        }
    }

    @Command(name = "release", description = "End a lien that this member holds.")
    static final class Release extends Step.AtNode {
        @Parameters(index = "1", paramLabel = "VENUE", description = "The venue that made the lien.")
        private String venue;

        @Parameters(index = "2", paramLabel = "LIEN", description = "The lien's id.")
        private String lien;

        @Override
        int run(NodeLedger ledger) throws IOException {
            submit(folder(), ledger, new Entry.Release(venue, new Hash(lien)));
            return ExitCode.OK;
        }
    }

    private static void submit(NodeFolder folder, Ledger ledger, Entry entry) throws IOException {
        SignedEntry signed =
                folder.key().sign(folder.genesis().chainId(), UUID.randomUUID().toString(), entry);
        switch (ledger.submit(signed)) {
            case Outcome.Accepted accepted ->
                System.out.println("Block " + accepted.height() + " accepted entry " + signed.id());
            case Outcome.Rejected rejected ->
                throw new UserError(
                        ExitCode.FAILED, "rejected: " + rejected.reason().message());
            case Outcome.Unknown unknown ->
                throw new UserError(
                        ExitCode.UNAVAILABLE, "entry " + signed.id() + " may still take effect: " + unknown.cause());
        }
    }
}
