package org.calx.protocols.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The descriptors of {@code broker.proto}, which uses only messages of strings, 64-bit integers and other messages. */
final class Contract {
    static final FileDescriptor FILE = read();

    private Contract() {}

    private static FileDescriptor read() {
        try (InputStream in = Contract.class.getResourceAsStream("broker.proto")) {
            String text = new String(in.readAllBytes(), UTF_8).replaceAll("//.*", "");
            FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                    .setName("broker.proto")
                    .setSyntax("proto3")
                    .setPackage("calx.broker.v1");
            Pattern.compile("message (\\w+) \\{([^}]*)}")
                    .matcher(text)
                    .results()
                    .forEach(message ->
                            addFields(file.addMessageTypeBuilder().setName(message.group(1)), message.group(2)));
            ServiceDescriptorProto.Builder service = file.addServiceBuilder().setName("Broker");
            Pattern.compile("rpc (\\w+)\\((\\w+)\\) returns \\((stream )?(\\w+)\\)")
                    .matcher(text)
                    .results()
                    .forEach(method -> service.addMethodBuilder()
                            .setName(method.group(1))
                            .setInputType(".calx.broker.v1." + method.group(2))
                            .setServerStreaming(method.group(3) != null)
                            .setOutputType(".calx.broker.v1." + method.group(4)));
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]);
        } catch (IOException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void addFields(DescriptorProto.Builder message, String text) {
        Pattern.compile("(repeated )?(\\w+) (\\w+) = (\\d+);")
                .matcher(text)
                .results()
                .forEach(found -> {
                    FieldDescriptorProto.Builder field = message.addFieldBuilder()
                            .setLabel(
                                    found.group(1) == null
                                            ? FieldDescriptorProto.Label.LABEL_OPTIONAL
                                            : FieldDescriptorProto.Label.LABEL_REPEATED)
                            .setName(found.group(3))
                            .setNumber(Integer.parseInt(found.group(4)));
                    switch (found.group(2)) {
                        case "string" -> field.setType(FieldDescriptorProto.Type.TYPE_STRING);
                        case "int64" -> field.setType(FieldDescriptorProto.Type.TYPE_INT64);
                        default ->
                            field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                                    .setTypeName(".calx.broker.v1." + found.group(2));
                    }
                });
    }

    /** The message whose fields are those of a JSON object. */
    static Message message(Descriptor type, JsonNode json) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        json.forEachEntry((name, value) -> {
            FieldDescriptor field = type.findFieldByName(name);
            message.setField(
                    field,
                    field.isRepeated()
                            ? value.valueStream()
                                    .map(each -> value(field, each))
                                    .toList()
                            : value(field, value));
        });
        return message.build();
    }

    private static Object value(FieldDescriptor field, JsonNode json) {
        return switch (field.getJavaType()) {
            case LONG -> json.asLong();
            case MESSAGE -> message(field.getMessageType(), json);
            default -> json.asString();
        };
    }

    static Object field(Message message, String name) {
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }
}
