package org.calx.consortium;

import java.util.List;
import java.util.Optional;

/**
 * What the ledger holds. Each {@code height} is that of the block that recorded it, and each {@code entry} the id of the entry that last changed
 * it, for {@link Ledger#receipt}.
 */
public final class Recorded {
    private Recorded() {}

    /**
     * The one title of a GPU.
     *
     * @param venue the member that keeps it
     * @param lien the id of that venue's lien on it
     */
    public record Title(String venue, Hash owner, Optional<Hash> lien, Hash entry) {}

    /**
     * An open lien.
     *
     * @param holder the member that can release it
     * @param replaced broken GPUs, which stay pledged beside {@code gpus}
     */
    public record Lien(
            String venue, Hash id, String holder, List<Hash> gpus, List<Hash> replaced, long height, Hash entry) {}

    /**
     * A venue's last checkpoint.
     *
     * @param forks how often a vote has let its log fork
     */
    public record Checkpoint(TreeHead head, int forks, long height, Hash entry) {}

    /** A final fixing. */
    public record Fixing(Hash digest, long height, Hash entry) {}

    /**
     * A member and the state of its validator.
     *
     * @param suspended whether its validator has lost its seat for signing twice; the member still votes and signs entries
     */
    public record Seat(Member member, boolean suspended) {}

    /**
     * A motion that has not passed yet.
     *
     * @param voters the members in favour, in the order of their votes
     * @param expiresS the block time at which it lapses, in seconds since 1970
     */
    public record OpenVote(Motion motion, List<String> voters, long expiresS) {}

    /** A fork that the members have allowed. */
    public record Fork(Motion.Fork motion, List<String> voters, long height, Hash entry) {}

    /**
     * The engine's proof that a validator signed two conflicting votes.
     *
     * @param signedHeight the height at which it did
     */
    public record Evidence(String member, long signedHeight, long height) {}

    /**
     * The members and their decisions.
     *
     * @param chainId the id that each entry's signature covers
     * @param rulesVersion the version of the rules for the next block
     * @param validatorChanges the heights of the blocks that changed the validators
     */
    public record Council(
            String chainId,
            int rulesVersion,
            List<Seat> seats,
            List<OpenVote> votes,
            List<Fork> forks,
            List<Evidence> evidence,
            List<Long> validatorChanges) {
        /** The member of this name. */
        public Optional<Member> member(String name) {
            return seats.stream()
                    .map(Seat::member)
                    .filter(member -> member.name().equals(name))
                    .findFirst();
        }

        /** The member that signs entries with this key. */
        public Optional<Member> signer(Hash entryKey) {
            for (Seat seat : seats) {
                if (seat.member().entryKey().equals(entryKey)) {
                    return Optional.of(seat.member());
                }
            }
            return Optional.empty();
        }

        /** The votes that a motion needs: more than two thirds of the members. */
        public int quorum() {
            return seats.size() * 2 / 3 + 1;
        }
    }
}
