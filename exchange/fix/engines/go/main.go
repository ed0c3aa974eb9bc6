// A QuickFIX/Go initiator for ForeignEnginesTest: sends what standard input says and prints what arrives.
// Input lines are "SenderCompID MsgType tag=value ...".
package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"github.com/quickfixgo/quickfix"
)

type client struct{ settings *quickfix.Settings }

func (client) OnCreate(quickfix.SessionID) {}

func (client) OnLogon(id quickfix.SessionID) { fmt.Println(id.SenderCompID, "logon", "") }

func (client) OnLogout(id quickfix.SessionID) { fmt.Println(id.SenderCompID, "logout", "") }

func (c client) ToAdmin(message *quickfix.Message, id quickfix.SessionID) {
	if message.IsMsgTypeOf("A") {
		message.Body.SetString(553, must(c.settings.GlobalSettings().Setting("Username")))
		message.Body.SetString(554, must(c.settings.GlobalSettings().Setting("Password")))
	}
	fmt.Println(id.SenderCompID, "sent", message)
}

func (client) ToApp(*quickfix.Message, quickfix.SessionID) error { return nil }

func (client) FromAdmin(message *quickfix.Message, id quickfix.SessionID) quickfix.MessageRejectError {
	fmt.Println(id.SenderCompID, "admin", message)
	return nil
}

func (client) FromApp(message *quickfix.Message, id quickfix.SessionID) quickfix.MessageRejectError {
	fmt.Println(id.SenderCompID, "app", message)
	return nil
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// The only repeating groups that the test sends have one field an entry.
func build(msgType string, fields []string) *quickfix.Message {
	message := quickfix.NewMessage()
	message.Header.SetString(35, msgType)
	groups := map[quickfix.Tag]*quickfix.RepeatingGroup{}
	if msgType == "V" {
		groups[269] = quickfix.NewRepeatingGroup(267, quickfix.GroupTemplate{quickfix.GroupElement(269)})
		groups[55] = quickfix.NewRepeatingGroup(146, quickfix.GroupTemplate{quickfix.GroupElement(55)})
	}
	for _, field := range fields {
		number, value, _ := strings.Cut(field, "=")
		tag := quickfix.Tag(must(strconv.Atoi(number)))
		if group, ok := groups[tag]; ok {
			group.Add().SetString(tag, value)
			message.Body.SetGroup(group)
		} else {
			message.Body.SetString(tag, value)
		}
	}
	return message
}

func main() {
	settings := must(quickfix.ParseSettings(must(os.Open(os.Args[1]))))
	initiator := must(quickfix.NewInitiator(
		client{settings}, quickfix.NewMemoryStoreFactory(), settings, quickfix.NewNullLogFactory()))
	check(initiator.Start())
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text())
		for id := range settings.SessionSettings() {
			if id.SenderCompID == words[0] {
				check(quickfix.SendToTarget(build(words[1], words[2:]), id))
				fmt.Println(id.SenderCompID, "queued", "")
			}
		}
	}
	initiator.Stop()
}
