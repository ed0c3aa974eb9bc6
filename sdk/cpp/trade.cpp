// Buys one lot over Calx's binary protocol. Its codecs come from the schema alone; docs/trading/binary.md has the build commands.
// Usage: CALX_CLIENT_ID=KEY CALX_CLIENT_SECRET=SECRET trade HOST PORT SYMBOL LIMIT_MICROS
// It sends the secret itself and has no TLS, so use it only with a venue on this machine.
#include <netdb.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <iostream>
#include <stdexcept>
#include <string>

#include "calx/Applied.h"
#include "calx/Execution.h"
#include "calx/Instrument.h"
#include "calx/Logon.h"
#include "calx/LogonAccepted.h"
#include "calx/Logout.h"
#include "calx/NewOrder.h"
#include "calx/Rejected.h"

using namespace calx;

constexpr std::size_t MAX_FRAME = 4096;
constexpr std::uint16_t ENCODING_TYPE = 0xCAFE;

// The schema's framingHeader on a little-endian machine. The tool generates no type that no message uses.
struct Framing {
    std::uint16_t frameLength;
    std::uint16_t encodingType;
};

class Connection {
public:
    Connection(const char *host, const char *port) {
        addrinfo wanted{}, *found;
        wanted.ai_socktype = SOCK_STREAM;
        if (getaddrinfo(host, port, &wanted, &found) != 0) throw std::runtime_error("unknown host or port");
        fd = socket(found->ai_family, SOCK_STREAM, 0);
        bool isConnected = connect(fd, found->ai_addr, found->ai_addrlen) == 0;
        freeaddrinfo(found);
        if (!isConnected) throw std::runtime_error("cannot connect");
        int on = 1;
        setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    }

    ~Connection() { close(fd); }

    // Sends a message whose fields are zero, except those that fill sets.
    template <typename Message, typename Fill>
    void send(Fill fill) {
        char frame[MAX_FRAME] = {};
        Message message;
        message.wrapAndApplyHeader(frame, sizeof(Framing), sizeof frame);
        fill(message);
        auto length = static_cast<std::uint16_t>(message.sbePosition());
        Framing framing{length, ENCODING_TYPE};
        std::memcpy(frame, &framing, sizeof framing);
        if (write(fd, frame, length) != length) throw std::runtime_error("cannot write");
    }

    // Waits for the next message, and returns its template.
    std::uint16_t receive() {
        readFully(0, sizeof(Framing));
        Framing framing;
        std::memcpy(&framing, in, sizeof framing);
        std::size_t length = framing.frameLength;
        if (length < BODY || length > sizeof in) throw std::runtime_error("not a frame");
        readFully(sizeof(Framing), length);
        return header().templateId();
    }

    template <typename Message>
    Message received() {
        Message message;
        message.wrapForDecode(in, BODY, header().blockLength(), header().version(), sizeof in);
        return message;
    }

private:
    static constexpr std::size_t BODY = sizeof(Framing) + MessageHeader::encodedLength();

    MessageHeader header() { return {in + sizeof(Framing), MessageHeader::encodedLength()}; }

    void readFully(std::size_t from, std::size_t to) {
        if (recv(fd, in + from, to - from, MSG_WAITALL) != static_cast<ssize_t>(to - from)) {
            throw std::runtime_error("the connection was closed");
        }
    }

    int fd;
    char in[MAX_FRAME];
};

static std::string environment(const char *name) {
    const char *value = std::getenv(name);
    if (value == nullptr) throw std::runtime_error(std::string("set ") + name);
    return value;
}

static int trade(Connection &venue, const std::string &symbol, std::int64_t limitMicros) {
    venue.send<Logon>([](Logon &logon) {
        logon.session(1).heartbeatSeconds(30);
        logon.putKeyId(environment("CALX_CLIENT_ID")).putProof(environment("CALX_CLIENT_SECRET"));
    });
    std::int32_t instrumentId = 0;
    std::int64_t tickMicros = 0;
    while (true) {
        auto templateId = venue.receive();
        if (templateId == Instrument::sbeTemplateId()) {
            auto instrument = venue.received<Instrument>();
            if (instrument.getSymbolAsString() == symbol) {
                instrumentId = instrument.instrumentId();
                tickMicros = instrument.tickMicros();
            }
        } else if (templateId == LogonAccepted::sbeTemplateId()) {
            if (instrumentId == 0) throw std::runtime_error("the venue does not list " + symbol);
            auto request = venue.received<LogonAccepted>().lastRequest() + 1;
            venue.send<NewOrder>([&](NewOrder &order) {
                order.request(request).instrumentId(instrumentId).side(Side::BUY).orderType(OrderType::LIMIT);
                order.priceTicks(limitMicros / tickMicros).quantityLots(1).timeInForce(TimeInForce::IMMEDIATE_OR_CANCEL);
            });
        } else if (templateId == Execution::sbeTemplateId()) {
            auto fill = venue.received<Execution>();
            std::cout << "filled " << fill.quantityLots() << " at " << fill.priceTicks() << " ticks\n";
        } else if (templateId == Applied::sbeTemplateId()) {
            std::cout << "order " << venue.received<Applied>().orderId() << " is done\n";
            venue.send<Logout>([](Logout &logout) { logout.reason(LogoutReason::REQUESTED); });
        } else if (templateId == Rejected::sbeTemplateId()) {
            throw std::runtime_error("rejected: " + venue.received<Rejected>().getTextAsString());
        } else if (templateId == Logout::sbeTemplateId()) {
            auto logout = venue.received<Logout>();
            if (logout.reason() != LogoutReason::REQUESTED) throw std::runtime_error(logout.getTextAsString());
            return 0;
        }
    }
}

int main(int count, char **arguments) {
    try {
        if (count != 5) throw std::runtime_error("usage: trade HOST PORT SYMBOL LIMIT_MICROS");
        Connection venue(arguments[1], arguments[2]);
        return trade(venue, arguments[3], std::stoll(arguments[4]));
    } catch (const std::exception &e) {
        std::cerr << "trade: " << e.what() << '\n';
        return 1;
    }
}
