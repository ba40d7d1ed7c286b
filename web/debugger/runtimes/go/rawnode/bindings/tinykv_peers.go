package raft

// PlaygroundSetPeers names the members as the course's tests do. Only the Raft's own package can.
func PlaygroundSetPeers(config *Config, peers []uint64) { config.peers = peers }
