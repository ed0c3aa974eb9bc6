package org.calx.consortium;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;

/** What the members decide by {@link Entry.Vote}. Votes for equal motions count together. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
public sealed interface Motion {
    /** The hash that names this motion. */
    default Hash id() {
        return Hash.of(LedgerJson.write(this));
    }

    /** Adds a member. For the name of an existing one, replaces its keys and ends its validator's suspension. */
    @JsonTypeName("admit")
    record Admit(Member member) implements Motion {
        /** Checks the limits. */
        public Admit {
            Limits.requireAll(member);
        }
    }

    /** Removes a member. Its liens stay, and other venues can register its unpledged GPUs. */
    @JsonTypeName("remove")
    record Remove(String member) implements Motion {
        /** Checks the limits. */
        public Remove {
            Limits.requireName(member);
        }
    }

    /**
     * Lets a venue's checkpoints go on from a log that does not extend its last one, as after a restore. The fork stays on record.
     *
     * @param abandoned the venue's last checkpoint on the ledger
     * @param continued the checkpoint that takes its place
     */
    @JsonTypeName("fork")
    record Fork(String venue, TreeHead abandoned, TreeHead continued) implements Motion {
        /** Checks the limits. */
        public Fork {
            Limits.requireName(venue);
            Limits.requireAll(abandoned, continued);
        }
    }

    /** Ends a lien whose holder cannot or will not release it. */
    @JsonTypeName("discharge")
    record Discharge(String venue, Hash lien) implements Motion {
        /** Checks the limits. */
        public Discharge {
            Limits.requireName(venue);
            Limits.requireAll(lien);
        }
    }

    /** Gives the titles of GPUs to their real owner, when another venue has registered them. It waits until none of them is pledged. */
    @JsonTypeName("award")
    record Award(List<Hash> gpus, String toVenue, Hash toOwner) implements Motion {
        /** Checks the limits. */
        public Award {
            gpus = Limits.gpus(gpus, Limits.MAX_AWARDED_GPUS);
            Limits.requireName(toVenue);
            Limits.requireAll(toOwner);
        }
    }

    /** Adopts a newer version of the rules from the next block on. A node whose build lacks that version stops there. */
    @JsonTypeName("upgrade")
    record Upgrade(int rulesVersion) implements Motion {
        /** Checks the limits. */
        public Upgrade {
            Limits.require(rulesVersion > 0, "a version is positive");
        }
    }
}
