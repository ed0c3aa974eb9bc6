package org.calx.sdk.api.consortium;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: consortium. */
public final class ConsortiumApi {
    private ConsortiumApi() {}

    /** Returns the validators' proof that the ledger has accepted a lien. */
    public static Request<LienReceipt> getLienReceipt(String lienId) {
        return Request.of("private/consortium.get_lien_receipt", LienReceipt.class)
                .with("lien_id", lienId);
    }

    /** Returns the validators' proof of a final fixing. */
    public static Request<FixingReceipt> getFixingReceipt(String product, String date) {
        return Request.of("public/consortium.get_fixing_receipt", FixingReceipt.class)
                .with("product", product)
                .with("date", date);
    }

    /** Returns the validators' proof of a checkpoint of the audit log. Optional: min_size. */
    public static Request<CheckpointReceipt> getCheckpointReceipt() {
        return Request.of("public/consortium.get_checkpoint_receipt", CheckpointReceipt.class);
    }

    /** Stops reporting the final fixings that differ from the ledger's. */
    public static Request<String> acknowledgeFixings() {
        return Request.of("private/consortium.acknowledge_fixings", String.class);
    }

    /** Lists up to 200 differences that a loss of data has left, oldest first. Optional: after_id, closed. */
    public static Request<List<OpenItemView>> getOpenItems() {
        return Request.of("private/consortium.get_open_items", new TypeReference<List<OpenItemView>>() {});
    }

    /** Books, reverses or dismisses an open item. Optional: account_id, reason. */
    public static Request<OpenItemView> decideOpenItem(long itemId, String decision) {
        return Request.of("private/consortium.decide_open_item", OpenItemView.class)
                .with("item_id", itemId)
                .with("decision", decision);
    }
}
