package org.calx.consortium;

/** Why the ledger rejects an entry. Blocks hold the codes, so append new reasons and never reorder. */
public enum Rejection {
    MALFORMED("the entry is malformed or too large"),
    WRONG_CHAIN("the entry was signed for another ledger"),
    NOT_A_MEMBER("the signing key is not a member's"),
    BAD_SIGNATURE("the signature is invalid"),
    DUPLICATE("the entry has already been decided"),
    NOT_A_VENUE("only a venue can do this"),
    UNKNOWN_MEMBER("the entry names a member that does not exist"),
    STALE_CHECKPOINT("the entry does not start from the venue's last checkpoint"),
    REWRITTEN_HISTORY("the checkpoint does not extend the venue's last one"),
    FIXING_IS_FINAL("the venue has recorded another fixing for this product and date"),
    TITLED_ELSEWHERE("the GPU has a title at another venue"),
    NOT_THE_OWNER("the GPU's title belongs to another owner"),
    NO_TITLE("the GPU has no title"),
    PLEDGED("the GPU is pledged"),
    LIEN_EXISTS("the venue has an open lien with this id"),
    UNKNOWN_LIEN("there is no such lien"),
    NOT_THE_HOLDER("only the lien's holder can release it"),
    LIEN_FULL("the lien cannot cover more GPUs"),
    ALREADY_REPLACED("the GPU has already been replaced"),
    TOO_MANY_VOTES("the member has started too many open votes"),
    TOO_MANY_MEMBERS("the consortium has its maximum of members"),
    KEY_IN_USE("another member has this key"),
    LAST_VALIDATOR("the last validator cannot be removed"),
    NOT_NEWER("the ledger already has this version of the rules, or a newer one");

    private final String message;

    Rejection(String message) {
        this.message = message;
    }

    /** The reason in words. */
    public String message() {
        return message;
    }

    /** The result code in a block; 0 stands for an accepted entry. */
    public int code() {
        return ordinal() + 1;
    }
}
