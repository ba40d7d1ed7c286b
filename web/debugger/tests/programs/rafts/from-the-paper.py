"""The methods of the coding steps, written from the task texts and the paper alone."""

import json
import os

EVERYONE = "FFFF"
BATCH = 50


class Replica:
    def on_request_vote(self, msg: dict) -> None:
        mine = (self.log[-1]["term"], len(self.log) - 1)
        granted = (
            msg["term"] == self.term
            and self.voted_for in (None, msg["candidateId"])
            and (msg["lastLogTerm"], msg["lastLogIndex"]) >= mine
        )
        if granted:
            self.voted_for = msg["candidateId"]
            self.save()
            self.reset_timer()
        self.send(msg["candidateId"], "RequestVoteResponse", term=self.term, voteGranted=granted)

    def start_election(self) -> None:
        self.term += 1
        self.role = "candidate"
        self.leader = None
        self.voted_for = self.id
        self.votes = {self.id}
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

    def on_vote(self, msg: dict) -> None:
        if self.role != "candidate" or not msg["voteGranted"]:
            return
        self.votes.add(msg["src"])
        if self.is_majority(len(self.votes)):
            self.become_leader()

    def replicate(self) -> None:
        for peer in self.peers:
            self.send_entries(peer)
        self.reset_timer()

    def send_entries(self, peer: str) -> None:
        first = self.next_index[peer]
        self.send(
            peer,
            "AppendEntries",
            term=self.term,
            leaderId=self.id,
            prevLogIndex=first - 1,
            prevLogTerm=self.log[first - 1]["term"],
            entries=self.log[first : first + BATCH],
            leaderCommit=self.commit_index,
        )

    def on_append_entries(self, msg: dict) -> None:
        is_current = msg["term"] >= self.term
        success = False
        if is_current:
            self.role = "follower"
            self.leader = msg["leaderId"]
            self.reset_timer()
            self.redirected.clear()
            success = self.take_entries(msg)
        match = msg["prevLogIndex"] + len(msg["entries"]) if success else 0
        self.send(
            msg["leaderId"],
            "AppendEntriesResponse",
            term=self.term,
            success=success,
            matchIndex=match,
            rejectHint=self.commit_index,
        )
        if is_current:
            self.retry_waiting()

    def take_entries(self, msg: dict) -> bool:
        if not self.has(msg["prevLogIndex"], msg["prevLogTerm"]):
            return False
        index = msg["prevLogIndex"]
        for entry in msg["entries"]:
            index += 1
            if index < len(self.log) and self.log[index]["term"] != entry["term"]:
                del self.log[index:]
            if index == len(self.log):
                self.log.append(entry)
        self.save(msg["prevLogIndex"] + 1)
        if msg["leaderCommit"] > self.commit_index:
            self.commit(min(msg["leaderCommit"], index))
        return True

    def advance_commit(self) -> None:
        for n in range(len(self.log) - 1, self.commit_index, -1):
            copies = 1 + sum(match >= n for match in self.match_index.values())
            if self.log[n]["term"] == self.term and self.is_majority(copies):
                self.commit(n)
                return

    def commit(self, index: int) -> None:
        while self.commit_index < index:
            self.commit_index += 1
            entry = self.log[self.commit_index]
            if entry["op"] == "no_op":
                continue
            if entry["op"] == "put":
                self.store[entry["key"]] = entry["value"]
            for request in self.waiting:
                if request["MID"] == entry.get("MID"):
                    self.waiting.remove(request)
                    fields = {"MID": entry["MID"]}
                    if entry["op"] == "get":
                        fields["value"] = self.store.get(entry["key"], "")
                    self.send(request["src"], "ok", **fields)
                    break

    def load(self) -> None:
        if os.path.exists(f"{self.id}.json"):
            with open(f"{self.id}.json") as file:
                self.term, self.voted_for, self.log = json.load(file)

    def save(self, first: int | None = None) -> None:
        with open(f"{self.id}.tmp", "w") as file:
            json.dump([self.term, self.voted_for, self.log], file)
            file.flush()
            os.fsync(file.fileno())
        os.replace(f"{self.id}.tmp", f"{self.id}.json")

    def on_request(self, msg: dict) -> None:
        if self.leader not in (None, self.id):
            self.send(msg["src"], "redirect", MID=msg["MID"])
            self.redirected.add(msg["src"])
            return
        if all(request["MID"] != msg["MID"] for request in self.waiting):
            self.waiting.append(msg)
        is_new = all(entry.get("MID") != msg["MID"] for entry in self.log)
        if self.role == "leader" and is_new:
            self.append({"op": msg["type"], "key": msg["key"], "value": msg.get("value"), "MID": msg["MID"]})
