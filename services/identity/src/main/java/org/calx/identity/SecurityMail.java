package org.calx.identity;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.identity.Letters.Language;
import org.calx.service.mail.Mail;
import org.calx.service.method.ApiException;
import org.calx.service.store.Transaction;

/**
 * Queues {@link SecurityLetter}s, so that neither an answer nor its time shows whether there was one. Each is in its user's language, or in
 * both if they have none. The caller never chooses, since an intruder would pick one that the owner cannot read.
 */
record SecurityMail(Context context, Letters letters) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * What a letter says.
     *
     * @param fragment what follows the page's address in its link
     * @param files its attachments, by their names
     */
    record Content(SecurityLetter letter, String username, String fragment, long timeMs, Map<String, String> files) {
        Content(SecurityLetter letter, String username, String fragment, long timeMs) {
            this(letter, username, fragment, timeMs, Map.of());
        }

        Content(SecurityLetter letter, String username) {
            this(letter, username, "#recover", 0);
        }
    }

    boolean isOn() {
        return context.settings.selfService().mailer().isPresent();
    }

    /** @throws ApiException if the venue sends no mail */
    void require() {
        if (!isOn()) {
            throw Errors.NOT_OFFERED.because("this venue sends no mail; ask its operator");
        }
    }

    void notify(Transaction transaction, Users.User user, SecurityLetter letter) {
        send(transaction, user.username(), new Content(letter, user.username()));
    }

    /** Does nothing on a venue without mail, or for a name that is no address. */
    void send(Transaction transaction, String to, Content content) {
        Users users = new Users(context);
        send(
                transaction,
                to,
                content,
                users.byName(transaction, to).or(() -> users.byName(transaction, content.username())));
    }

    /**
     * The same to any address.
     *
     * @param reader whose language it is in, and with whose account it is erased
     */
    void send(Transaction transaction, String to, Content content, Optional<Users.User> reader) {
        if (!isOn() || !Mail.isAddress(to)) {
            return;
        }
        List<String[]> texts = reader.flatMap(user -> UserNotices.language(transaction, user.id()))
                .map(Stream::of)
                .orElseGet(() -> Stream.of(Language.EN, Language.ZH))
                .map(language -> content.letter()
                        .template(language)
                        .formatted(
                                context.settings.venueName(),
                                context.settings.selfService().pageUrl() + content.fragment(),
                                time(content.timeMs()),
                                content.username())
                        .split("\n", 2))
                .toList();
        Mail mail = new Mail(
                to,
                texts.stream().map(text -> text[0]).collect(Collectors.joining(" / ")),
                texts.stream().map(text -> text[1]).collect(Collectors.joining("\n")));
        int accountId = reader.map(Users.User::accountId).orElse(0);
        letters.send(transaction, mail, content.letter().name(), accountId, lifetime(content), content.files());
    }

    /** No mail outlasts its link. */
    private Duration lifetime(Content content) {
        return switch (content.letter()) {
            case RECOVER, NEW_ADDRESS -> MailedLinks.LIFETIME;
            case RECOVERED -> Duration.ofMillis(content.timeMs() - context.nowMs());
            default -> Letters.MAX_WAIT;
        };
    }

    /** Rounded up to the minute. */
    static String time(long timeMs) {
        return TIME.format(Instant.ofEpochMilli(timeMs).plusSeconds(60).minusMillis(1));
    }
}
