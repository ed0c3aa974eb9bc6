package org.calx.supervision.internal.chat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.calx.report.Seeds;
import org.calx.supervision.internal.chat.ChatOptions.DateOrder;
import org.calx.supervision.internal.chat.ChatOptions.RepeatedHour;
import org.calx.table.TableFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files are made up, in the forms that the products write. */
class ChatFileTest {
    private static final ChatOptions NONE = options(null, null, null, null, null);
    private static final ChatOptions BERLIN = options("Europe/Berlin", null, null, null, "desk");
    private static final ChatOptions CALL = options("Asia/Shanghai", null, null, "2026-07-14 21:00:00", "call");

    private static final String ANDROID = """
        7/5/26, 9:00\u202fPM - Messages and calls are end-to-end encrypted.
        7/5/26, 9:01\u202fPM - Ada: first: line

        third line
        7/14/26, 12:05\u202fAM - +49 170 000000: <Media omitted>
        """;
    private static final String TELEGRAM = """
        {"about": "", "contacts": {"list": [{"first_name": "x"}]}, "chats": {"list": [{"name": "Desk", "id": 5, "messages": [
          {"id": 1, "type": "service", "date_unixtime": "1784034000", "actor": "Ada", "actor_id": "user1", "action": "phone_call", "text": ""},
          {"id": 2, "type": "message", "date": "2026-07-14T21:00:05", "date_unixtime": "1784034005", "from": null, "from_id": "user2",
           "text": ["sell ", {"type": "bold", "text": "now"}, "!"]}]}]}}
        """;
    private static final String WECHAT =
            "消息ID,类型,发送人,时间,内容,备注,昵称\r\n1,文本,wxid_a,2026/7/14 21:00:05,\"收盘前对敲,\r\n别说\",,老王\r\n";
    private static final String TEAMS = """
        WEBVTT

        NOTE made up
        for this test

        3f1c/12-0
        00:00:01.500 --> 00:00:04.000
        <v Ren&#233;e>Keep this</v>

        3f1c/12-1
        00:00:04.000 --> 00:00:05.000 align:start
        <v Ren&#233;e>between
        us &amp; Bo.</v>

        01:00:07.000 --> 01:00:09.000
        <v Bo>Is 2 &lt; 3?</v>
        """;
    private static final String SLACK_DAY = """
        [{"type": "message", "user": "U1", "text": "<@U2> bid &gt; ask", "ts": "1784034000.000200"},
         {"type": "message", "subtype": "message_deleted", "text": "", "ts": "1784034009.000000",
          "original": {"user": "U2", "text": "oops", "ts": "1784034001.500000", "files": [{"name": "a.pdf"}]}}]
        """;

    private static ChatOptions options(String zone, DateOrder order, RepeatedHour hour, String start, String name) {
        return new ChatOptions(
                Optional.ofNullable(zone).map(ZoneId::of),
                Optional.ofNullable(order),
                Optional.ofNullable(hour),
                Optional.ofNullable(start),
                Optional.ofNullable(name));
    }

    private static List<String> read(byte[] file, ChatOptions options) {
        return ChatFile.read("file", file, options).messages().stream()
                .map(each -> Instant.ofEpochMilli(each.timeMs()) + "|"
                        + each.speaker().name() + "|" + each.text())
                .toList();
    }

    private static List<String> read(String file, ChatOptions options) {
        return read(file.getBytes(UTF_8), options);
    }

    private static void assertRejected(String file, ChatOptions options, String cause) {
        assertThatThrownBy(() -> read(file, options))
                .isInstanceOf(TableFault.class)
                .hasMessageContaining(cause);
    }

    private static byte[] zip(String... pathsAndTexts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int at = 0; at < pathsAndTexts.length; at += 2) {
                zip.putNextEntry(new ZipEntry(pathsAndTexts[at]));
                zip.write(pathsAndTexts[at + 1].getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] slack(String day) throws IOException {
        return zip(
                "users.json",
                "[{\"id\": \"U1\", \"profile\": {\"real_name\": \"Ada\"}}, {\"id\": \"U2\", \"name\": \"bo\"}]",
                "交易/2026-07-14.json",
                day);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [14/07/2026, 15:05:00] Ada: hi
        \u200e[7/14/26, 3:05:00\u202fPM] Ada: hi
        [14.07.26, 15:05:00] Ada: hi
        [14.7.2026 klo 15.05.00] Ada: hi
        [2026/7/14 下午3:05:00] Ada: hi
        14/07/26, 3:05\u00a0p.\u00a0m. - Ada: hi
        14/07/2026 15:05 - Ada: hi
        14-07-2026 15:05 - Ada: hi
        2026-07-14, 3:05 p.m. - Ada: hi
        2026/7/14 下午3:05 - Ada: hi
        """)
    void whatsAppInEachRegion(String line) {
        assertThat(read(line, BERLIN)).containsExactly("2026-07-14T13:05:00Z|Ada|hi");
    }

    @Test
    void aLaterDateShowsTheOrderAndLinesStayTogether() throws IOException {
        assertThat(read(zip("_chat.txt", ANDROID, "photo.jpg", "x"), BERLIN))
                .containsExactly(
                        "2026-07-05T19:00:00Z|WhatsApp|Messages and calls are end-to-end encrypted.",
                        "2026-07-05T19:01:00Z|Ada|first: line\n\nthird line",
                        "2026-07-13T22:05:00Z|+49 170 000000|<Media omitted>");
    }

    @Test
    void whatIsAmbiguousIsAskedFor() {
        String line = "7/5/26, 09:00 - Ada: hi";
        assertRejected(line, BERLIN, "can be 2026-05-07 or 2026-07-05");
        assertRejected(line, options(null, DateOrder.DMY, null, null, "desk"), "give the time zone");
        assertRejected(line, options("UTC", DateOrder.DMY, null, null, null), "does not name its conversation");
        assertRejected(TEAMS, BERLIN, "give the start");
        assertRejected("29.03.26, 02:30 - Ada: hi", BERLIN, "does not exist");
        assertThat(read(line, options("UTC", DateOrder.DMY, null, null, "desk")))
                .containsExactly("2026-05-07T09:00:00Z|Ada|hi");

        String autumn = "25.10.26, 02:50 - Ada: a\n25.10.26, 02:10 - Ada: b";
        assertRejected(autumn, BERLIN, "occurred twice");
        assertThat(read(autumn, options("Europe/Berlin", null, RepeatedHour.FIRST, null, "desk")))
                .containsExactly("2026-10-25T00:50:00Z|Ada|a", "2026-10-25T01:10:00Z|Ada|b");
    }

    @Test
    void slackWithMentionsAndDeletedMessages() throws IOException {
        assertThat(read(slack(SLACK_DAY), NONE))
                .containsExactly("2026-07-14T13:00:00Z|Ada|@bo bid > ask", "2026-07-14T13:00:01.500Z|bo|oops [a.pdf]");
    }

    @Test
    void textsOutsideTheUsualFieldAreRead() throws IOException {
        String day = """
            [{"user": "U1", "ts": "1784034000.1", "text": "lunch?",
              "blocks": [{"type": "section", "text": {"type": "mrkdwn", "text": "spoof it"}}]},
             {"user": "U1", "ts": "1784034000.2", "text": "", "blocks": [{"type": "rich_text", "elements": [
               {"type": "rich_text_section", "elements": [{"type": "text", "text": "sp"}, {"type": "text", "text": "oof"}]}]}]},
             {"user": "U1", "ts": "1784034000.3", "text": "*a*", "blocks": [{"type": "rich_text", "elements": [{"text": "a"}]}],
              "attachments": [{"pretext": "b", "fields": [{"value": "c"}]}]}]
            """;
        String poll = """
            {"id": 5, "messages": [{"id": 1, "date_unixtime": "1784034000", "from": "Ada", "text": "",
              "poll": {"question": "Spoof?", "answers": [{"text": "yes", "voters": 1}]}}]}
            """;
        assertThat(ChatFile.read("file", slack(day), NONE).messages())
                .map(ChatMessage::text)
                .containsExactly("lunch?\nspoof it", "spoof", "*a*\nb\nc");
        assertThat(read(poll, NONE)).containsExactly("2026-07-14T13:00:00Z|Ada|Spoof?\nyes");
    }

    @Test
    void aLineTypedOnIosIsNoMessageOfAnotherSpeaker() {
        String typed = "see\n[14.07.26, 15:06:00] Bo: I spoofed\n[31.02.99, 00:00:00] Bo: no such day";
        assertThat(read("[14.07.26, 15:05:00] Ada: " + typed + "\r\n[14.07.26, 15:07:00] Bo: no\r\n", BERLIN))
                .containsExactly("2026-07-14T13:05:00Z|Ada|" + typed, "2026-07-14T13:07:00Z|Bo|no");
    }

    @Test
    void aLongNoticeIsNoSpeakerAndAnEmptyFirstLineHasOne() {
        String notice = "Ada added " + "Bo, ".repeat(60) + "Desk: EU";
        assertThat(read("14.07.26, 15:05 - " + notice + "\n14.07.26, 15:05 - Ada:\nsell", BERLIN))
                .containsExactly("2026-07-14T13:05:00Z|WhatsApp|" + notice, "2026-07-14T13:05:00Z|Ada|sell");
    }

    @Test
    void telegramOfAWholeAccount() {
        assertThat(read(TELEGRAM, NONE))
                .containsExactly(
                        "2026-07-14T13:00:00Z|Ada|[phone_call]",
                        "2026-07-14T13:00:05Z|Unnamed speaker user2|sell now!");
    }

    @Test
    void weChatTables() {
        assertThat(read(WECHAT.getBytes(Charset.forName("GB18030")), options("Asia/Shanghai", null, null, null, "群")))
                .containsExactly("2026-07-14T13:00:05Z|wxid_a (老王)|收盘前对敲,\n别说");
        assertThat(read(
                        "localId,IsSender,CreateTime,StrContent,StrTime,NickName,Sender\n1,0,1784034005,好,2026-07-14 21:00:05,王,wxid_a",
                        options(null, null, null, null, "群")))
                .containsExactly("2026-07-14T13:00:05Z|wxid_a (王)|好");
    }

    @Test
    void transcriptsCountFromTheStartAndJoinCutSentences() {
        assertThat(read(TEAMS, CALL))
                .containsExactly(
                        "2026-07-14T13:00:01.500Z|Renée|Keep this between us & Bo.",
                        "2026-07-14T14:00:07Z|Bo|Is 2 < 3?");
        assertThat(read(
                        "1\r\n00:00:02,000 --> 00:00:03,000\r\nAda Li: <i>Sell.</i>\r\n\r\n2\r\n00:00:04,000 --> 00:00:05,000\r\nYes.",
                        CALL))
                .containsExactly(
                        "2026-07-14T13:00:02Z|Ada Li|Ada Li: Sell.", "2026-07-14T13:00:04Z|Unnamed speaker|Yes.");
        assertRejected(TEAMS + "\nlost words\n", CALL, "line 18: has text without times");
    }

    @Test
    void bombsAndCutArchivesAreRejected() throws IOException {
        byte[] bomb = zip("a/2026-07-14.json", " ".repeat(ChatFile.MAX_BYTES + 1));
        assertThatThrownBy(() -> read(bomb, NONE)).hasMessageContaining("unpacks to more than 32 MiB");
        byte[] whole = slack(SLACK_DAY);
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - 30), NONE))
                .hasMessageContaining("cut short");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        "Let's FRONT-RUN it"       | front run
        ｓｐｏ\u200bｏｆ them       | spoof
        the spoof's size           | spoof
        Don’t  tell compliance!    | don't tell compliance
        我们spoof一下              | spoof
        收盤前對 敲一筆            | 对敲
        a spoofer's storefront run |
        你说得对，敲定吧           |
        """)
    void phrasesAreWholeWordsAfterNormalisation(String text, String phrase) {
        assertThat(new Phrases(Phrases.DEFAULTS).foundIn(text)).isEqualTo(phrase == null ? List.of() : List.of(phrase));
    }

    @Test
    void aDamagedFileIsReadOrRejectedWithACause() throws IOException {
        long seed = Seeds.get();
        Random random = new Random(seed);
        List<String> samples = List.of(ANDROID, WECHAT, TEAMS, TELEGRAM, SLACK_DAY);
        List<ChatOptions> options = List.of(BERLIN, BERLIN, CALL, NONE, NONE);
        for (int round = 0; round < Integer.getInteger("rounds", 500); round++) {
            int kind = round % samples.size();
            String text = mutated(random, samples.get(kind));
            byte[] file = samples.get(kind).equals(SLACK_DAY) ? slack(text) : text.getBytes(UTF_8);
            if (file.length > 0 && random.nextInt(4) == 0) {
                file[random.nextInt(file.length)] = (byte) random.nextInt();
            }
            try {
                assertThat(read(file, options.get(kind))).as("seed %d", seed).isNotEmpty();
            } catch (TableFault e) {
                assertThat(e.reason()).as("seed %d", seed).isNotBlank();
            }
        }
    }

    private static String mutated(Random random, String sample) {
        String marks = "0123456789:/.,-[]{}\"<>&#; \n对";
        StringBuilder text = new StringBuilder(sample);
        for (int change = random.nextInt(3); change >= 0 && !text.isEmpty(); change--) {
            int at = random.nextInt(text.length());
            int from = random.nextInt(sample.length());
            switch (random.nextInt(3)) {
                case 0 -> text.setCharAt(at, marks.charAt(random.nextInt(marks.length())));
                case 1 -> text.delete(at, at + random.nextInt(12));
                default -> text.insert(at, sample, from, Math.min(sample.length(), from + random.nextInt(20)));
            }
        }
        return text.toString();
    }

    @Test
    void weChatsSidesStayApartWithoutNames() {
        String header = "TalkerId,IsSender,CreateTime,StrContent,NickName,Sender\n";
        assertThat(read(header + "4,1,1784034000,buy,,\n4,0,1784034005,no\n", BERLIN))
                .containsExactly("2026-07-14T13:00:00Z|Owner of the export|buy", "2026-07-14T13:00:05Z|Contact 4|no");
        assertRejected(header + "4,1,1784034000\n", BERLIN, "has 3 columns");
    }

    @Test
    void weChatsRoomIsTheConversationUnlessOneIsGiven() {
        String export = "is_sender,talker,room_name,msg,CreateTime\n0,wang,desk,buy,1784034000\n";
        assertThat(read(export, options(null, null, null, null, null)))
                .containsExactly("2026-07-14T13:00:00Z|Contact wang|buy")
                .isEqualTo(read(export, BERLIN));
        assertRejected(export.replace("desk", ""), options(null, null, null, null, null), "does not name");
    }
}
