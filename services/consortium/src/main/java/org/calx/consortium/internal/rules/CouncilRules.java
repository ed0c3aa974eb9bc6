package org.calx.consortium.internal.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.consortium.Hash;
import org.calx.consortium.Limits;
import org.calx.consortium.Member;
import org.calx.consortium.Motion;
import org.calx.consortium.Recorded.Council;
import org.calx.consortium.Recorded.Evidence;
import org.calx.consortium.Recorded.Fork;
import org.calx.consortium.Recorded.OpenVote;
import org.calx.consortium.Recorded.Seat;
import org.calx.consortium.Rejection;

/** Changes a copy of the members and their votes, and saves it in the block's state. At least one validator always has its seat. */
final class CouncilRules {
    private final Draft state;
    private final List<Seat> seats;
    private final List<OpenVote> votes;
    private final List<Fork> forks;
    private final List<Evidence> evidence;
    private final List<Long> validatorChanges;
    private int rulesVersion;

    CouncilRules(Draft state) {
        Council council = state.council();
        this.state = state;
        this.seats = new ArrayList<>(council.seats());
        this.votes = new ArrayList<>(council.votes());
        this.forks = new ArrayList<>(council.forks());
        this.evidence = new ArrayList<>(council.evidence());
        this.validatorChanges = new ArrayList<>(council.validatorChanges());
        this.rulesVersion = council.rulesVersion();
    }

    static List<Hash> validators(List<Seat> seats) {
        return seats.stream()
                .filter(seat -> !seat.suspended())
                .map(seat -> seat.member().validatorKey())
                .toList();
    }

    void vote(String voter, Motion motion) {
        OpenVote open = votes.stream()
                .filter(vote -> vote.motion().equals(motion))
                .findFirst()
                .orElseGet(() -> open(voter, motion));
        List<String> voters = new ArrayList<>(open.voters());
        if (!voters.contains(voter)) {
            voters.add(voter);
        }
        check(motion, voters);
        votes.remove(open);
        votes.add(new OpenVote(motion, List.copyOf(voters), open.expiresS()));
        carryOutPassed();
    }

    /** Besides a vote, a removal can complete a motion by lowering the quorum, and a lien's end by freeing awarded GPUs. */
    void carryOutPassed() {
        save();
        for (Optional<OpenVote> passed = nextPassed(); passed.isPresent(); passed = nextPassed()) {
            votes.remove(passed.get());
            decision(passed.get()).ifPresent(Runnable::run);
            save();
        }
    }

    void expireVotes() {
        votes.removeIf(vote -> vote.expiresS() <= state.timeS);
        save();
    }

    void suspend(Machine.Offence offence) {
        for (int i = 0; i < seats.size(); i++) {
            Member member = seats.get(i).member();
            if (!seats.get(i).suspended() && offence.isBy(member.validatorKey())) {
                evidence.add(new Evidence(member.name(), offence.height(), state.height));
                seats.set(i, new Seat(member, validators(seats).size() > 1));
            }
        }
        save();
    }

    void noteValidatorChange() {
        validatorChanges.add(state.height);
        save();
    }

    /** Also seats the founders, who need no vote. */
    void found(Member founder) {
        Rejected.unless(state.council().member(founder.name()).isEmpty(), Rejection.DUPLICATE);
        admit(founder).run();
        save();
    }

    /** An award waits for its GPUs' liens, and then acts in the same entry, so that a squatter cannot pledge them again first. */
    private Optional<OpenVote> nextPassed() {
        return votes.stream()
                .filter(vote -> vote.voters().size() >= state.council().quorum())
                .filter(vote -> !(vote.motion() instanceof Motion.Award award
                        && new TitleRules(state).isAnyPledged(award.gpus())))
                .findFirst();
    }

    /** Empty if the motion has become void since its last vote. */
    private Optional<Runnable> decision(OpenVote vote) {
        try {
            return Optional.of(check(vote.motion(), vote.voters()));
        } catch (Rejected outdated) {
            return Optional.empty();
        }
    }

    private OpenVote open(String voter, Motion motion) {
        long started = votes.stream()
                .filter(vote -> vote.voters().getFirst().equals(voter))
                .count();
        Rejected.unless(started < Limits.MAX_OPEN_VOTES, Rejection.TOO_MANY_VOTES);
        return new OpenVote(motion, List.of(), state.timeS + Limits.VOTE_LIFE_S);
    }

    private Runnable check(Motion motion, List<String> voters) {
        return switch (motion) {
            case Motion.Admit admit -> admit(admit.member());
            case Motion.Remove remove -> remove(state.requireMember(remove.member()));
            case Motion.Discharge discharge -> new TitleRules(state).discharge(discharge);
            case Motion.Award award -> new TitleRules(state).award(award);
            case Motion.Upgrade upgrade -> {
                Rejected.unless(upgrade.rulesVersion() > rulesVersion, Rejection.NOT_NEWER);
                yield () -> rulesVersion = upgrade.rulesVersion();
            }
            case Motion.Fork fork -> {
                Runnable moveHead = new HistoryRules(state).fork(fork);
                yield () -> {
                    moveHead.run();
                    forks.add(new Fork(fork, List.copyOf(voters), state.height, state.entry));
                };
            }
        };
    }

    private Runnable admit(Member member) {
        List<Member> others = seats.stream()
                .map(Seat::member)
                .filter(other -> !other.name().equals(member.name()))
                .toList();
        Rejected.unless(others.size() < Limits.MAX_MEMBERS, Rejection.TOO_MANY_MEMBERS);
        Rejected.unless(
                others.stream()
                        .noneMatch(other -> other.entryKey().equals(member.entryKey())
                                || other.validatorKey().equals(member.validatorKey())),
                Rejection.KEY_IN_USE);
        return () -> {
            unseat(member.name());
            seats.add(new Seat(member, false));
        };
    }

    private Runnable remove(Member member) {
        Rejected.unless(!validators(seats).equals(List.of(member.validatorKey())), Rejection.LAST_VALIDATOR);
        return () -> unseat(member.name());
    }

    /** Its open votes go too: a replaced key may have been stolen. */
    private void unseat(String name) {
        seats.removeIf(seat -> seat.member().name().equals(name));
        votes.replaceAll(vote -> new OpenVote(
                vote.motion(),
                vote.voters().stream().filter(voter -> !voter.equals(name)).toList(),
                vote.expiresS()));
        votes.removeIf(vote -> vote.voters().isEmpty());
    }

    private void save() {
        state.council(new Council(
                state.council().chainId(),
                rulesVersion,
                List.copyOf(seats),
                List.copyOf(votes),
                List.copyOf(forks),
                List.copyOf(evidence),
                List.copyOf(validatorChanges)));
    }
}
