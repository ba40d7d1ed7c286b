package main

import (
	"slices"
	"testing"
)

func TestLibraryCallsThatChangeAFieldAreWrites(t *testing.T) {
	const source = `package shardkv

import "maps"

func (kv *ShardKV) install(shard map[string]string) {
	maps.Copy(kv.data, shard)
	delete(kv.missing, 1)
	maps.Equal(kv.old, shard)
}
`
	var writes []string
	for _, one := range prepareProbing(map[string]string{"server.go": source}, probingRequest{ReadsValues: true}).Sites {
		writes = append(writes, one.Writes...)
	}

	if !slices.Equal(writes, []string{"kv.data", "kv.missing"}) {
		t.Fatal(writes)
	}
}
