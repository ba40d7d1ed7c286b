package time

import "runtime"

// SimNow replaces Now in prints. It does not move the clock, so a print changes no later reading.
func SimNow() Time {
	runtime.SimBeginQuiet()
	defer runtime.SimEndQuiet()
	return Now()
}

func SimSince(t Time) Duration { return SimNow().Sub(t) }

func SimUntil(t Time) Duration { return t.Sub(SimNow()) }
