package org.calx.identity;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.calx.service.Problem;
import org.calx.service.mail.Mail;
import org.calx.service.mail.Mailer;
import org.calx.service.method.ApiException;

/** Writes and sends the service's mail. None holds text that a stranger has chosen. Thread-safe. */
final class Letters {
    /** Less than a gateway waits for an answer. */
    private static final long MAX_WAIT_MS = 3_000;

    private static final long PROBLEM_LASTS_MS = Duration.ofHours(1).toMillis();
    private static final System.Logger LOG = System.getLogger(Letters.class.getName());

    private final Context context;
    private volatile Failure failure;

    /** The language of a mail. */
    enum Language {
        EN,
        ZH
    }

    /** The first line of a text is its subject. The arguments are the venue, the link, its hours and the sender. */
    enum Letter {
        SIGN_UP("""
            Confirm your address at %1$s
            To open an account at %1$s, follow this link within %3$d hours:

            %2$s

            If you did not ask for this, ignore it. No account has been opened.
            """, """
            请确认您在 %1$s 的邮箱
            如需在 %1$s 开户，请在 %3$d 小时内打开以下链接：

            %2$s

            如非本人操作，请忽略此邮件，我们不会开立账户。
            """),
        INVITATION("""
            You are invited to an account at %1$s
            %4$s invites you to their account at %1$s. To join it, follow this link within %3$d hours:

            %2$s

            If you do not know them, ignore this. They would control the account and any money that you pay into it.
            """, """
            您受邀加入 %1$s 的账户
            %4$s 邀请您加入其在 %1$s 的账户。如需加入，请在 %3$d 小时内打开以下链接：

            %2$s

            如不认识对方，请忽略此邮件。该账户及您转入的资金均由对方控制。
            """),
        KNOWN("""
            You are already a user at %1$s
            This address was entered for an account at %1$s, but it already belongs to one. Sign in here:

            %2$s

            If you have lost your password or authenticator, ask your account's admin or the venue.
            """, """
            您已是 %1$s 的用户
            有人使用此邮箱申请 %1$s 的账户，但它已属于一个账户。请在此登录：

            %2$s

            如遗失密码或身份验证器，请联系账户管理员或交易场所。
            """);

        private final String english;
        private final String chinese;

        Letter(String english, String chinese) {
            this.english = english;
            this.chinese = chinese;
        }
    }

    private record Failure(String cause, long timeMs) {}

    Letters(Context context) {
        this.context = context;
    }

    /** @param fragment what follows the page's address @param sender empty unless it is an invitation */
    Mail write(Letter letter, Language language, String to, String fragment, String sender) {
        String[] parts = (language == Language.ZH ? letter.chinese : letter.english)
                .formatted(
                        context.settings.venueName(),
                        context.settings.selfService().pageUrl() + fragment,
                        Math.ceilDiv(context.settings.invitationLifetime().toMinutes(), 60),
                        sender)
                .split("\n", 2);
        return new Mail(to, parts[0], parts[1]);
    }

    /** Sends from a blocking handler. A slow relay gets the mail after the caller's answer. */
    void send(Mail mail) {
        try {
            CompletableFuture.runAsync(() -> deliver(mail), Thread::startVirtualThread)
                    .get(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            LOG.log(System.Logger.Level.INFO, "the mail server is slow");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw e.getCause().getCause() instanceof Mailer.RecipientRejectedException
                    ? ApiException.invalid("email", "is rejected by the mail server")
                    : Errors.MAIL_FAILED.because("the venue cannot send mail at present; try again later");
        }
    }

    private void deliver(Mail mail) {
        try {
            context.settings.selfService().mailer().orElseThrow().send(mail);
            failure = null;
        } catch (IOException e) {
            if (!(e instanceof Mailer.RecipientRejectedException)) {
                failure = new Failure(e.getMessage(), context.nowMs());
                LOG.log(System.Logger.Level.WARNING, e.getMessage());
            }
            throw new UncheckedIOException(e);
        }
    }

    /** The last failure, until a mail gets through or an hour has passed. */
    Optional<Problem> problem() {
        return Optional.ofNullable(failure)
                .filter(last -> context.nowMs() - last.timeMs() < PROBLEM_LASTS_MS)
                .map(last -> new Problem(Problem.Kind.HALTED, "sign-ups and invitations get no mail: " + last.cause()));
    }
}
