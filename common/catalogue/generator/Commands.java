package generator;

import java.util.List;

/** How commands are sent: the client's methods, and the encoder behind them. */
final class Commands {
    /** Version of the schema in the first release: clients that others wrote then need no method for later commands. */
    private static final int RELEASED = 4;

    private static final String CLIENT = "org.calx.api.client";

    private Commands() {}

    static Source client(Catalogue catalogue) {
        Source source = new Source(CLIENT, "ExchangeCommands");
        source.doc("Every command that a client sends. The future completes with what became of it.", List.of());
        source.line("public interface ExchangeCommands {");
        for (Message command : catalogue.commands()) {
            source.line("").doc(command.description(), command.values());
            boolean isLater = command.since() > RELEASED;
            source.line((isLater ? "default " : "") + future(source) + " " + command.method() + "("
                    + command.declared(source) + ")" + (isLater ? " {" : ";"));
            if (isLater) {
                source.line("throw new UnsupportedOperationException(\"this client has no command " + command.method()
                        + "\");");
                source.line("}");
            }
        }
        return source.line("}");
    }

    static Source sender(Catalogue catalogue) {
        Source source = new Source(CLIENT, "CommandSender");
        source.doc("Turns each command of a client into bytes and sends them.", List.of());
        source.line("abstract class CommandSender implements ExchangeClient {");
        source.line("final " + source.use("org.calx.api.wire.CommandEncoder") + " encoder;");
        source.line("").line("CommandSender(int senderId, int epoch) {");
        source.line("encoder = new CommandEncoder(senderId, epoch);").line("}");
        source.line("").line("CommandSender(CommandEncoder shared) {");
        source.line("encoder = shared;").line("}");
        source.line("").doc("Sends what is encoded under the number that it is given.", List.of());
        source.line("abstract " + future(source) + " send(" + source.use("java.util.function.LongToIntFunction")
                + " encode);");
        for (Message command : catalogue.commands()) {
            String values = command.named();
            source.line("").line("@Override");
            source.line("public " + future(source) + " " + command.method() + "(" + command.declared(source) + ") {");
            source.line("return send(number -> encoder." + command.method() + "(number"
                    + (values.isEmpty() ? "" : ", " + values) + "));");
            source.line("}");
        }
        return source.line("}");
    }

    private static String future(Source source) {
        return source.use("java.util.concurrent.CompletableFuture") + "<" + source.use(CLIENT + ".CommandOutcome")
                + ">";
    }

    static Source encoder(Catalogue catalogue) {
        Source source = new Source("org.calx.api.wire", "CommandEncoder");
        source.doc(
                "Writes one sender's commands as bytes. Each method writes one command at the start of {@link"
                        + " #buffer()} and returns its length in bytes. Not thread-safe.",
                List.of());
        source.line("public final class CommandEncoder extends OrderCommandEncoder {");
        List<Message> commands = catalogue.messages().stream()
                .filter(message -> message.isCommand() && !message.isByHand())
                .toList();
        commands.forEach(command -> Codec.declare(source, command, "Encoder"));
        source.line("").doc("An encoder of this sender's commands in this epoch of its life.", List.of());
        source.line("public CommandEncoder(int senderId, int epoch) {")
                .line("super(senderId, epoch);")
                .line("}");
        commands.forEach(command -> encode(source, catalogue, command));
        return source.line("}");
    }

    private static void encode(Source source, Catalogue catalogue, Message command) {
        Message meaning = catalogue.meaning(command);
        String declared = meaning.declared(source);
        source.line("").doc(command.description(), command.isForm() ? List.of() : command.values());
        source.line((command.isForm() ? "private" : "public") + " int " + command.method() + "(long commandSequence"
                + (declared.isEmpty() ? "" : ", " + declared) + ") {");
        for (Message form : catalogue.forms(command)) {
            source.line("if (" + form.notes().get("when") + ") {");
            source.line("return " + form.method() + "(commandSequence, " + command.named() + ");")
                    .line("}");
        }
        source.line(
                "begin(" + command.method() + ".wrapAndApplyHeader(buffer, 0, header).envelope(), commandSequence);");
        new Codec(source, command).write("checked(%s)");
        source.line("return end(" + command.method() + ".encodedLength());").line("}");
    }
}
