// Verifies a Calx receipt with Go's own transparency log packages, and prints its disclosed fields.
//
//	go run ./receipt VERIFIER_KEY FILE
package main

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

const saltBytes = 16

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// open returns the leaf's data, which are the commitments of all fields, and the disclosed fields.
func open(entry []byte) (data []byte, fields []string) {
	for len(entry) > 0 {
		length := binary.BigEndian.Uint32(entry)
		entry = entry[4:]
		if length == 0 {
			data, entry = append(data, entry[:sha256.Size]...), entry[sha256.Size:]
			continue
		}
		commitment := sha256.Sum256(entry[:length])
		data, fields = append(data, commitment[:]...), append(fields, string(entry[saltBytes:length]))
		entry = entry[length:]
	}
	return data, fields
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: go run ./receipt VERIFIER_KEY FILE")
	}
	verifier := must(note.NewVerifier(os.Args[1]))
	proof, checkpoint, _ := strings.Cut(string(must(os.ReadFile(os.Args[2]))), "\n\n")
	head := strings.Split(must(note.Open([]byte(checkpoint), note.VerifierList(verifier))).Text, "\n")
	lines := strings.Split(proof, "\n")
	if lines[0] != "c2sp.org/tlog-proof@v1" || head[0] != verifier.Name() {
		log.Fatal("not a receipt of this log")
	}
	data, fields := open(must(base64.StdEncoding.DecodeString(strings.TrimPrefix(lines[1], "extra "))))
	index := must(strconv.ParseInt(strings.TrimPrefix(lines[2], "index "), 10, 64))
	var path tlog.RecordProof
	for _, line := range lines[3:] {
		path = append(path, must(tlog.ParseHash(line)))
	}
	size, root := must(strconv.ParseInt(head[1], 10, 64)), must(tlog.ParseHash(head[2]))
	if err := tlog.CheckRecord(path, size, root, index, tlog.RecordHash(data)); err != nil {
		log.Fatal(err)
	}
	fmt.Println(strings.Join(fields, "\n"))
}
