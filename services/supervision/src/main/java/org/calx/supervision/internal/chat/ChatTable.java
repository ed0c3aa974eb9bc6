package org.calx.supervision.internal.chat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.calx.supervision.internal.chat.ChatMessage.Named;
import org.calx.table.Columns;
import org.calx.table.Row;
import org.calx.table.TableRows;

/** A table with one message in each row, as WeChat's exporters and archiving products write it. */
final class ChatTable {
    // In each list the first name that the table has wins, so exact times and ids come before local times and
    // nicknames.
    private static final List<String> TIME =
            List.of("createtime", "timestamp", "时间戳", "datetime", "time", "strtime", "sentat", "发送时间", "消息时间", "时间");
    private static final List<String> DATE = List.of("date", "日期");
    private static final List<String> SPEAKER = List.of(
            "speaker", "sender", "from", "author", "发送者微信id", "发送人", "发送者", "发送方", "发言人", "nickname", "发送者昵称", "昵称");
    private static final List<String> NICKNAME = List.of("nickname", "发送者昵称", "昵称");
    private static final List<String> TEXT =
            List.of("text", "message", "content", "strcontent", "body", "msg", "消息内容", "内容", "消息");
    private static final List<String> CONVERSATION =
            List.of("conversation", "chat", "channel", "会话", "会话名称", "群名称", "群聊名称", "聊天对象");

    /** Exporters' own names for the conversation, which an officer may override. */
    private static final List<String> ROOM =
            List.of("roomname", "room", "roomid", "chatroom", "chatname", "groupname", "channelname", "strtalker");

    private static final List<String> IS_OWN =
            List.of("issender", "issend", "isself", "isfromme", "fromme", "是否发送", "是否自己发送");
    private static final List<String> OTHER_SIDE = List.of("strtalker", "talker", "remark", "备注", "talkerid");

    private ChatTable() {}

    static void read(ChatSource source, String content) {
        TableRows table = TableRows.ofText(source.name, content);
        int date = place(table, DATE);
        int time = place(table, TIME) < 0 && date >= 0 ? date : needed(table, TIME, "time");
        int own = place(table, IS_OWN);
        int speaker = own >= 0 ? place(table, SPEAKER) : needed(table, SPEAKER, "speaker");
        int text = needed(table, TEXT, "text");
        int nickname = place(table, NICKNAME);
        int chat = place(table, CONVERSATION);
        if (chat >= 0) {
            source.rejectGivenConversation();
        } else if (source.options.conversation().isEmpty()) {
            chat = place(table, ROOM);
        }
        Named given = chat < 0 ? source.givenConversation("table", Optional.empty()) : null;
        List<Row> rows = new ArrayList<>();
        for (Row row = table.nextOfAnyWidth();
                row != null && rows.size() <= ChatFile.MAX_MESSAGES;
                row = table.nextOfAnyWidth()) {
            // Exporters leave out the names at a row's end, but a row without its message or side was cut.
            int lastNeeded = Collections.max(List.of(date, time, text, chat, own >= 0 ? own : speaker));
            if (row.cells().length <= lastNeeded
                    || row.cells().length > table.columns().size()) {
                throw row.fault("has " + row.cells().length + " columns, the header has "
                        + table.columns().size());
            }
            rows.add(row);
        }
        List<String> written = rows.stream().map(row -> timeOf(row, date, time)).toList();
        WrittenTimes times = new WrittenTimes(source, written);
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            String[] cells = row.cells();
            String name = cell(row, speaker).isEmpty() ? unnamed(table, row, own, nickname) : cells[speaker];
            if (chat >= 0 && cells[chat].isBlank() && chat == place(table, ROOM)) {
                throw row.fault("does not name its conversation; give the conversation a name");
            }
            Named conversation = chat < 0 ? given : source.byName("table", cells[chat]);
            Named sender = source.byName(conversation.key(), name);
            boolean hasNickname = !cell(row, nickname).isEmpty() && !cells[nickname].equals(name);
            long timeMs = times.epochMs(row.line(), written.get(at));
            source.addNumbered(
                    row.line(),
                    conversation,
                    hasNickname ? source.withId(sender.key(), sender.name() + " (" + cells[nickname] + ")") : sender,
                    timeMs,
                    cells[text].replace("\r\n", "\n").replace('\r', '\n'),
                    timeMs);
        }
    }

    private static String timeOf(Row row, int date, int time) {
        String text = row.text(time);
        int colon = text.indexOf(':');
        boolean isOnlyClock = colon > 0 && colon <= "下午 12".length();
        return date >= 0 && isOnlyClock ? row.text(date) + " " + text : text;
    }

    private static int place(TableRows table, List<String> names) {
        List<String> keys = table.columns().names().stream().map(Columns::key).toList();
        for (String name : names) {
            if (keys.indexOf(name) != keys.lastIndexOf(name)) {
                throw table.headerFault("has the column " + name + " twice");
            } else if (keys.contains(name)) {
                return keys.indexOf(name);
            }
        }
        return -1;
    }

    private static int needed(TableRows table, List<String> names, String column) {
        int place = place(table, names);
        if (place < 0) {
            throw table.headerFault(
                    "is not an export of Slack, WhatsApp or Telegram, or a transcript; as a table it lacks the column "
                            + column + ", which can be named " + String.join(", ", names));
        }
        return place;
    }

    private static String cell(Row row, int place) {
        return place < 0 || place >= row.cells().length ? "" : row.cells()[place];
    }

    /** Keeps speakers apart by whatever else the row says about them. */
    private static String unnamed(TableRows table, Row row, int own, int nickname) {
        boolean hasSide = !cell(row, own).isEmpty();
        if (hasSide && row.truth(own)) {
            return "Owner of the export";
        }
        if (!cell(row, nickname).isEmpty()) {
            return cell(row, nickname);
        }
        String other = OTHER_SIDE.stream()
                .map(name -> cell(row, table.columns().place(name)))
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
        return hasSide ? ("Contact " + other).strip() : "Unnamed speaker";
    }
}
