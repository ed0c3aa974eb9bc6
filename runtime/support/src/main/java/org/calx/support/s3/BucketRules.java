package org.calx.support.s3;

import static org.calx.support.s3.S3Requests.element;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Judges by a bucket's versioning and lifecycle whether it deletes what the venue deletes, and nothing else. */
public final class BucketRules {
    private static final long TIMEOUT_S = 5;
    private static final Pattern RULE = Pattern.compile("(?s)<Rule>.*?</Rule>");

    /** A rule with one of these spares some deleted objects for good. */
    private static final Pattern CONDITION = Pattern.compile("<Tag>|<(ObjectSize\\w+|NewerNoncurrentVersions)>[1-9]");

    /** Objects of these classes must be retrieved for hours before a read. */
    private static final Pattern OFFLINE_TRANSITION =
            Pattern.compile("(?s)<Transition>((?!</Transition>).)*<StorageClass>(GLACIER|DEEP_ARCHIVE)<");

    private static final String MISSING_RULE = """
        {"Status": "Enabled", "Filter": {"Prefix": "%s"}, "NoncurrentVersionExpiration": {"NoncurrentDays": 7}, \
        "Expiration": {"ExpiredObjectDeleteMarker": true}, "AbortIncompleteMultipartUpload": {"DaysAfterInitiation": 7}}""";

    private BucketRules() {}

    /** Asks a folder's bucket, and returns what is wrong or unknown, a line each. It waits a few seconds at most. */
    public static List<String> warnings(S3Folder folder) {
        try {
            return S3Folder.within(TIMEOUT_S, () -> {
                try (S3Folder.Session session = folder.open()) {
                    return judge(
                            folder.address(""),
                            session.bucketSetting("versioning"),
                            session.bucketSetting("lifecycle"));
                }
            });
        } catch (IOException e) {
            return List.of("it is unknown whether " + folder.address("")
                    + " really deletes: its versioning and lifecycle cannot be read: " + e.getMessage());
        }
    }

    static List<String> judge(String address, String versioningXml, String lifecycleXml) {
        String prefix = address.replaceFirst("s3://[^/]+/", "");
        List<String> rules = RULE.matcher(lifecycleXml)
                .results()
                .map(MatchResult::group)
                .filter(rule -> "Enabled".equals(element(rule, "Status")))
                .toList();
        List<String> warnings = new ArrayList<>();
        // A bucket whose versioning is suspended still keeps its earlier versions.
        boolean hasVersions = element(versioningXml, "Status").matches("Enabled|Suspended");
        if (hasVersions && rules.stream().noneMatch(rule -> removesVersions(rule, prefix))) {
            warnings.add(address + " has versioning, so deleted data stays and is billed; add this lifecycle rule: "
                    + MISSING_RULE.formatted(prefix));
        }
        List<String> applying =
                rules.stream().filter(rule -> applies(rule, prefix)).toList();
        if (applying.stream().anyMatch(OFFLINE_TRANSITION.asPredicate())) {
            warnings.add("a lifecycle rule moves objects in " + address
                    + " to a storage class that cannot be read at once; remove its Transition");
        }
        if (applying.stream().anyMatch(BucketRules::expiresObjects)) {
            warnings.add("a lifecycle rule deletes objects in " + address
                    + " that the venue still needs; remove its Expiration");
        }
        return warnings;
    }

    private static boolean removesVersions(String rule, String prefix) {
        return prefix.startsWith(element(rule, "Prefix"))
                && element(rule, "NoncurrentVersionExpiration").contains("<NoncurrentDays>")
                && !CONDITION.matcher(rule).find();
    }

    private static boolean expiresObjects(String rule) {
        return element(rule, "Expiration").matches("(?s).*<(Days|Date)>[1-9].*");
    }

    /** The venue tags no object, so a rule for a tag never applies. */
    private static boolean applies(String rule, String prefix) {
        String rulePrefix = element(rule, "Prefix");
        return (prefix.startsWith(rulePrefix) || rulePrefix.startsWith(prefix)) && !rule.contains("<Tag>");
    }
}
