// The messages of a small service with versions, only for tests. In a lab they lie in kvsrv1/rpc.
package rpc

type (
	Err      string
	Tversion uint64
)

const (
	OK             = "OK"
	ErrNoKey       = "ErrNoKey"
	ErrVersion     = "ErrVersion"
	ErrMaybe       = "ErrMaybe"
	ErrWrongLeader = "ErrWrongLeader"
)

type Args struct {
	IsPut      bool
	Key, Value string
	Version    Tversion
}

type Reply struct {
	Value   string
	Version Tversion
	Err     Err
}
