package time

import (
	"time/tzdata"
	_ "unsafe" // for go:linkname
)

//go:linkname playgroundPolls runtime.playgroundPolls
func playgroundPolls()

func playgroundLoadsZone() { tzdata.PlaygroundRegister() }
