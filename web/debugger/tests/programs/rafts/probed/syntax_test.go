package probed

import (
	"fmt"
	"hash/crc32"
	"testing"
	"time"
)

func TestSyntax(t *testing.T) {
	text := fmt.Sprint(all())
	first(nil)
	time.Sleep(time.Duration(crc32.ChecksumIEEE([]byte(text))))
	t.Fatal(text)
}
