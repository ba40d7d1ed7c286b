//go:build !go1.25

package runtime

// simRunTimers fires the timers that are due, and returns the time of the next one, or 0.
func simRunTimers(pp *p) int64 {
	_, next, _ := pp.timers.check(0)
	return next
}
