package org.calx.venue;

import static org.calx.venue.settings.CalendarKeys.HOLIDAYS_UNTIL;

import com.typesafe.config.ConfigUtil;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.service.ServiceProvider;
import org.calx.support.keys.StoreCipher;
import org.calx.support.limits.AdmittedAccounts;
import org.calx.support.limits.Limits;

/**
 * The settings at the top of {@code venue.conf} that several services or markets use. A section's own key replaces the shared one, and
 * {@code null} there switches it off.
 */
final class SharedSettings {
    private static final List<String> SERVICE_KEYS =
            List.of("mail", "page-url", "venue-name", "proxy", "files", "vat", StoreCipher.KEY);
    private static final List<String> PATH_KEYS =
            List.of("mail.password-file", "mail.ca-file", "mail.oauth.client-secret-file", "files.secret-file");
    private static final String HOLIDAYS = "holidays";
    private static final String ADMIT_PROVIDERS = "admit-providers";

    /** Many venues have these settings only here, where sign-up needed them. */
    private static final String IDENTITY = "services.identity";

    private SharedSettings() {}

    /** The file with the shared settings that a service accepts copied into its section, which must exist. */
    static ConfigFile forService(ConfigFile file, ServiceProvider provider) {
        ConfigFile completed = file;
        for (String key : PATH_KEYS) {
            // The service reads its file from another folder.
            completed = file.has(key) ? completed.with(key, file.path(key).toString()) : completed;
        }
        String section = "services." + provider.name();
        for (String key : SERVICE_KEYS) {
            Optional<String> source = source(file, section, key);
            if (source.isPresent() && provider.configKeys().contains(key)) {
                completed = completed.withCopy(source.get() + key, section + "." + key);
            }
        }
        // Where strangers can open accounts, no operator has seen a provider before it joins.
        boolean admits = provider.configKeys().contains(ADMIT_PROVIDERS)
                && file.has(IDENTITY + ".sign-up")
                && !file.names(section).contains(ADMIT_PROVIDERS);
        return admits ? completed.with(section + "." + ADMIT_PROVIDERS, "true") : completed;
    }

    /** The limits for the file of a gateway or a service; empty if the venue sets none. */
    static String limitsText(VenueFolder folder) {
        ConfigFile file = Deployment.atThisSite(folder);
        return file.has(Limits.SECTION)
                ? "%s {\n%s}\n%s = \"../%s\"\n"
                        .formatted(
                                Limits.SECTION,
                                file.render(Limits.SECTION),
                                Limits.ADMITTED_FILE,
                                AdmittedAccounts.FILE_NAME)
                : "";
    }

    /** What precedes a service's key, such as {@code mail.from}, at the place where the operator wrote it or should write it. */
    static String prefix(ConfigFile file, String section, String path) {
        String key = path.replaceFirst("\\..*", "");
        boolean isShared = SERVICE_KEYS.contains(key) && !file.names(section).contains(key);
        return isShared ? source(file, section, key).orElse("") : section + ".";
    }

    /** The prefix of the key that a section inherits; empty if it inherits none. */
    private static Optional<String> source(ConfigFile file, String section, String key) {
        if (file.names(section).contains(key)) {
            return Optional.empty();
        }
        if (file.has(key)) {
            return Optional.of("");
        }
        boolean hasIdentityKey = file.has(IDENTITY + "." + key) && file.yes(IDENTITY + ".enabled", true);
        return hasIdentityKey ? Optional.of(IDENTITY + ".") : Optional.empty();
    }

    /**
     * The file with the venue's holidays and their end copied into each market that names none.
     *
     * @throws org.calx.app.UserError if no market would use them
     */
    static ConfigFile forMarkets(ConfigFile file) {
        return withHolidays(withCalendarEnd(file));
    }

    private static ConfigFile withCalendarEnd(ConfigFile file) {
        ConfigFile completed = file;
        for (String market : file.has(HOLIDAYS_UNTIL) ? file.names("markets") : Set.<String>of()) {
            String section = ConfigUtil.joinPath("markets", market);
            if (!file.names(section).contains(HOLIDAYS_UNTIL)) {
                completed = completed.withCopy(HOLIDAYS_UNTIL, section + "." + HOLIDAYS_UNTIL);
            }
        }
        return completed;
    }

    private static ConfigFile withHolidays(ConfigFile file) {
        if (!file.has(HOLIDAYS)) {
            return file;
        }
        List<String> sections = file.names("markets").stream()
                .map(market -> ConfigUtil.joinPath("markets", market))
                .filter(section -> lacksHolidays(file, section))
                .toList();
        if (sections.isEmpty()) {
            throw file.wrong(HOLIDAYS, "would have no effect, because every market has its own; remove those");
        }
        ConfigFile completed = file;
        for (String section : sections) {
            completed = completed.withCopy(HOLIDAYS, section + "." + HOLIDAYS);
        }
        return completed;
    }

    /** An empty list counts as none, since {@code calx init} writes one. */
    private static boolean lacksHolidays(ConfigFile file, String section) {
        String key = section + "." + HOLIDAYS;
        return file.has(key)
                ? file.isList(key) && file.texts(key).isEmpty()
                : !file.names(section).contains(HOLIDAYS);
    }
}
