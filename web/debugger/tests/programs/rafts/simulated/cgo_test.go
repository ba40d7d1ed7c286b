//go:build cgo

package simulated

import "testing"

func TestNeedsCgo(t *testing.T) { t.Fatal("no leader") }
