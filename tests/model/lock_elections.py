"""Rule 8: who gets a vote, who may campaign, and when a leader yields to a higher lock (trace-format.md 8)."""

from typing import NamedTuple

from lock_parts import NO_POSITION, Position
from raft_rules import expect


class Request(NamedTuple):
    """A request for a vote or pre-vote that the next batch answers."""

    sender: int
    reply: str
    may_grant: bool
    must_grant: bool
    proof: Position  # the commit proof that its sender must be shown


def lock_in(message):
    return Position(*message.get("lock", (0, 0)))


class LockElections:
    """The part of Voter that judges votes, campaigns and the end of a leadership."""

    def start_elections(self):
        self.clock = 0
        self.requests = []
        self.begin_leading()

    def begin_leading(self):
        self.led_since = self.waits_since = self.clock
        self.elected_with = self.lock
        self.answered = {}       # by node: the tick of its last answer
        self.is_outranked = False
        self.staged = {}         # by voter: how far it says that it has received a certificate's entries

    def may_elect(self, message):
        last = Position(*message["last"])
        if self.lock == lock_in(message) == NO_POSITION or not self.uses_locks():  # rule 11
            return last.rank >= max(self.log.last.rank, Position(*self.state.get("promised", (0, 0))).rank)
        return lock_in(message).rank >= self.lock.rank and last.index >= self.commit

    def hear_of_election(self, line, before):
        message = line["message"]
        kind, sender = message["type"], message["from"]
        if line["result"] != "ok":
            return
        if kind in ("pre_vote_request", "vote_request"):
            self.note_request(message, before)
        elif message["term"] != self.state["term"]:
            return
        elif kind == "vote_reply" and message["granted"]:
            self.votes.add(sender)
        elif before["role"] == "leader":
            self.hear_as_leader(message)

    def note_request(self, message, before):
        may_grant = self.may_elect(message)
        is_free = before["leader"] in (None, message["from"]) and message["term"] > before["term"]
        reply = message["type"].replace("request", "reply")
        proof = self.proof if message["type"] == "pre_vote_request" else NO_POSITION
        self.requests.append(Request(message["from"], reply, may_grant, may_grant and is_free, proof))

    def hear_as_leader(self, message):
        kind, sender = message["type"], message["from"]
        if kind in ("append_reply", "heartbeat_reply"):
            self.answered[sender] = self.clock
        if sender not in self.counted().nodes:
            return
        if kind == "sign_reply" and lock_in(message).rank > self.lock.rank:
            self.is_outranked = True
        if kind == "append_reply" and not message["accepted"]:
            received = min(message["hint"][0], self.log.last.index)  # or a liar could go on for ever
            if message["hint"][0] > message["prev"] and received > max(self.commit, self.staged.get(sender, 0)):
                self.staged[sender], self.waits_since = received, self.clock

    def judge_election_messages(self, messages):
        for message in messages:
            if message["type"] in ("pre_vote_request", "vote_request"):
                expect(lock_in(message).rank <= self.lock.rank, "rule 8: a candidate names no lock above its own",
                       self.lock, message)
            if message["type"] not in ("pre_vote_reply", "vote_reply"):
                continue
            asked = [request for request in self.requests if request[:2] == (message["to"], message["type"])]
            if message["granted"]:
                expect(any(request.may_grant for request in asked), "rule 8: votes compare locks", "a refusal", message)
            else:
                expect(not all(request.must_grant for request in asked), "rule 8: votes compare locks", "a grant", message)
            shown = [Position(*other["proof"]["position"]).rank for other in messages
                     if other["type"] == "proof_notice" and other["to"] == message["to"]]
            due = min(request.proof.rank for request in asked)
            expect(max(shown, default=(0, 0)) >= due, "rule 8: a voter shows a candidate its commit proof", due, shown)

    def judge_role(self, line, before):
        role = self.state["role"]
        if before["role"] == "leader":
            if line["input"] == "tick":
                self.judge_leaders_tick(role == "leader")
        elif role != before["role"] and role != "follower":
            expect(self.log.holds(self.lock), "rule 8: a candidate holds the entries of its lock", self.lock, self.log.last)
            if role == "leader":
                expect(self.counted().have_quorum(self.votes), "rule 9: a quorum of the voters that count elects", self.counted(),
                       sorted(self.votes))
                self.begin_leading()

    def judge_leaders_tick(self, stays):
        now, timeout = self.clock + 1, self.options["election_ticks"]
        has_committed = self.log.at(self.commit).term == self.state["term"]
        must_yield = self.is_outranked and not has_committed and now - self.waits_since >= 2 * timeout
        if stays:
            expect(not must_yield, "rule 8: a leader that cannot commit yields to a higher lock", "follower", "leader")
            return
        voters = self.log.steps[-1][1]  # check-quorum asks the newest ones, as in plain Raft
        heard = [node for node in voters.nodes if node == self.id or now - self.answered.get(node, self.led_since) < timeout]
        disk_hangs = self.writes and now - self.writes[0].tick >= timeout
        expect(not voters.have_quorum(heard) or disk_hangs or must_yield,
               "rule 8: a leader yields only to a voter's higher lock, and not while a voter receives entries",
               "leader", "follower")
