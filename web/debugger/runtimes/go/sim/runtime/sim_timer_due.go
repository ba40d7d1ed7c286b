package runtime

// The search's runtime has this file too.

import "unsafe"

// SimTimerDue takes a *time.Timer or a *time.Ticker. It returns the virtual time at which that fires, or -1.
func SimTimerDue(pointer unsafe.Pointer) (nanoseconds int64, isKnown bool) {
	// A program may copy a Timer, which leaves the runtime's part behind. But its channel points at that part.
	if channel := *(**hchan)(pointer); channel != nil && channel.timer != nil {
		return simDueTime(channel.timer), true
	}

	// Before Go 1.23, and for AfterFunc, there is no such pointer. The original is then a heap object of the right size.
	base, span, _ := findObject(uintptr(pointer), 0, 0)
	if base != uintptr(pointer) || span.elemsize != roundupsize(unsafe.Sizeof(timeTimer{}), false) {
		return 0, false
	}
	return simDueTime(&(*timeTimer)(pointer).timer), true
}
