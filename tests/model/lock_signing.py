"""When a voter signs ACK and LOCK, and when a signature may leave (rules 1, 3, 4, 9 and 10; trace-format.md 8)."""

from typing import NamedTuple

from lock_parts import Claim, Position
from raft_rules import expect


class Write(NamedTuple):
    """A batch on its way to the disk, and what the disk holds after it."""

    token: int
    tick: int
    entries: int
    lock: Position


class LockSigning:
    """The part of Voter that follows its disk, and judges its signatures."""

    def start_signing(self):
        self.durable, self.durable_lock = self.log.last.index, self.lock
        self.writes = []
        self.signatures = {}  # by signature: the claim
        self.needs = {}       # by claim: the lock that must be on the disk before the signature counts
        self.promise(self.log.last)

    # ---- the disk

    def handed_lock(self, line):
        """The lock that the disk holds after this batch."""
        if "store_lock" in line:
            return Position(*line["store_lock"])
        return self.writes[-1].lock if self.writes else self.durable_lock

    def handed_entries(self, line):
        if line["append"]:
            return line["append"][-1][0]
        return self.writes[-1].entries if self.writes else self.durable

    def hand_out(self, line):
        expect(self.handed_lock(line) == self.lock, "rule 6: a lock is written together with its entries", self.lock,
               self.handed_lock(line))
        if line["token"]:
            self.writes.append(Write(line["token"], self.clock, self.handed_entries(line), self.lock))

    def confirm(self, token):
        while self.writes and self.writes[0].token <= token:
            _, _, self.durable, self.durable_lock = self.writes.pop(0)
        self.promise(self.log.at(self.durable))

    def cut_from_disk(self, index):
        self.durable = min(self.durable, index - 1)
        self.writes = [write._replace(entries=min(write.entries, index - 1)) for write in self.writes]

    def promise(self, position):
        if position.rank > self.promised.rank and self.is_whole():
            self.promised = position

    def is_whole(self):
        """Rule 10. What an earlier term has promised binds no signature of this one."""
        return self.promised.term < self.state["term"] or self.log.holds(self.promised)

    # ---- signatures

    def judge_signing(self, value, counted_before):
        claim = Claim.read(value)
        position = claim.position
        expect(position.term == self.state["term"], "rule 1: only positions of the current term are signed",
               self.state["term"], claim)
        expect(self.is_whole(), "rule 10: nothing is signed until the log is whole again", self.promised, self.log.last)
        if claim.kind == "ack":
            expect(self.log.holds(position), "rule 3: ACK needs the position in the log", position, self.log.last)
            expect(self.log.holds(self.lock), "rule 3: ACK needs the lock in the log", self.lock, self.log.last)
            expect(position in self.named or self.leads, "rule 3: ACK is signed only for what the leader names",
                   "a named position", position)
            expect(claim.voters in (counted_before, self.counted()), "rule 9: a step counts once it is proved",
                   self.counted(), claim.voters)
        else:
            is_locked = position in self.offered and self.log.holds(position) and self.lock.rank >= position.rank
            expect(is_locked, "rule 4: LOCK is signed only after the certificate has locked", position, self.lock)
            expect(claim.voters in self.log.steps_around(position.index), "rule 9: LOCK is signed for the voters of its position",
                   self.log.steps_around(position.index), claim.voters)
        self.signatures[value["signature"]] = claim
        held_lock = self.elected_with if self.leads else self.lock
        self.needs.setdefault(claim, held_lock if claim.kind == "ack" else position)

    def judge_signing_is_done(self):
        """Rule 4: a voter whose leader's certificate has locked then signs LOCK."""
        lock = self.lock
        if lock == self.due != self.proof and lock.term == self.state["term"]:
            if self.id in self.counted().nodes and self.is_whole():
                expect(any(claim[:2] == ("lock", lock) for claim in reversed(self.needs)),
                       "rule 4: a voter that has locked signs LOCK", lock, "no signature")

    def judge_on_disk(self, claim, entries, lock):
        expect(claim.position.index <= entries, "rule 1: a signature counts only when its entries are on the disk",
               claim, entries)
        expect(self.needs[claim].rank <= lock.rank, "rule 1: a signature counts only when the lock is on the disk",
               self.needs[claim], lock)

    def judge_sign_reply(self, message, line, after_persist):
        disk = (self.handed_entries(line), self.handed_lock(line)) if after_persist else (self.durable, self.durable_lock)
        for signature in message["signatures"]:
            expect(signature in self.signatures, "rule 1: only what the node has signed leaves it", "its signature", signature)
            self.judge_on_disk(self.signatures[signature], *disk)

    def judge_own_share(self, locks):
        """A leader's own signature leaves in the certificate or proof that it makes."""
        if not self.leads:
            return
        for certificate in (locks.get("certificate"), locks.get("proof")):
            if certificate and self.id in certificate["signers"] and (claim := Claim.read(certificate)) in self.needs:
                self.judge_on_disk(claim, self.durable, self.durable_lock)
