// Verifies a Calx proof of liabilities, with another implementation of ristretto255 than the prover's. Unaudited.
//
//	go run ./liabilities FILE
package main

import (
	"bytes"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"

	group "github.com/gtank/ristretto255"
	"golang.org/x/mod/sumdb/tlog"
)

const bits = 62

type hidden struct{ Owner, Commitment, Proof []byte }

type liabilities struct {
	Label    string
	Assets   uint64 `json:"assets_micros"`
	Root     []byte
	Balances []hidden
	Surplus  []byte `json:"surplus_proof"`
}

var h = group.NewElement().FromUniformBytes(hash([]byte("calx/liabilities/v1/H")))

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func hash(parts ...[]byte) []byte {
	sum := sha512.Sum512(slices.Concat(parts...))
	return sum[:]
}

func point(encoded []byte) *group.Element {
	p := group.NewElement()
	check(p.Decode(encoded))
	return p
}

func scalar(encoded []byte) *group.Scalar {
	s := group.NewScalar()
	check(s.Decode(encoded))
	return s
}

func root(balances []hidden) tlog.Hash {
	if len(balances) == 1 {
		return tlog.RecordHash(slices.Concat(balances[0].Owner, balances[0].Commitment))
	}
	split := 1
	for 2*split < len(balances) {
		split *= 2
	}
	return tlog.NodeHash(root(balances[:split]), root(balances[split:]))
}

func inRange(statement []byte, commitment *group.Element, proof []byte) bool {
	if len(proof) != bits*4*32 {
		return false
	}
	word := func(i int) []byte { return proof[32*i : 32*i+32] }
	context := hash(statement, proof[:32*bits])
	sum := group.NewElement().Zero()
	for i := bits - 1; i >= 0; i-- {
		key := point(word(i))
		sum.Add(sum, sum).Add(sum, key)
		first := scalar(word(bits + 3*i))
		e := first
		for branch := range 2 {
			nonce := group.NewElement().VarTimeMultiScalarMult(
				[]*group.Scalar{scalar(word(bits + 3*i + 1 + branch)), group.NewScalar().Negate(e)}, []*group.Element{h, key})
			e = group.NewScalar().FromUniformBytes(hash(context, []byte{byte(i), byte(branch)}, nonce.Encode(nil)))
			key.Subtract(key, group.NewElement().Base())
		}
		if e.Equal(first) != 1 {
			return false
		}
	}
	return sum.Equal(commitment) == 1
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: go run ./liabilities FILE")
	}
	file, err := os.ReadFile(os.Args[1])
	check(err)
	var l liabilities
	check(json.Unmarshal(file, &l))
	if len(l.Balances) == 0 {
		log.Fatal("no balances")
	}
	if r := root(l.Balances); !bytes.Equal(r[:], l.Root) {
		log.Fatal("the balances do not have this root")
	}
	statement := sha256.Sum256(slices.Concat(
		[]byte("calx/liabilities/v1"), l.Root, binary.BigEndian.AppendUint64(nil, l.Assets), []byte(l.Label)))
	assets := make([]byte, 32)
	binary.LittleEndian.PutUint64(assets, l.Assets)
	surplus := group.NewElement().ScalarBaseMult(scalar(assets))
	for i, balance := range l.Balances {
		if !inRange(statement[:], point(balance.Commitment), balance.Proof) {
			log.Fatalf("invalid range proof of balance %d", i)
		}
		surplus.Subtract(surplus, point(balance.Commitment))
	}
	if !inRange(statement[:], surplus, l.Surplus) {
		log.Fatal("invalid range proof of the surplus")
	}
	fmt.Printf("%d balances are covered by %d micros\n", len(l.Balances), l.Assets)
}
