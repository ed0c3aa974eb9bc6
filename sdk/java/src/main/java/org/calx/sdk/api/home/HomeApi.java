package org.calx.sdk.api.home;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: home. */
public final class HomeApi {
    private HomeApi() {}

    /** Returns what the account has in all services, and what needs it. */
    public static Request<Summary> getSummary() {
        return Request.of("private/home.get_summary", Summary.class);
    }

    /** Returns what a customer has in all services, for an operator. */
    public static Request<Summary> getCustomerSummary(long accountId) {
        return Request.of("private/home.get_customer_summary", Summary.class).with("account_id", accountId);
    }

    /** Returns all of the account's money: cash, card credit, holds, security and debts. */
    public static Request<MoneyView> getMoney() {
        return Request.of("private/home.get_money", MoneyView.class);
    }

    /** Returns all of a customer's money, for an operator. */
    public static Request<MoneyView> getCustomerMoney(long accountId) {
        return Request.of("private/home.get_customer_money", MoneyView.class).with("account_id", accountId);
    }

    /** Lists the account's total with loans and fund units after each of the last 400 business dates, oldest first. */
    public static Request<List<WorthDay>> getTotalHistory() {
        return Request.of("private/home.get_total_history", new TypeReference<List<WorthDay>>() {});
    }

    /** Pages through the last 90 days' notifications. Optional: count, continuation. */
    public static Request<NotificationPage> getNotifications() {
        return Request.of("private/home.get_notifications", NotificationPage.class);
    }

    /** Lists the account's mailboxes and webhooks. */
    public static Request<TargetList> getTargets() {
        return Request.of("private/home.get_targets", TargetList.class);
    }

    /** Adds a webhook, or a mailbox, which gets a code to confirm. Optional: kinds, language. */
    public static Request<TargetView> addTarget(String channel, String address) {
        return Request.of("private/home.add_target", TargetView.class)
                .with("channel", channel)
                .with("address", address);
    }

    /** Confirms a mailbox. */
    public static Request<TargetView> confirmTarget(long targetId, String code) {
        return Request.of("private/home.confirm_target", TargetView.class)
                .with("target_id", targetId)
                .with("code", code);
    }

    /** Sets what a target gets. Optional: language. */
    public static Request<TargetView> setTarget(long targetId, List<String> kinds) {
        return Request.of("private/home.set_target", TargetView.class)
                .with("target_id", targetId)
                .with("kinds", kinds);
    }

    /** Removes a target. */
    public static Request<TargetView> removeTarget(long targetId) {
        return Request.of("private/home.remove_target", TargetView.class).with("target_id", targetId);
    }

    /** Sends a test to a target, and enables it again if it was disabled. */
    public static Request<TargetView> testTarget(long targetId) {
        return Request.of("private/home.test_target", TargetView.class).with("target_id", targetId);
    }
}
