#!/usr/bin/env python3
"""A key-value store on Raft. Start it as: replica.py PORT ID OTHER_ID..."""

import json
import os
import random
import select
import socket
import sys
import time
from typing import Any

Message = dict[str, Any]

EVERYONE = "FFFF"
HEARTBEAT = 0.15  # seconds
BATCH = 50  # entries that fit into a datagram


class Replica:
    def __init__(self, port: int, id: str, peers: list[str]) -> None:
        self.role = "follower"
        self.term = 0
        self.voted_for: str | None = None
        self.leader: str | None = None
        self.log: list[Message] = [{"term": 0}]  # entries count from 1
        self.commit_index = 0
        self.store: dict[str, str] = {}
        self.votes: set[str] = set()
        self.next_index: dict[str, int] = {}
        self.match_index: dict[str, int] = {}
        self.waiting: list[Message] = []  # requests without an answer
        self.redirected: set[str] = set()  # clients, since the last heartbeat
        self.id, self.peers, self.port = id, peers, port
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind(("localhost", 0))
        self.send(EVERYONE, "hello")
        self.load()
        self.reset_timer()

    def run(self) -> None:
        while True:
            timeout = self.deadline - time.time()
            if timeout <= 0:
                self.tick()
            elif select.select([self.socket], [], [], timeout)[0]:
                self.receive(json.loads(self.socket.recv(65535)))

    def send(self, dst: str, type: str, **fields: Any) -> None:
        leader = self.leader or EVERYONE
        head = {"src": self.id, "dst": dst, "leader": leader, "type": type}
        data = json.dumps(head | fields).encode()
        self.socket.sendto(data, ("localhost", self.port))

    def reset_timer(self) -> None:
        leads = self.role == "leader"
        wait = HEARTBEAT if leads else random.uniform(0.6, 1.0)
        self.deadline = time.time() + wait

    def tick(self) -> None:
        if self.role == "leader":
            self.replicate()
        else:
            self.start_election()

    def receive(self, msg: Message) -> None:
        if msg.get("term", 0) > self.term:  # §5.1
            has_led = self.role == "leader"
            self.role, self.term = "follower", msg["term"]
            self.voted_for = self.leader = None
            self.save()
            # Others keep their timer, or a hopeless candidate could stall them.
            if has_led:
                self.reset_timer()
        is_current = msg.get("term") == self.term
        if msg["type"] in ("get", "put"):
            if self.role != "leader" and msg["src"] in self.redirected:
                self.waiting.append(msg)  # it is back: the leader may be dead
            else:
                self.on_request(msg)
        elif msg["type"] == "RequestVote":
            self.on_request_vote(msg)
        elif msg["type"] == "RequestVoteResponse" and is_current:
            self.on_vote(msg)
        elif msg["type"] == "AppendEntries":
            self.on_append_entries(msg)
        elif msg["type"] == "AppendEntriesResponse" and is_current:
            self.on_append_response(msg)

    def is_majority(self, count: int) -> bool:
        return 2 * count > len(self.peers) + 1

    # Elections (§5.2)

    def start_election(self) -> None:
        # with elections
        self.role, self.term = "candidate", self.term + 1
        self.voted_for, self.votes, self.leader = self.id, {self.id}, None
        self.save()
        self.reset_timer()
        self.send(
            EVERYONE,
            "RequestVote",
            term=self.term,
            candidateId=self.id,
            lastLogIndex=len(self.log) - 1,
            lastLogTerm=self.log[-1]["term"],
        )
        # without
        # # TODO: start a new term and ask for votes.
        # # For now the lowest ID always leads.
        # self.term, self.leader = 1, min(self.id, *self.peers)
        # self.reset_timer()
        # if self.leader == self.id:
        #     self.become_leader()
        # end

    def on_request_vote(self, msg: Message) -> None:
        # with elections
        mine = (self.log[-1]["term"], len(self.log) - 1)
        granted = (
            msg["term"] == self.term
            and self.voted_for in (None, msg["src"])
            and (msg["lastLogTerm"], msg["lastLogIndex"]) >= mine  # §5.4.1
        )
        if granted:
            self.voted_for = msg["src"]
            self.save()
            self.reset_timer()
        fields = {"term": self.term, "voteGranted": granted}
        self.send(msg["src"], "RequestVoteResponse", **fields)
        # without
        # pass  # TODO: vote once a term, for a log as new as ours.
        # end

    def on_vote(self, msg: Message) -> None:
        # with elections
        if self.role == "candidate" and msg["voteGranted"]:
            self.votes.add(msg["src"])
            if self.is_majority(len(self.votes)):
                self.become_leader()
        # without
        # pass  # TODO: count the votes, and lead with a majority.
        # end

    def become_leader(self) -> None:
        print("leads in term", self.term, flush=True)
        self.role, self.leader = "leader", self.id
        self.next_index = dict.fromkeys(self.peers, len(self.log))
        self.match_index = dict.fromkeys(self.peers, 0)
        self.append({"op": "no_op"})  # commits what earlier leaders left (§8)
        self.retry_waiting()

    # Replication (§5.3)

    def append(self, command: Message) -> None:
        self.log.append({"term": self.term, **command})
        self.save(len(self.log) - 1)
        self.replicate()
        self.advance_commit()

    def replicate(self) -> None:
        self.reset_timer()
        for peer in self.peers:
            self.send_entries(peer)

    def send_entries(self, peer: str) -> None:
        # with elections or replication
        first = self.next_index[peer]
        self.send(
            peer,
            "AppendEntries",
            term=self.term,
            leaderId=self.id,
            prevLogIndex=first - 1,
            prevLogTerm=self.log[first - 1]["term"],
            # with replication
            entries=self.log[first : first + BATCH],
            # without
            # entries=[],  # TODO: send what the peer lacks.
            # end
            leaderCommit=self.commit_index,
        )
        # without
        # pass  # TODO: send AppendEntries.
        # end

    def on_append_entries(self, msg: Message) -> None:
        success = msg["term"] == self.term
        if success:
            self.role, self.leader = "follower", msg["src"]
            self.reset_timer()
            success = self.take_entries(msg)
            self.redirected.clear()
            self.retry_waiting()
        self.send(
            msg["src"],
            "AppendEntriesResponse",
            term=self.term,
            success=success,
            matchIndex=msg["prevLogIndex"] + len(msg["entries"]),
            rejectHint=self.commit_index,
        )

    def take_entries(self, msg: Message) -> bool:
        # with replication
        index = msg["prevLogIndex"]
        if not self.has(index, msg["prevLogTerm"]):
            return False
        for entry in msg["entries"]:
            index += 1
            if not self.has(index, entry["term"]):
                self.log[index:] = [entry]
                self.save(index)
        self.commit(min(msg["leaderCommit"], index))
        # without
        # # TODO: check prevLogIndex, append the entries, and commit.
        # end
        return True

    def has(self, index: int, term: int) -> bool:
        return index < len(self.log) and self.log[index]["term"] == term

    def on_append_response(self, msg: Message) -> None:
        # with replication
        if self.role != "leader":
            return
        peer = msg["src"]
        if msg["success"]:
            match = max(self.match_index[peer], msg["matchIndex"])
            self.match_index[peer], self.next_index[peer] = match, match + 1
            self.advance_commit()
        elif self.next_index[peer] > msg["rejectHint"] + 1:
            self.next_index[peer] = msg["rejectHint"] + 1
            self.send_entries(peer)
        elif self.next_index[peer] > 1:
            self.next_index[peer] -= 1
        # without
        # pass  # TODO: update match_index and next_index.
        # end

    def advance_commit(self) -> None:
        # with replication
        for index in range(self.commit_index + 1, len(self.log)):
            copies = 1 + sum(m >= index for m in self.match_index.values())
            if self.is_majority(copies) and self.has(index, self.term):  # §5.4.2
                self.commit(index)
        # without
        # self.commit(len(self.log) - 1)  # TODO: wait for a majority.
        # end

    # Clients (§8)

    def on_request(self, msg: Message) -> None:
        if self.leader not in (None, self.id):
            self.redirected.add(msg["src"])
            self.send(msg["src"], "redirect", MID=msg["MID"])
            return
        self.waiting.append(msg)
        pending = [e.get("MID") for e in self.log[self.commit_index + 1 :]]
        if self.role == "leader" and msg["MID"] not in pending:
            # Gets go through the log too, so a deposed leader answers none.
            command = {k: msg[k] for k in ("key", "value", "MID") if k in msg}
            self.append({"op": msg["type"], **command})

    def retry_waiting(self) -> None:
        """Passes requests on, unless their entries may still be committed."""
        if self.waiting:
            pending = {e.get("MID") for e in self.log[self.commit_index :]}
            for msg in [m for m in self.waiting if m["MID"] not in pending]:
                self.waiting.remove(msg)
                self.on_request(msg)

    def commit(self, index: int) -> None:
        while self.commit_index < index:
            self.commit_index += 1
            entry = self.log[self.commit_index]
            if entry["op"] == "put":
                self.store[entry["key"]] = entry["value"]
            for msg in [m for m in self.waiting if m["MID"] == entry.get("MID")]:
                self.waiting.remove(msg)
                value = self.store.get(msg["key"], "")
                self.send(msg["src"], "ok", MID=msg["MID"], value=value)

    # Persistent state (Figure 2)

    def load(self) -> None:
        self.file = open(f"raft-{self.port}-{self.id}.jsonl", "a+")
        self.file.seek(0)
        for line in self.file:
            self.term, self.voted_for, first, entries = json.loads(line)
            self.log[first:] = entries

    def save(self, first: int | None = None) -> None:
        """Writes term, vote, and the log from index `first` on."""
        first = first or len(self.log)
        state = [self.term, self.voted_for, first, self.log[first:]]
        print(json.dumps(state), file=self.file, flush=True)
        os.fsync(self.file)


if __name__ == "__main__":
    Replica(int(sys.argv[1]), sys.argv[2], sys.argv[3:]).run()
