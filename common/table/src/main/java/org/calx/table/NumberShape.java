package org.calx.table;

import java.util.regex.Pattern;

/** What the points and commas within a number say of the file's decimal sign. */
enum NumberShape {
    /** No number. */
    NONE(0),
    /** No decimals, and no groups, or groups that blanks or apostrophes part. */
    WHOLE(0),
    /** 2.5, 1,250.50 or 1,250,000. */
    POINT('.'),
    /** 2,5, 1.250,50 or 1.250.000. */
    COMMA(','),
    /** 1.234: a decimal or a thousand. */
    POINT_OR_GROUP(0),
    /** 1,234: a decimal or a thousand. */
    COMMA_OR_GROUP(0);

    private static final String GROUPED = "[0-9]{1,3}(?:[ \u00a0\u202f'\u2019][0-9]{3})+";
    private static final Pattern EXPONENT = Pattern.compile("(?<=[0-9.,])[eE][+-]?[0-9]{1,4}$");
    private static final Pattern WHOLE_FORM = Pattern.compile("[0-9]+|" + GROUPED);
    private static final Pattern AMBIGUOUS_FORM = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");
    private static final Pattern POINT_FORM = Pattern.compile(
            "(?:[0-9]+|" + GROUPED + "|[0-9]{1,3}(?:,[0-9]{3})+)\\.[0-9]*" + "|\\.[0-9]+|[0-9]{1,3}(?:,[0-9]{3}){2,}");
    private static final Pattern COMMA_FORM = Pattern.compile(
            "(?:[0-9]+|" + GROUPED + "|[0-9]{1,3}(?:\\.[0-9]{3})+),[0-9]*|,[0-9]+|[0-9]{1,3}(?:\\.[0-9]{3}){2,}");
    private static final int MOST_LENGTH = 400;

    private final char decimalSign;

    NumberShape(int decimalSign) {
        this.decimalSign = (char) decimalSign;
    }

    /** The decimal sign that the number proves; 0 if it proves none. */
    char decimalSign() {
        return decimalSign;
    }

    boolean isAmbiguous() {
        return this == POINT_OR_GROUP || this == COMMA_OR_GROUP;
    }

    /** Spares most other text the patterns. */
    private static boolean endsLikeNumber(String text) {
        char last = text.charAt(text.length() - 1);
        return last >= '0' && last <= '9' || last == '.' || last == ',';
    }

    static NumberShape of(String text) {
        if (text.isEmpty() || text.length() > MOST_LENGTH || !endsLikeNumber(text)) {
            return NONE;
        }
        String unsigned = "+-\u2212\u2013".indexOf(text.charAt(0)) >= 0 ? text.substring(1) : text;
        String digits = EXPONENT.matcher(unsigned).replaceFirst("");
        if (WHOLE_FORM.matcher(digits).matches()) {
            return WHOLE;
        }
        // An exponent belongs to a decimal, never to a thousand.
        if (digits.length() == unsigned.length()
                && AMBIGUOUS_FORM.matcher(digits).matches()) {
            return digits.indexOf('.') > 0 ? POINT_OR_GROUP : COMMA_OR_GROUP;
        }
        if (POINT_FORM.matcher(digits).matches()) {
            return POINT;
        }
        return COMMA_FORM.matcher(digits).matches() ? COMMA : NONE;
    }
}
