package org.calx.identity;

import java.util.Optional;
import org.calx.identity.Letters.Language;
import org.calx.service.Secrets;
import org.calx.service.account.Notice;
import org.calx.service.account.Notices;
import org.calx.service.mail.Mail;
import org.calx.service.store.Transaction;

/**
 * Reports changes of a user's access to the account's admins. It also mails the user, who may just have lost the account's notifications.
 * Call it before the change.
 */
record UserNotices(Context context) {
    static final String MIGRATION = """
            ALTER TABLE confirmation ADD COLUMN language TEXT;
            CREATE TABLE person_language (person INTEGER PRIMARY KEY, language TEXT NOT NULL);
            CREATE TABLE person_reset (person INTEGER PRIMARY KEY);
            """;

    private static final int NAME_BYTES = 12;

    /** The first line of a text is its subject. The argument is the venue. */
    private enum Change {
        USER_RESET(
                "Your sign-in at %s was reset\nThe venue has reset your credentials. If you did not ask for this, contact it at once.\n",
                "您在 %s 的登录已被重置\n交易所已重置您的登录凭据。如非本人申请，请立即联系交易所。\n"),
        ROLES_CHANGED(
                "Your roles at %s have changed\nSign in to see them. If you did not expect this, contact your account's admin or the venue.\n",
                "您在 %s 的角色已变更\n请登录查看。如有疑问，请联系账户管理员或交易所。\n"),
        USER_REMOVED(
                "You were removed from an account at %s\nYou can no longer sign in to it. If you did not expect this, contact the venue at once.\n",
                "您已被移出 %s 的账户\n您已不能登录该账户。如有疑问，请立即联系交易所。\n");

        private final String english;
        private final String chinese;

        Change(String english, String chinese) {
            this.english = english;
            this.chinese = chinese;
        }
    }

    /** Whether a user has ever accepted an invitation, so that a reset does not stop their mail. */
    static boolean isConfirmed(Transaction transaction, Users.User user) {
        return user.invitationMs() == 0
                || transaction.number("SELECT COUNT(*) FROM person_reset WHERE person = ?", user.id()) > 0;
    }

    static Optional<Language> language(Transaction transaction, int userId) {
        return transaction.first(
                "SELECT language FROM person_language WHERE person = ?",
                row -> Language.valueOf(row.getString(1)),
                userId);
    }

    static void setLanguage(Transaction transaction, int userId, Language language) {
        transaction.update(
                "INSERT INTO person_language VALUES (?, ?) ON CONFLICT (person) DO UPDATE SET language = excluded.language",
                userId,
                language.name());
    }

    /**
     * Reports a reset, or a new user who is not the account's first.
     *
     * @param before the user whom the invitation replaces
     */
    void onInvited(Transaction transaction, Optional<Users.User> before, int userId, int accountId) {
        before.filter(user -> isConfirmed(transaction, user)).ifPresent(user -> {
            transaction.update("INSERT INTO person_reset VALUES (?) ON CONFLICT DO NOTHING", userId);
            report(transaction, user, Change.USER_RESET);
        });
        if (before.filter(user -> user.accountId() == accountId).isEmpty()
                && transaction.number("SELECT COUNT(*) FROM person WHERE account = ?", accountId) > 0) {
            notifyAdmins(transaction, accountId, userId, "user_added");
        }
    }

    void onRolesChanged(Transaction transaction, Users.User user) {
        report(transaction, user, Change.ROLES_CHANGED);
    }

    void onRemoved(Transaction transaction, Users.User user) {
        report(transaction, user, Change.USER_REMOVED);
        transaction.update("DELETE FROM person_language WHERE person = ?", user.id());
        transaction.update("DELETE FROM person_reset WHERE person = ?", user.id());
    }

    private void report(Transaction transaction, Users.User user, Change change) {
        if (isClosed(user.accountId())) {
            return;
        }
        notifyAdmins(transaction, user.accountId(), user.id(), change.name());
        if (context.settings.selfService().mailer().isPresent()
                && Mail.isAddress(user.username())
                && isConfirmed(transaction, user)) {
            boolean isChinese = language(transaction, user.id()).equals(Optional.of(Language.ZH));
            String[] parts = (isChinese ? change.chinese : change.english)
                    .formatted(context.settings.venueName())
                    .split("\n", 2);
            // An equal mail that still waits says the same.
            String name = change + " " + user.accountId() + " " + user.id();
            context.letters.queue.cancel(transaction, name);
            context.letters.send(
                    transaction,
                    new Mail(user.username(), parts[0], parts[1]),
                    name,
                    user.accountId(),
                    Letters.MAX_WAIT);
        }
    }

    /** Staff have no account. */
    private void notifyAdmins(Transaction transaction, int accountId, int userId, String state) {
        if (accountId > 0 && context.runtime.venue().accounts().find(accountId).isPresent()) {
            Notice notice = Notice.of(Notice.Topic.ACCESS).about(userId).inState(state);
            Notices.add(context.runtime, transaction, accountId, "user " + Secrets.randomHex(NAME_BYTES), notice);
        }
    }

    private boolean isClosed(int accountId) {
        return context.runtime.venue().accounts().isClosed(accountId);
    }
}
