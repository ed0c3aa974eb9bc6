package org.calx.protocols.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.calx.protocols.client.BrokerRig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class GrpcTest {
    private static final String ORDER =
            "client_order_id:'g1' instrument:'" + BrokerRig.SYMBOL + "' side:'buy' lots:15 limit_price:'2.52'";

    private ManagedChannel channel;

    private Iterator<Message> call(String credentials, String name, String request) throws IOException {
        Descriptors.MethodDescriptor method =
                Contract.FILE.getServices().getFirst().findMethodByName(name);
        DynamicMessage.Builder message = DynamicMessage.newBuilder(method.getInputType());
        TextFormat.merge(request, message);
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        Channel signed = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
        return ClientCalls.blockingServerStreamingCall(
                signed, BrokerService.descriptor(method), CallOptions.DEFAULT, message.build());
    }

    @Test
    void placesAnOrderOnceAndStreamsItsFillsThroughTheDetectingPort(@TempDir Path folder) throws IOException {
        String acme = "acme:" + BrokerRig.SECRET;
        try (BrokerRig rig =
                new BrokerRig(folder, "grpc.address = \"127.0.0.1:0\", detect.address = \"127.0.0.1:0\"")) {
            channel = Grpc.newChannelBuilderForAddress(
                            "127.0.0.1", rig.port("detect"), InsecureChannelCredentials.create())
                    .build();
            Object id = Contract.field(call(acme, "PlaceOrder", ORDER).next(), "order_id");
            assertThat(Contract.field(call(acme, "PlaceOrder", ORDER).next(), "order_id"))
                    .isEqualTo(id);
            Iterator<Message> executions = call(acme, "StreamExecutions", "");
            assertThat(Stream.generate(executions::next)
                            .limit(3)
                            .map(each -> Contract.field(each, "lots") + "@" + Contract.field(each, "price")))
                    .containsExactly("0@", "10@2.51", "5@2.52");

            assertThatThrownBy(() -> call("acme:wrong", "PlaceOrder", ORDER).next())
                    .hasMessageStartingWith("UNAUTHENTICATED");
            assertThatThrownBy(() -> call("other:" + BrokerRig.SECRET, "GetOrder", "client_order_id:'g1'")
                            .next())
                    .hasMessageStartingWith("NOT_FOUND");
            assertThatThrownBy(() ->
                            call(acme, "PlaceOrder", ORDER.replace("15", "16")).next())
                    .hasMessageStartingWith("ALREADY_EXISTS");
            for (String bad : List.of(
                    ORDER.replace("g1", ""),
                    ORDER.replace("g1", "g2").replace("2.52", "0"),
                    ORDER.replace("2.52", "1e9"),
                    ORDER.replace("'buy'", "''"))) {
                assertThatThrownBy(() -> call(acme, "PlaceOrder", bad).next())
                        .hasMessageStartingWith("INVALID_ARGUMENT");
            }
            channel.shutdownNow();
        }
    }
}
