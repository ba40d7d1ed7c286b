package runtime

import _ "unsafe" // for go:linkname

// simStream is a SplitMix64 generator.
type simStream uint64

var (
	// simSchedule makes the scheduler's choices, and simProgram feeds math/rand and crypto/rand.
	simSchedule, simProgram simStream
	// simAside serves the runtime's own goroutines and quiet code, which must not disturb the other two.
	simAside simStream
	// simBootstrap ignores the seed, since the runtime needs it before it can read the environment.
	simBootstrap simStream
)

func simSeed(seed uint64) {
	stream := simStream(seed)
	simMaps.seed = stream.next()
	simSchedule = simStream(stream.next())
	simProgram = simStream(stream.next())
}

//go:nosplit
func simMix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

//go:nosplit
func (s *simStream) next() uint64 {
	*s += 0x9e3779b97f4a7c15
	return simMix(uint64(*s))
}

func (s *simStream) below(limit int64) int64 { return int64(s.next() % uint64(limit)) }

func (s *simStream) chance(outOf1000 int64) bool { return s.below(1000) < outOf1000 }

func (s *simStream) oneOf(choices ...int64) int64 { return choices[s.below(int64(len(choices)))] }

// SimRandom is the source of math/rand and crypto/rand.
//
//go:linkname SimRandom
func SimRandom() uint64 {
	if simIsQuiet() {
		return simAside.next()
	}
	return simProgram.next()
}

// simSelectOrder shuffles the cases of a select.
func simSelectOrder(limit uint32) uint32 {
	if simIsQuiet() {
		return uint32(simAside.below(int64(limit)))
	}
	return uint32(simSchedule.below(int64(limit)))
}
