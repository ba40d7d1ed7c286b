package names

import "testing"

func TestEachGuessTakesTheUsualNamesAndNoOthers(t *testing.T) {
	for _, row := range []struct {
		guess           func(string) bool
		fitting, others []string
	}{
		{IsError, []string{"ErrWrongGroup", "ERR_TIMEOUT", "Err_2"}, []string{"Err", "Errors", "ErrX", "ErrNo key", "OK"}},
		{MayChangeArguments, []string{"delete", "Decode"}, []string{"Encode"}},
		{MayHoldErrorCode, []string{"Err", "Status_Code"}, []string{"Value"}},
		{MayHoldSnapshotIndex, []string{"LastIncludedIndex"}, []string{"SnapshotTerm"}},
		{IsOnlyUsed, []string{"Raft", "Logger"}, []string{"KVServer"}},
		{IsAboutShards, []string{".config.Num", ".shards.Status"}, []string{".maxraftstate", ".shards.seqNum"}},
	} {
		for _, name := range row.fitting {
			if !row.guess(name) {
				t.Errorf("%q is not accepted", name)
			}
		}
		for _, name := range row.others {
			if row.guess(name) {
				t.Errorf("%q is accepted", name)
			}
		}
	}
}
