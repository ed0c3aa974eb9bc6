// A QuickFIX C++ initiator for ForeignEnginesTest: sends what standard input says and prints what arrives.
// Input lines are "SenderCompID MsgType tag=value ...".
#include <iostream>
#include <mutex>
#include <sstream>

#include <quickfix/Application.h>
#include <quickfix/FileStore.h>
#include <quickfix/Session.h>
#include <quickfix/SessionSettings.h>
#include <quickfix/SocketInitiator.h>

namespace {

void print(const std::string& what, const FIX::SessionID& id, const std::string& text) {
  static std::mutex lock;
  std::lock_guard<std::mutex> guard(lock);
  std::cout << id.getSenderCompID().getString() << ' ' << what << ' ' << text << std::endl;
}

class Client : public FIX::NullApplication {
 public:
  explicit Client(const FIX::SessionSettings& settings) : settings_(settings) {}

  void onLogon(const FIX::SessionID& id) override { print("logon", id, ""); }

  void onLogout(const FIX::SessionID& id) override { print("logout", id, ""); }

  void toAdmin(FIX::Message& message, const FIX::SessionID& id) override {
    if (message.getHeader().getField(35) == "A") {
      message.setField(553, settings_.get(id).getString("Username"));
      message.setField(554, settings_.get(id).getString("Password"));
    }
    print("sent", id, message.toString());
  }

  void fromAdmin(const FIX::Message& message, const FIX::SessionID& id) noexcept override {
    print("admin", id, message.toString());
  }

  void fromApp(const FIX::Message& message, const FIX::SessionID& id) noexcept override {
    print("app", id, message.toString());
  }

 private:
  const FIX::SessionSettings& settings_;
};

// The only repeating groups that the test sends have one field an entry.
void add(FIX::Message& message, const std::string& type, int tag, const std::string& value) {
  if (type == "V" && (tag == 269 || tag == 55)) {
    FIX::Group entry(tag == 269 ? 267 : 146, tag);
    entry.setField(tag, value);
    message.addGroup(entry);
  } else {
    message.setField(tag, value);
  }
}

}  // namespace

int main(int, char** arguments) {
  FIX::SessionSettings settings(arguments[1]);
  Client client(settings);
  FIX::FileStoreFactory store(settings);
  FIX::SocketInitiator initiator(client, store, settings);
  initiator.start();
  for (std::string line; std::getline(std::cin, line);) {
    std::istringstream words(line);
    std::string sender, type;
    words >> sender >> type;
    FIX::Message message;
    message.getHeader().setField(35, type);
    for (std::string field; words >> field;) {
      add(message, type, std::stoi(field), field.substr(field.find('=') + 1));
    }
    for (const FIX::SessionID& id : settings.getSessions()) {
      if (id.getSenderCompID().getString() == sender) {
        FIX::Session::sendToTarget(message, id);
        print("queued", id, "");
      }
    }
  }
  initiator.stop();
}
