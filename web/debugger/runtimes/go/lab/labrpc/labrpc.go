//go:build go1.21

// Package labrpc replaces the lab's network with the simulator's.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"log"

	"playground/lab/playground"
)

type ClientEnd = playground.Peer

// Marshall and Unmarshall came with the lab of 2026.
func Marshall(value any) []byte {
	var encoded bytes.Buffer
	if err := gob.NewEncoder(&encoded).Encode(value); err != nil {
		log.Fatalf("labrpc.Marshall: %v", err)
	}
	return encoded.Bytes()
}

func Unmarshall(encoded []byte, into any) {
	if err := gob.NewDecoder(bytes.NewReader(encoded)).Decode(into); err != nil {
		log.Fatalf("labrpc.Unmarshall: %v", err)
	}
}
