package org.calx.protocols.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.Execution;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.internal.orders.LimitPrice;
import org.calx.model.Side;
import org.calx.protocols.client.Follower;
import org.calx.protocols.client.Views;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The methods of {@code calx.broker.v1.Broker}. */
final class BrokerService {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> REASON = Metadata.Key.of("calx-reason", Metadata.ASCII_STRING_MARSHALLER);
    private static final int MICRO_DIGITS = 6;

    private final ClientPort broker;

    BrokerService(ClientPort broker) {
        this.broker = broker;
    }

    static MethodDescriptor<Message, Message> descriptor(Descriptors.MethodDescriptor method) {
        return MethodDescriptor.newBuilder(
                        ProtoUtils.<Message>marshaller(DynamicMessage.getDefaultInstance(method.getInputType())),
                        ProtoUtils.<Message>marshaller(DynamicMessage.getDefaultInstance(method.getOutputType())))
                .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
                .setType(
                        method.isServerStreaming()
                                ? MethodDescriptor.MethodType.SERVER_STREAMING
                                : MethodDescriptor.MethodType.UNARY)
                .build();
    }

    ServerServiceDefinition definition() {
        Descriptors.ServiceDescriptor service = Contract.FILE.getServices().getFirst();
        Map<MethodDescriptor<Message, Message>, Descriptors.MethodDescriptor> methods = new LinkedHashMap<>();
        service.getMethods().forEach(method -> methods.put(descriptor(method), method));
        ServiceDescriptor.Builder described = ServiceDescriptor.newBuilder(service.getFullName())
                .setSchemaDescriptor((ProtoFileDescriptorSupplier) () -> Contract.FILE);
        methods.keySet().forEach(described::addMethod);
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(described.build());
        methods.forEach((descriptor, method) ->
                definition.addMethod(descriptor, (call, headers) -> start(method, call, headers)));
        return definition.build();
    }

    private ServerCall.Listener<Message> start(
            Descriptors.MethodDescriptor method, ServerCall<Message, Message> call, Metadata headers) {
        String client = authenticate(Objects.toString(headers.get(AUTHORIZATION), ""));
        if (client == null) {
            call.close(
                    Status.UNAUTHENTICATED.withDescription(
                            "send authorization: Basic with the client's name and secret"),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        ServerCallHandler<Message, Message> handler = method.isServerStreaming()
                ? ServerCalls.asyncServerStreamingCall(
                        (request, out) -> stream(client, request, (ServerCallStreamObserver<Message>) out))
                : ServerCalls.asyncUnaryCall(
                        (request, out) -> answer(client, method, request, (ServerCallStreamObserver<Message>) out));
        return handler.startCall(call, headers);
    }

    private String authenticate(String header) {
        try {
            String[] parts =
                    new String(Base64.getDecoder().decode(header.replaceFirst("(?i)^Basic ", "")), UTF_8).split(":", 2);
            return parts.length == 2 && broker.authenticate(parts[0], parts[1]) ? parts[0] : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** Runs on a virtual thread, so it may wait for the journal. */
    private void answer(
            String client,
            Descriptors.MethodDescriptor method,
            Message request,
            ServerCallStreamObserver<Message> out) {
        try {
            out.onNext(Contract.message(method.getOutputType(), call(client, method.getName(), request)));
            out.onCompleted();
        } catch (BrokerException | CompletionException e) {
            out.onError(status(e instanceof CompletionException ? e.getCause() : e));
        }
    }

    private JsonNode call(String client, String method, Message request) {
        if ("ListInstruments".equals(method)) {
            ObjectNode list = JsonMapper.shared().createObjectNode();
            list.putArray("instruments")
                    .addAll(broker.instruments().stream().map(Views::instrument).toList());
            return list;
        }
        require(request.getUnknownFields().isEmpty(), "the request has a field that this broker does not know");
        String id = text(request, "client_order_id");
        require(!id.isEmpty(), "client_order_id is required, so that a call can be repeated after a missed deadline");
        CompletableFuture<OrderView> order =
                switch (method) {
                    case "PlaceOrder" -> broker.submit(client, order(id, request));
                    case "CancelOrder" -> broker.cancel(client, id);
                    case "ReplaceOrder" -> {
                        String newId = text(request, "new_client_order_id");
                        yield broker.replace(
                                client,
                                id,
                                newId.isEmpty() ? id : newId,
                                (Long) Contract.field(request, "lots"),
                                limit(request));
                    }
                    default -> broker.status(client, id);
                };
        return Views.order(order.join());
    }

    private static OrderRequest order(String id, Message request) {
        String side = text(request, "side").toUpperCase(Locale.ROOT);
        require(side.matches("BUY|SELL"), "side must be buy or sell");
        Map<String, String> parameters = new TreeMap<>();
        for (Object each : (List<?>) Contract.field(request, "parameters")) {
            require(
                    parameters.put(text((Message) each, "name"), text((Message) each, "value")) == null,
                    "a parameter is given twice");
        }
        return new OrderRequest(
                id,
                text(request, "instrument"),
                Side.valueOf(side),
                (Long) Contract.field(request, "lots"),
                limit(request),
                text(request, "strategy"),
                parameters);
    }

    private static long limit(Message request) {
        String price = text(request, "limit_price");
        require(
                price.isEmpty() || price.matches("-?\\d{1,12}(\\.\\d{1,6}0{0,12})?"),
                "limit_price must be a decimal with at most six places, or empty for a market order");
        return price.isEmpty()
                ? 0
                : LimitPrice.of(
                        new BigDecimal(price).movePointRight(MICRO_DIGITS).longValueExact());
    }

    private static String text(Message message, String field) {
        return (String) Contract.field(message, field);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new BrokerException(BrokerException.Reason.INVALID_REQUEST, otherwise);
        }
    }

    private static StatusRuntimeException status(Throwable failure) {
        if (!(failure instanceof BrokerException rejection)) {
            return Status.UNKNOWN
                    .withDescription("the outcome is unknown; repeat the call with the same client_order_id")
                    .asRuntimeException();
        }
        Status status =
                switch (rejection.reason()) {
                    case INVALID_REQUEST, UNKNOWN_INSTRUMENT, UNKNOWN_STRATEGY -> Status.INVALID_ARGUMENT;
                    case UNKNOWN_ORDER -> Status.NOT_FOUND;
                    case DUPLICATE_ID -> Status.ALREADY_EXISTS;
                    case RATE_LIMIT -> Status.RESOURCE_EXHAUSTED;
                    case UNAVAILABLE -> Status.UNAVAILABLE;
                    default -> Status.FAILED_PRECONDITION;
                };
        Metadata trailers = new Metadata();
        trailers.put(REASON, Views.word(rejection.reason()));
        return status.withDescription(rejection.getMessage()).asRuntimeException(trailers);
    }

    private void stream(String client, Message request, ServerCallStreamObserver<Message> out) {
        Semaphore ready = new Semaphore(0);
        Descriptors.Descriptor type = Contract.FILE.findMessageTypeByName("Execution");
        Thread sender = Thread.ofVirtual().name("grpc-executions").unstarted(() -> {
            try (Follower<Execution> feed =
                    Follower.executions(broker, client, (Long) Contract.field(request, "after_sequence"))) {
                while (true) {
                    for (Execution execution : feed.take()) {
                        while (!out.isReady()) {
                            ready.acquire();
                        }
                        out.onNext(Contract.message(type, Views.execution(execution)));
                    }
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (BrokerException e) {
                out.onError(status(e));
            }
        });
        out.setOnReadyHandler(ready::release);
        out.setOnCancelHandler(sender::interrupt);
        sender.start();
    }
}
