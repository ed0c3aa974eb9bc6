package org.calx.table;

import java.util.regex.Pattern;

/**
 * Numbers as people write them, in a file whose decimal sign is a point or a comma: {@code 1250.5}, {@code 1,250.50},
 * {@code 1 250,5}, {@code 1'250.5}, {@code 2.5E-3}. What can be read in two ways, such as {@code 1.234} where commas are decimal, is refused with both.
 */
public final class Decimals {
    private static final Pattern TWO_READINGS = Pattern.compile("[-+.0-9]+ or [-+0-9]+");
    private static final Pattern PLAIN = Pattern.compile("[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]+)?");
    private static final Pattern SPREADSHEET_ERROR =
            Pattern.compile("#(REF!|N/A|N/V|VALUE!|WERT!|DIV/0!|NAME\\?|NUM!|ZAHL!|NULL!|BEZUG!|SPILL!|CALC!)");

    /** The decimal sign: a point, a comma, or 0 as long as no number has shown it. */
    private char sign;

    /** Numbers of a file with this decimal sign; 0 where the first number that shows one decides. */
    public Decimals(char sign) {
        this.sign = sign;
    }

    /** The decimal sign: a point, a comma, or 0 as long as no number has shown it. */
    public char sign() {
        return sign;
    }

    /** A finite number. @throws IllegalArgumentException with the reason if the text is none, or could be two */
    public double number(String text) {
        double value = Double.parseDouble(plain(text));
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("'" + text + "' is not a finite decimal number");
        }
        return value;
    }

    /**
     * The number with a decimal point and without groups of thousands; every digit stays.
     *
     * @throws IllegalArgumentException with the reason if the text is none, or could be two
     */
    public String plain(String text) {
        if (sign == '.' && isPlain(text)) {
            return text;
        }
        String number = signFirst(text);
        NumberShape shape = NumberShape.of(number);
        if (shape == NumberShape.NONE) {
            throw new IllegalArgumentException(refusal(text));
        }
        char shown = shape.decimalSign();
        if (shape.isAmbiguous()) {
            shown = shape == NumberShape.POINT_OR_GROUP ? '.' : ',';
            if (shown != sign) {
                throw new IllegalArgumentException(bothReadings(text, shown));
            }
        }
        if (shown != 0 && sign != 0 && shown != sign) {
            throw new IllegalArgumentException(
                    "'" + text + "' has a decimal " + word(shown) + ", other numbers of the file have a " + word(sign));
        }
        sign = shown == 0 ? sign : shown;
        return plain(number, shown);
    }

    /**
     * A cell for readers that know decimal points alone: a number as {@link #plain} gives it, one with two readings as both of them, which is
     * no number, and any other text as it is.
     */
    public String cell(String written) {
        String text = signFirst(written);
        if (text.indexOf(',') < 0 && (sign == '.' || text.indexOf('.') < 0)) {
            return text;
        }
        NumberShape shape = NumberShape.of(text);
        if (shape.isAmbiguous() && sign != (shape == NumberShape.POINT_OR_GROUP ? '.' : ',')) {
            return text.replace(',', '.') + " or " + text.replace(",", "").replace(".", "");
        }
        return shape != NumberShape.NONE && (shape.isAmbiguous() || shape.decimalSign() == sign) ? plain(text) : text;
    }

    /** Bookkeepers write −50.5 as (50.5), some programs as 50.5-. */
    private static String signFirst(String written) {
        String ascii = written.replace('\u2212', '-').replace('\u2013', '-');
        String text = !ascii.equals(written) && NumberShape.of(ascii) != NumberShape.NONE ? ascii : written;
        int last = text.length() - 1;
        String size = "";
        if (text.startsWith("(") && text.endsWith(")")) {
            size = text.substring(1, last);
        } else if (text.endsWith("-")) {
            size = text.substring(0, last);
        }
        boolean isUnsigned = !size.isEmpty() && size.charAt(0) != '-' && size.charAt(0) != '+';
        return isUnsigned && NumberShape.of(size) != NumberShape.NONE ? "-" + size : text;
    }

    private String bothReadings(String text, char only) {
        String readings = "'" + text + "' can be " + text.replace(only, '.') + " or " + text.replace(only + "", "");
        return readings
                + (sign == 0
                        ? "; write one number of the file with two decimals, so that its decimal sign shows"
                        : ": other numbers of the file have a decimal " + word(sign)
                                + "; write it without groups of thousands");
    }

    private static String plain(String number, char decimal) {
        StringBuilder plain = new StringBuilder(number.length());
        for (int at = 0; at < number.length(); at++) {
            char letter = number.charAt(at);
            if (letter == decimal && decimal != 0) {
                plain.append('.');
            } else if (letter >= '0' && letter <= '9'
                    || letter == '-'
                    || letter == '+'
                    || letter == 'e'
                    || letter == 'E') {
                plain.append(letter);
            }
        }
        return plain.toString();
    }

    private static String word(char sign) {
        return sign == ',' ? "comma" : "point";
    }

    /** Faster than the pattern for what nearly all cells are. */
    private static boolean isPlain(String text) {
        int digits = 0;
        int points = 0;
        for (int at = text.startsWith("-") ? 1 : 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (letter >= '0' && letter <= '9') {
                digits++;
            } else if (letter == '.') {
                points++;
            } else {
                return PLAIN.matcher(text).matches();
            }
        }
        return digits > 0 && points <= 1;
    }

    /** Why a text that {@link #cell} gave is no number. */
    public static String refusalOfCell(String cell) {
        return TWO_READINGS.matcher(cell).matches()
                ? "can be " + cell + "; write one number of the file with two decimals, so that its decimal sign shows,"
                        + " and no groups of thousands"
                : refusal(cell);
    }

    /** Why a text is no number. */
    private static String refusal(String text) {
        if (isSpreadsheetError(text)) {
            return "'" + text + "' is an error that the spreadsheet shows instead of a number";
        }
        if (isTooNarrow(text)) {
            return "'" + text + "' is a placeholder for a number that did not fit its column when the file was saved";
        }
        return text.isEmpty() ? "is empty where a number is needed" : "'" + text + "' is not a finite decimal number";
    }

    /** Whether a text is a number in some file, or could be two. */
    public static boolean isNumber(String text) {
        return NumberShape.of(signFirst(text)) != NumberShape.NONE;
    }

    /** Whether a spreadsheet wrote that it has no value: #REF!, #N/A and the like. */
    static boolean isSpreadsheetError(String text) {
        return text.startsWith("#") && SPREADSHEET_ERROR.matcher(text).matches();
    }

    /** Whether a spreadsheet wrote ### because the column was too narrow. */
    static boolean isTooNarrow(String text) {
        return text.startsWith("##") && text.chars().allMatch(letter -> letter == '#');
    }
}
