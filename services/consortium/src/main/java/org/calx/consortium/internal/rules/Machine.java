package org.calx.consortium.internal.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.Member;
import org.calx.consortium.Outcome;
import org.calx.consortium.Recorded.Council;
import org.calx.consortium.Rejection;
import org.calx.consortium.SignedEntry;
import org.calx.supervision.audit.Sha256;

/** Turns blocks of authentic entries into state. Its caller checks the signatures, and lets one thread at a time change it. */
public final class Machine {
    /** The version of the rules with which every ledger starts. */
    public static final int FIRST_RULES_VERSION = 1;
    /**
     * The newest version in this build. A new member replays all blocks, so the earlier versions must stay in every build. A block follows the
     * version of the committed council, not that of its own draft, and {@link #screen} must reject a new kind of entry until it is adopted.
     */
    public static final int MAX_RULES_VERSION = 1;

    private static final int ADDRESS_BYTES = 20;

    /**
     * The last committed block.
     *
     * @param appHash covers every change so far, so a node that computes another state stops at the next block
     * @param storedMs when this node stored it, by its own clock; no hash covers it
     */
    public record Tip(long height, Hash appHash, long storedMs) {}

    /**
     * A validator's conflicting signatures, which the engine has verified.
     *
     * @param address see {@link Machine#address}
     */
    public record Offence(byte[] address, long height) {
        boolean isBy(Hash validatorKey) {
            return Arrays.equals(address, Machine.address(validatorKey));
        }
    }

    /**
     * What a block's header commits to for an entry.
     *
     * @param code 0, or a {@link Rejection#code}
     * @param data for an accepted entry, its id and then its signer's name; otherwise empty
     */
    public record Result(int code, byte[] data) {
        /** The result of an accepted entry. */
        public static Result accepted(Hash entryId, String signer) {
            return new Result(0, (entryId + " " + signer).getBytes(UTF_8));
        }

        static Result rejected(Rejection reason) {
            return new Result(reason.code(), new byte[0]);
        }
    }

    /**
     * An executed block, which takes effect with {@link #commit}.
     *
     * @param results one for each entry
     * @param seated the keys of new validators
     * @param unseated the keys that no longer validate
     */
    public record Block(
            long height,
            Hash appHash,
            List<Result> results,
            List<Hash> seated,
            List<Hash> unseated,
            Council council,
            SortedMap<String, Optional<String>> changes) {}

    private final Rows rows;
    private volatile Council council;
    private volatile Tip tip;

    /** Goes on from the stored state. Without one, call {@link #found} first. */
    public Machine(Rows rows) {
        this.rows = rows;
        this.council = rows.get(Rows.COUNCIL)
                .map(json -> LedgerJson.read(json, Council.class))
                .orElse(empty(""));
        this.tip =
                rows.get(Rows.TIP).map(json -> LedgerJson.read(json, Tip.class)).orElse(new Tip(0, Hash.of(""), 0));
    }

    /** CometBFT's address of a key. */
    public static byte[] address(Hash publicKey) {
        return Arrays.copyOf(Sha256.of(publicKey.bytes()), ADDRESS_BYTES);
    }

    /**
     * Stores the state before the first block. It may be repeated until that block is committed.
     *
     * @throws IllegalArgumentException if two founders share a name or a key
     */
    public void found(String chainId, List<Member> founders, long nowMs) {
        Draft state = new Draft(rows, empty(chainId), 0, 0);
        for (Member founder : founders) {
            try {
                new CouncilRules(state).found(founder);
            } catch (Rejected e) {
                throw new IllegalArgumentException(
                        "founder " + founder.name() + " has the name or a key of another, or is one too many", e);
            }
        }
        commit(seal(state, Hash.of(""), List.of(), List.of(), List.of()), nowMs);
    }

    /** The last committed block. */
    public Tip tip() {
        return tip;
    }

    /** The committed members and votes. */
    public Council council() {
        return council;
    }

    /** Why this entry may not enter a block, apart from its signature and from having been decided. */
    public Optional<Rejection> screen(SignedEntry entry) {
        return screen(council, entry);
    }

    /** Whether a committed block has decided this entry. */
    public boolean isDecided(SignedEntry entry) {
        return rows.get(Rows.outcome(entry.id())).isPresent();
    }

    /**
     * Executes the next block without storing it.
     *
     * @param timeS the block's time, in seconds since 1970
     * @param entries empty for one that is malformed or not authentic
     */
    public Block execute(long height, long timeS, List<Optional<SignedEntry>> entries, List<Offence> offences) {
        Draft state = new Draft(rows, council, height, timeS);
        new CouncilRules(state).expireVotes();
        offences.forEach(offence -> new CouncilRules(state).suspend(offence));
        List<Result> results = new ArrayList<>();
        for (Optional<SignedEntry> entry : entries) {
            results.add(
                    entry.isEmpty()
                            ? Result.rejected(Rejection.MALFORMED)
                            : decide(state, entry.get(), results.size()));
        }
        List<Hash> before = CouncilRules.validators(council.seats());
        List<Hash> after = CouncilRules.validators(state.council().seats());
        List<Hash> seated = after.stream().filter(key -> !before.contains(key)).toList();
        List<Hash> unseated =
                before.stream().filter(key -> !after.contains(key)).toList();
        if (!seated.isEmpty() || !unseated.isEmpty()) {
            new CouncilRules(state).noteValidatorChange();
        }
        return seal(state, tip.appHash(), results, seated, unseated);
    }

    /** Stores an executed block, all at once. */
    public void commit(Block block, long nowMs) {
        Tip next = new Tip(block.height(), block.appHash(), nowMs);
        block.changes().put(Rows.TIP, Optional.of(LedgerJson.write(next)));
        rows.write(block.changes());
        council = block.council();
        tip = next;
    }

    /** A block without changes keeps the hash, since the engine follows each new hash with another block. */
    private static Block seal(Draft state, Hash last, List<Result> results, List<Hash> seated, List<Hash> unseated) {
        SortedMap<String, Optional<String>> changes = state.encoded();
        MessageDigest digest = Sha256.digest();
        digest.update(last.bytes());
        changes.forEach((key, value) -> digest.update((key + "\n" + value.orElse("") + "\n").getBytes(UTF_8)));
        Hash appHash = changes.isEmpty() ? last : Hash.wrap(digest.digest());
        return new Block(state.height, appHash, results, seated, unseated, state.council(), changes);
    }

    private static Result decide(Draft state, SignedEntry entry, int index) {
        String key = Rows.outcome(entry.id());
        if (state.get(key, Outcome.class).isPresent()) {
            return Result.rejected(Rejection.DUPLICATE);
        }
        state.entry = entry.id();
        try {
            screen(state.council(), entry).ifPresent(reason -> Rejected.unless(false, reason));
            String signer = state.council().signer(entry.signer()).orElseThrow().name();
            apply(state, signer, entry.body().entry());
            state.put(key, new Outcome.Accepted(state.height, index));
            return Result.accepted(entry.id(), signer);
        } catch (Rejected e) {
            state.put(key, e.outcome());
            return Result.rejected(e.outcome().reason());
        }
    }

    private static void apply(Draft state, String signer, Entry entry) {
        if (!(entry instanceof Entry.Vote || entry instanceof Entry.Release)) {
            state.requireVenue(signer);
        }
        switch (entry) {
            case Entry.Checkpoint checkpoint -> new HistoryRules(state).checkpoint(signer, checkpoint);
            case Entry.Fixing fixing -> new HistoryRules(state).fixing(signer, fixing);
            case Entry.Register register -> new TitleRules(state).register(signer, register);
            case Entry.Transfer transfer -> new TitleRules(state).transfer(signer, transfer);
            case Entry.Retire retire -> new TitleRules(state).retire(signer, retire);
            case Entry.Pledge pledge -> new TitleRules(state).pledge(signer, pledge);
            case Entry.Release release -> {
                new TitleRules(state).release(signer, release);
                new CouncilRules(state).carryOutPassed();
            }
            case Entry.Replace replace -> new TitleRules(state).replace(signer, replace);
            case Entry.Vote vote -> new CouncilRules(state).vote(signer, vote.motion());
        }
    }

    private static Optional<Rejection> screen(Council council, SignedEntry entry) {
        if (!entry.body().chainId().equals(council.chainId())) {
            return Optional.of(Rejection.WRONG_CHAIN);
        }
        return council.signer(entry.signer()).isPresent() ? Optional.empty() : Optional.of(Rejection.NOT_A_MEMBER);
    }

    private static Council empty(String chainId) {
        return new Council(chainId, FIRST_RULES_VERSION, List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
