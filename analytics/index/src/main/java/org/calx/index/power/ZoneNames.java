package org.calx.index.power;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.index.internal.power.PowerMarket;

/** Names of bidding zones in the headers and cells of the usual exports. */
final class ZoneNames {
    private static final Pattern IN_BRACKETS = Pattern.compile(".*\\(([A-Z]{2}[0-9]?(?:-[A-Za-z]{2,8})*)\\).*");
    private static final Pattern IN_FRONT =
            Pattern.compile("(?:BZN\\|)?([A-Z]{2}[0-9]?(?:-[A-Za-z]{2,8})*|SYS|GER)(?: .*)?");
    private static final String UNITS = " ?[\\[(](€|EUR)/MWh[\\])].*";

    /** SMARD's names, in German and English. */
    private static final Map<String, String> OF_SMARD = Map.ofEntries(
            Map.entry("deutschland/luxemburg", "DE-LU"),
            Map.entry("germany/luxembourg", "DE-LU"),
            Map.entry("deutschland/österreich/luxemburg", "DE-AT-LU"),
            Map.entry("germany/austria/luxembourg", "DE-AT-LU"),
            Map.entry("belgien", "BE"),
            Map.entry("belgium", "BE"),
            Map.entry("dänemark 1", "DK1"),
            Map.entry("denmark 1", "DK1"),
            Map.entry("dänemark 2", "DK2"),
            Map.entry("denmark 2", "DK2"),
            Map.entry("frankreich", "FR"),
            Map.entry("france", "FR"),
            Map.entry("niederlande", "NL"),
            Map.entry("netherlands", "NL"),
            Map.entry("norwegen 2", "NO2"),
            Map.entry("norway 2", "NO2"),
            Map.entry("österreich", "AT"),
            Map.entry("austria", "AT"),
            Map.entry("polen", "PL"),
            Map.entry("poland", "PL"),
            Map.entry("schweden 4", "SE4"),
            Map.entry("sweden 4", "SE4"),
            Map.entry("schweiz", "CH"),
            Map.entry("switzerland", "CH"),
            Map.entry("tschechien", "CZ"),
            Map.entry("czech republic", "CZ"),
            Map.entry("slowenien", "SI"),
            Map.entry("slovenia", "SI"),
            Map.entry("ungarn", "HU"),
            Map.entry("hungary", "HU"),
            Map.entry("italien (nord)", "IT-North"),
            Map.entry("northern italy", "IT-North"));

    /** China's provincial markets, each with its name in pinyin and its code. */
    private static final List<String> PROVINCES =
            List.of(("山东|shandong|sd 山西|shanxi|sx 陕西|shaanxi|sn 广东|guangdong|gd 广西|guangxi|gx 甘肃|gansu|gs "
                            + "蒙西|mengxi|mx 蒙东|mengdong|md 内蒙古|neimenggu|nm 浙江|zhejiang|zj 江苏|jiangsu|js 安徽|anhui|ah "
                            + "福建|fujian|fj 江西|jiangxi|jx 湖北|hubei|hb 湖南|hunan|hn 河南|henan|ha 河北|hebei|he 冀北|jibei|jb "
                            + "四川|sichuan|sc 重庆|chongqing|cq 贵州|guizhou|gz 云南|yunnan|yn 海南|hainan|hi 辽宁|liaoning|ln "
                            + "吉林|jilin|jl 黑龙江|heilongjiang|hl 宁夏|ningxia|nx 青海|qinghai|qh 新疆|xinjiang|xj 西藏|xizang|xz "
                            + "上海|shanghai|sh 天津|tianjin|tj 北京|beijing|bj")
                    .split(" "));

    private ZoneNames() {}

    /** The zone that the name of a column of prices names: {@code SE3 Price (EUR)}, {@code Day Ahead Auktion (DE-LU)}, {@code BZN|FI}. */
    static Optional<String> ofColumn(String name) {
        String place = name.replaceFirst(UNITS, "").strip();
        String smard = OF_SMARD.get(place.toLowerCase(Locale.ROOT));
        if (smard != null) {
            return Optional.of(smard);
        }
        for (Pattern form : new Pattern[] {IN_BRACKETS, IN_FRONT}) {
            Matcher found = form.matcher(place);
            if (found.matches() && !PowerMarket.isName(found.group(1))) {
                return Optional.of(found.group(1));
            }
        }
        return Optional.empty();
    }

    /** What a column of prices is called without its unit, for a table of several whose name is no zone's. */
    static String plain(String name) {
        return name.replaceFirst(UNITS, "").strip().replace(',', ' ');
    }

    /** The zone of a cell: {@code BZN|DE-LU} and {@code BZN DE-LU} are {@code DE-LU}. */
    static String ofCell(String cell) {
        return cell.replaceFirst("^BZN[ |]", "").replace(',', ' ');
    }

    /** The province that the first of some headings names, unless that is the file's zone anyway; else the file's zone. */
    static String ofProvince(List<String> headings, String zoneOfFile) {
        for (String heading : headings) {
            String text = heading.toLowerCase(Locale.ROOT).replaceAll("北京时间|beijing time|asia/shanghai", "");
            for (String province : PROVINCES) {
                String[] names = province.split("\\|");
                if (text.contains(names[0]) || text.matches("(?s)(.*[^a-z])?" + names[1] + "([^a-z].*)?")) {
                    return String.valueOf(zoneOfFile).matches("(?i)(.*[^a-z])?(" + province + ")([^a-z].*)?")
                            ? zoneOfFile
                            : names[0];
                }
            }
        }
        return zoneOfFile;
    }
}
