#!/usr/bin/env python3
"""Raft with a receiving thread and a timer thread. The log counts from 0, so -1 means "no entry"."""

import json
import os
import random
import socket
import sys
import threading
import time
from dataclasses import dataclass
from enum import Enum
from typing import Any

USE_DISK = True
NO_OP = True
PRE_VOTE = False
READ_INDEX = False  # otherwise gets go through the log
FORWARD_REQUESTS = False  # otherwise followers redirect
FIXED_FIRST_LEADER = False
CLEAR_VOTE = False  # once the term has a leader
TRACK_IN_ENTRIES = False  # keeps `acks` and `committed` up to date
COMMIT_IF_ALL_HOLD = False  # even an entry of an earlier term
MAX_ENTRIES = 40

BROADCAST = "FFFF"
HEARTBEAT_INTERVAL = 0.12
MIN_TIMEOUT = 0.45

Packet = dict[str, Any]
State = Enum("State", ["FOLLOWER", "PRE_CANDIDATE", "CANDIDATE", "LEADER"])


@dataclass
class LogEntry:
    term: int
    command: str
    key: str = ""
    value: str = ""
    mid: str = ""
    acks: int = 0
    committed: bool = False


class RaftNode:
    def __init__(self, port: int, node_id: str, others: list[str]) -> None:
        self.port, self.node_id, self.others = port, node_id, others
        self.quorum = (len(others) + 1) // 2 + 1
        self.state = State.FOLLOWER
        self.current_term = 0
        self.my_vote: str | None = None
        self.election_over = False
        self.log_entries: list[LogEntry] = []
        self.last_committed = -1
        self.last_applied = -1
        self.database: dict[str, str] = {}
        self.leader_id = BROADCAST
        self.last_heard = self.next_heartbeat = 0.0
        self.supporters: list[str] = []
        self.next_to_send = {other: 0 for other in others}
        self.replicated = {other: -1 for other in others}
        self.read_round = 0
        self.confirmed_round = {other: 0 for other in others}
        self.reads: list[tuple[int, Packet]] = []  # gets, with the round that must confirm them
        self.in_flight: dict[str, tuple[int, Packet]] = {}  # requests in the log, with their term
        self.backlog: list[Packet] = []  # requests that wait for a sign of life from a leader
        self.lock = threading.Lock()
        self.path = f"state_{port}_{node_id}.json"
        self.sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.sock.bind(("localhost", 0))
        self.transmit(BROADCAST, "hello")
        self.restart_election_clock()
        if USE_DISK and os.path.exists(self.path):
            self.read_state()
        elif FIXED_FIRST_LEADER:
            # Everyone starts in term 1, so nobody can be elected in it.
            self.current_term, self.leader_id = 1, min(node_id, *others)
            self.write_state()
            if self.leader_id == node_id:
                time.sleep(HEARTBEAT_INTERVAL)  # the others must say hello before they get a message
                self.take_office()

    def write_state(self) -> None:
        if USE_DISK:
            saved = [self.current_term, self.my_vote, self.election_over, self.log_entries]
            with open(self.path + ".tmp", "w") as file:
                file.write(json.dumps(saved, default=vars))
                file.flush()
                os.fsync(file.fileno())
            os.replace(self.path + ".tmp", self.path)

    def read_state(self) -> None:
        with open(self.path) as file:
            self.current_term, self.my_vote, self.election_over, saved = json.load(file)
        self.log_entries = [LogEntry(**fields) for fields in saved]

    def transmit(self, dst: str, kind: str, **body: Any) -> None:
        packet = {"src": self.node_id, "dst": dst, "leader": self.leader_id, "type": kind, **body}
        self.sock.sendto(json.dumps(packet, default=vars).encode(), ("localhost", self.port))

    def rpc(self, dst: str, kind: str, **body: Any) -> None:
        self.transmit(dst, kind, current_term=self.current_term, **body)

    def receive_loop(self) -> None:
        while True:
            packet = json.loads(self.sock.recv(65535))
            with self.lock:
                if "current_term" in packet:
                    self.check_term(packet["current_term"])
                getattr(self, "handle_" + packet["type"])(packet)

    def timer_loop(self) -> None:
        while True:
            with self.lock:
                self.check_timers()
                due = self.next_heartbeat if self.state is State.LEADER else self.election_deadline
            time.sleep(min(max(due - time.monotonic(), 0.001), HEARTBEAT_INTERVAL))

    def check_timers(self) -> None:
        if self.state is State.LEADER:
            if time.monotonic() >= self.next_heartbeat:
                self.broadcast_appends()
                self.drain_backlog()
        elif time.monotonic() >= self.election_deadline:
            self.restart_election_clock()
            if PRE_VOTE:
                self.state, self.supporters = State.PRE_CANDIDATE, [self.node_id]
                self.canvass("pre_vote_request", next_term=self.current_term + 1)
            else:
                self.run_for_leader()

    def restart_election_clock(self) -> None:
        self.election_deadline = time.monotonic() + random.uniform(MIN_TIMEOUT, 2 * MIN_TIMEOUT)

    def check_term(self, seen: int) -> None:
        if seen > self.current_term:
            if self.state is State.LEADER:
                self.restart_election_clock()
            self.current_term, self.my_vote, self.election_over = seen, None, False
            self.state, self.leader_id = State.FOLLOWER, BROADCAST
            self.backlog += [request for _, request in self.reads]
            self.reads = []
            self.write_state()

    def term_at(self, index: int) -> int:
        return self.log_entries[index].term if 0 <= index < len(self.log_entries) else -1

    def log_end(self) -> tuple[int, int]:
        return self.term_at(len(self.log_entries) - 1), len(self.log_entries) - 1

    def canvass(self, kind: str, **body: Any) -> None:
        last_term, last_index = self.log_end()
        self.rpc(BROADCAST, kind, last_term=last_term, last_index=last_index, **body)

    def handle_pre_vote_request(self, packet: Packet) -> None:
        has_leader = self.state is State.LEADER or time.monotonic() < self.last_heard + MIN_TIMEOUT
        granted = not has_leader and (packet["last_term"], packet["last_index"]) >= self.log_end()
        self.rpc(packet["src"], "pre_vote_reply", granted=granted, next_term=packet["next_term"])

    def handle_pre_vote_reply(self, packet: Packet) -> None:
        if self.state is State.PRE_CANDIDATE and packet["granted"] and packet["next_term"] == self.current_term + 1:
            self.supporters = sorted({*self.supporters, packet["src"]})
            if len(self.supporters) >= self.quorum:
                self.restart_election_clock()
                self.run_for_leader()

    def run_for_leader(self) -> None:
        self.current_term += 1
        self.state, self.leader_id = State.CANDIDATE, BROADCAST
        self.my_vote, self.election_over, self.supporters = self.node_id, False, [self.node_id]
        self.write_state()
        self.canvass("vote_request")

    def handle_vote_request(self, packet: Packet) -> None:
        is_open = packet["current_term"] == self.current_term and not self.election_over
        can_vote = self.my_vote is None or self.my_vote == packet["src"]
        log_ok = (packet["last_term"], packet["last_index"]) >= self.log_end()
        granted = is_open and can_vote and log_ok
        if granted:
            self.my_vote = packet["src"]
            self.write_state()
            self.restart_election_clock()
        self.rpc(packet["src"], "vote_reply", granted=granted)

    def handle_vote_reply(self, packet: Packet) -> None:
        if self.state is not State.CANDIDATE or packet["current_term"] != self.current_term:
            return
        if packet["granted"] and packet["src"] not in self.supporters:
            self.supporters.append(packet["src"])
            if len(self.supporters) >= self.quorum:
                self.take_office()

    def take_office(self) -> None:
        self.state, self.leader_id = State.LEADER, self.node_id
        self.next_to_send = {other: len(self.log_entries) for other in self.others}
        self.replicated = {other: -1 for other in self.others}
        if NO_OP:
            self.log_entries.append(LogEntry(self.current_term, "noop"))
            self.write_state()
        self.broadcast_appends()
        self.drain_backlog()

    def broadcast_appends(self) -> None:
        self.next_heartbeat = time.monotonic() + HEARTBEAT_INTERVAL
        for other in self.others:
            self.send_append(other)

    def send_append(self, other: str) -> None:
        start = self.next_to_send[other]
        body = {"prev_index": start - 1, "prev_term": self.term_at(start - 1), "last_committed": self.last_committed}
        new_entries = self.log_entries[start : start + MAX_ENTRIES]
        self.rpc(other, "append_request", new_entries=new_entries, round=self.read_round, **body)

    def handle_append_request(self, packet: Packet) -> None:
        sender, prev_index = packet["src"], packet["prev_index"]
        if packet["current_term"] < self.current_term:
            self.rpc(sender, "append_nack", retry_from=prev_index + 1)
            return
        self.follow(sender)
        if self.term_at(prev_index) != packet["prev_term"]:
            self.rpc(sender, "append_nack", retry_from=self.start_of_conflict(prev_index))
        else:
            self.merge_entries(prev_index + 1, packet["new_entries"])
            last_new = prev_index + len(packet["new_entries"])
            self.last_committed = max(self.last_committed, min(packet["last_committed"], last_new))
            self.apply_committed()
            self.rpc(sender, "append_ack", acked_index=last_new, round=packet["round"])
        self.drain_backlog()

    def follow(self, sender: str) -> None:
        self.state, self.leader_id, self.last_heard = State.FOLLOWER, sender, time.monotonic()
        self.restart_election_clock()
        if CLEAR_VOTE and not self.election_over:
            self.my_vote, self.election_over = None, True
            self.write_state()

    def start_of_conflict(self, index: int) -> int:
        if index >= len(self.log_entries):
            return len(self.log_entries)
        return next(i for i, entry in enumerate(self.log_entries) if entry.term == self.term_at(index))

    def merge_entries(self, start: int, new_entries: list[Packet]) -> None:
        for index, fields in enumerate(new_entries, start):
            if self.term_at(index) != fields["term"]:
                del self.log_entries[index:]
                self.log_entries.append(LogEntry(**fields))
        if new_entries:
            self.write_state()

    def handle_append_nack(self, packet: Packet) -> None:
        other = packet["src"]
        retry_from = max(packet["retry_from"], self.replicated[other] + 1)
        is_current = self.state is State.LEADER and packet["current_term"] == self.current_term
        if is_current and retry_from < self.next_to_send[other]:
            self.next_to_send[other] = retry_from
            self.send_append(other)

    def handle_append_ack(self, packet: Packet) -> None:
        if self.state is not State.LEADER or packet["current_term"] != self.current_term:
            return
        other, acked = packet["src"], packet["acked_index"]
        if acked > self.replicated[other]:
            self.replicated[other], self.next_to_send[other] = acked, acked + 1
            self.update_commit()
            if acked + 1 < len(self.log_entries):
                self.send_append(other)
        if self.reads:
            self.confirmed_round[other] = max(self.confirmed_round[other], packet["round"])
            self.answer_reads()

    def update_commit(self) -> None:
        for index in range(self.last_committed + 1, len(self.log_entries)):
            entry = self.log_entries[index]
            acks = 1 + len([other for other in self.others if self.replicated[other] >= index])
            if TRACK_IN_ENTRIES:
                entry.acks = acks
            all_hold = COMMIT_IF_ALL_HOLD and acks == len(self.others) + 1
            if all_hold or (acks >= self.quorum and entry.term == self.current_term):
                self.last_committed = index
        self.apply_committed()

    def apply_committed(self) -> None:
        while self.last_applied < self.last_committed:
            self.last_applied += 1
            entry = self.log_entries[self.last_applied]
            if TRACK_IN_ENTRIES:
                entry.committed = True
            if entry.command == "put":
                self.database[entry.key] = entry.value
            if entry.mid in self.in_flight:
                self.answer(self.in_flight.pop(entry.mid)[1])
            # An entry of an earlier term can no longer be committed, so its request can be tried again.
            for mid in [mid for mid, (term, _) in self.in_flight.items() if term < entry.term]:
                self.backlog.append(self.in_flight.pop(mid)[1])

    def answer(self, request: Packet) -> None:
        body = {"value": self.database.get(request["key"], "")} if request["type"] == "get" else {}
        self.transmit(request["src"], "ok", MID=request["MID"], **body)

    def answer_reads(self) -> None:
        confirmed = sorted(self.confirmed_round.values(), reverse=True)[self.quorum - 2]
        while self.reads and self.reads[0][0] <= confirmed:
            self.answer(self.reads.pop(0)[1])

    def handle_get(self, request: Packet) -> None:
        if self.state is not State.LEADER:
            self.backlog.append(request)
        elif READ_INDEX and self.term_at(self.last_committed) == self.current_term:
            self.read_round += 1
            self.reads.append((self.read_round, request))
            self.broadcast_appends()
        else:
            self.propose(request)

    def handle_put(self, request: Packet) -> None:
        if self.state is not State.LEADER:
            self.backlog.append(request)
        else:
            self.propose(request)

    def handle_forward(self, packet: Packet) -> None:
        self.backlog.append(packet["request"])
        if self.state is State.LEADER:
            self.drain_backlog()

    def propose(self, request: Packet) -> None:
        mid = request["MID"]
        if FORWARD_REQUESTS and any(entry.mid == mid for entry in self.log_entries):
            return  # the network repeated a forwarded request
        entry = LogEntry(self.current_term, request["type"], request["key"], request.get("value", ""), mid)
        self.log_entries.append(entry)
        self.write_state()
        self.in_flight[mid] = (self.current_term, request)
        self.broadcast_appends()

    def drain_backlog(self) -> None:
        requests, self.backlog = self.backlog, []
        for request in requests:
            if self.state is State.LEADER:
                getattr(self, "handle_" + request["type"])(request)
            elif FORWARD_REQUESTS:
                self.transmit(self.leader_id, "forward", request=request)
            else:
                self.transmit(request["src"], "redirect", MID=request["MID"])


if __name__ == "__main__":
    node = RaftNode(int(sys.argv[1]), sys.argv[2], sys.argv[3:])
    threading.Thread(target=node.timer_loop, daemon=True).start()
    receiver = threading.Thread(target=node.receive_loop)
    receiver.start()
    receiver.join()
