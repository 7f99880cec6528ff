"""The eleven rules of certificates and locks, for one node (docs/specification/consensus.md; trace-format.md 8).

They follow the specification, and share no code with the core. Where both differ, one of them or the specification is wrong.
The model trusts no other node, so it can judge a history with a liar. Rule 8 is in lock_elections.py, and signatures are in
lock_signing.py.
"""

from itertools import takewhile

from lock_elections import LockElections
from lock_parts import NO_POSITION, Claim, Log, Position, Voters
from lock_signing import LockSigning
from raft_rules import expect

LOCK_MESSAGES = ("sign_request", "sign_reply", "proof_notice")
NO_ROOT = "0" * 16


class Voter(LockElections, LockSigning):
    """One node over all its lives. `history` has the positions that any node of the file has committed."""

    def __init__(self, number, history):
        self.id = number
        self.history = history
        self.is_judged = False
        self.has_met_locks = False        # in this life, it has used locks or heard of them
        self.durable_lock = NO_POSITION
        self.promised = NO_POSITION       # the highest position that its disk has held

    def uses_locks(self):
        """Rule 11."""
        return self.log.steps[-1][1].liars > 0 or self.lock != NO_POSITION or self.options.get("needs_proofs", False)

    def counted(self):
        """Rule 9: the last step counts once it is proved. The switch counts at once, because only rule 5 can commit it."""
        (_, before), (index, newest) = (self.log.steps[:1] + self.log.steps)[-2:]
        proved = self.commit if self.proof == NO_POSITION else min(self.commit, self.proof.index)
        return newest if index <= proved or before.liars == 0 else before

    # ---- one line

    def step(self, line):
        kind = line["input"]
        if kind == "start":
            return self.start(line)
        if kind == "proof" or not self.is_judged:
            return
        if "failed" in line["state"]:
            self.is_judged = False
            return
        before, self.state = self.state, line["state"]
        if self.state["term"] != before["term"]:
            self.begin_term()
        if self.state["leader"] is None:
            self.due = NO_POSITION
        self.leads = before["role"] == "leader" and self.state["term"] == before["term"]  # when the input came
        if kind == "step":
            self.receive(line, before)
        lock = Position(*line["locks"]["lock"]) if "locks" in line else self.lock
        counted_before = self.counted() if "signed" in line else None
        self.exchanges = "cut" in line and line["cut"] <= self.lock.index and self.log.holds(self.lock) and lock in self.offered
        if "cut" in line:
            self.cut(line["cut"], lock)
        if "appended" in line:
            self.append(line, line["appended"])
        if "locks" in line:
            self.change_locks(line["locks"], lock)
        if self.uses_locks():
            self.has_met_locks = True
            self.judge_with_locks(line, before, counted_before)
        else:
            expect("signed" not in line, "rule 11: nothing is signed before the switch", "nothing", line.get("signed"))
        self.commit_up_to(self.state["commit"])
        self.follow_time_and_disk(line)

    def start(self, line):
        self.is_judged = line["result"] == "ok" and "locks" in line
        self.has_met_locks = False
        if not self.is_judged:
            return
        self.options, self.state = line["options"], line["state"]
        self.log = Log(Voters.read(line["genesis"]))
        self.append(line, line["log"])
        self.lock = Position(*line["locks"]["lock"])
        expect(self.lock.rank >= self.durable_lock.rank, "rule 10: a start keeps the lock", self.durable_lock, self.lock)
        self.proof = Claim.read(line["locks"]["proof"]).position if "proof" in line["locks"] else NO_POSITION
        self.proved = {self.proof}  # positions of good commit proofs, and those from which a good path leads to one
        self.commit = 0
        self.begin_term()
        self.start_signing()
        self.start_elections()
        self.has_met_locks = self.uses_locks()
        if self.has_met_locks:
            committed = self.log.at(self.state["commit"])
            expect(committed in self.history or committed in self.proved or committed == NO_POSITION,
                   "rule 5: a start applies only what was committed", "a committed position", committed)
        self.commit_up_to(self.state["commit"])

    def begin_term(self):
        self.offered = set()        # positions of good certificates from this term's leader
        self.highest = NO_POSITION  # the highest of them that the node has not refused
        self.due = NO_POSITION      # the same, unless the node has given up its leader since it came
        self.named = set()
        self.matched = 0            # how far this term's requests have shown that the log equals the leader's
        self.votes = {self.id}

    def judge_with_locks(self, line, before, counted_before):
        self.judge_commit()
        self.commit_up_to(self.state["commit"])
        if line["input"] == "step":
            self.judge_message(line)
        for entry in line.get("appended", ()):
            self.judge_room(entry, line["cut"] - 1 if self.exchanges else self.commit)
        if self.due.rank > self.lock.rank:
            expect(not self.log.holds(self.due), "rule 4: a higher certificate whose entries are there becomes the lock",
                   self.due, self.lock)
        for claim in line.get("signed", ()):
            self.judge_signing(claim, counted_before)
        if "locks" in line:
            self.judge_own_share(line["locks"])
        if self.state["role"] != before["role"] or line["input"] == "tick":
            self.judge_role(line, before)
        if line["input"] == "take_effects" and line["result"] == "ok":
            self.judge_effects(line)
        self.judge_recovery(before)

    # ---- messages

    def is_from_leader(self, message):
        return (message["from"], message["term"]) == (self.state["leader"], self.state["term"])

    def certified(self, certificate, kind, ahead=()):
        """The position that a quorum of the right voters has signed with `kind`, or None (rules 5 and 9)."""
        if certificate is None:
            return None
        claim = Claim.read(certificate)
        known = [*self.log.steps_around(claim.position.index), *map(Voters.read, ahead)]
        good = claim.kind == kind and claim.voters.liars > 0 and claim.voters in known
        return claim.position if good and claim.voters.have_quorum(certificate["signers"]) else None

    def receive(self, line, before):
        """Notes what a message proves, by the log as it was when the message came."""
        message = line["message"]
        self.has_met_locks |= message["type"] in LOCK_MESSAGES or "lock" in message
        self.shown = self.certified(message.get("proof"), "lock", line.get("ahead", ()))
        if self.shown:
            self.proved.add(self.shown)
        if message["type"] == "sign_request" and self.is_from_leader(message):
            self.receive_sign_request(line)
        self.hear_of_election(line, before)

    def receive_sign_request(self, line):
        message = line["message"]
        self.named.add(Position(*message["named"]))
        if position := self.certified(message.get("certificate"), "ack", line["ahead"]):
            self.offered.add(position)
            if line["result"] == "ok" and self.highest.rank <= position.rank and position.term <= self.state["term"]:
                self.highest = self.due = position
        # A node that has started again may have a proof whose voters it no longer knows.
        if self.log.leads_to(message["held"], self.shown or self.proof, message["path"]):
            self.proved.add(self.log.at(message["held"]))

    def judge_message(self, line):
        message = line["message"]
        if message["type"] == "append_request" and self.is_from_leader(message):
            self.judge_append(line)
        is_heard = message["type"] == "proof_notice" or self.is_from_leader(message)
        if self.shown and is_heard and line["result"] == "ok" and self.shown.term <= self.state["term"]:
            expect(self.proof.rank >= self.shown.rank, "rule 5: a higher commit proof is kept", self.shown, self.proof)

    def judge_append(self, line):
        after, entries = Position(*line["after"]), line["message"]["entries"]
        if self.exchanges:  # rule 4 has compared the root of the certificate
            self.matched = max(self.matched, self.lock.index)
        elif self.is_in_log(after):
            same = sum(1 for _ in takewhile(self.has_entry, entries))
            self.matched = max(self.matched, after.index + same)
        else:
            expect("appended" not in line, "rule 2: entries follow only a position whose root matches", after, self.log.last)

    def is_in_log(self, position):
        """Rule 2. The term is enough where the entry is committed, or the request names no root."""
        if position.index > self.log.last.index:
            return False
        own = self.log.at(position.index)
        return own == position or (own.term == position.term and (own.index <= self.commit or position.root == NO_ROOT))

    def has_entry(self, entry):
        if entry[0] > self.log.last.index:
            return False
        own = self.log.stored[entry[0]].entry
        return own == entry or (own[1] == entry[1] and entry[0] <= self.commit)

    # ---- the log

    def cut(self, index, lock):
        """`lock` is the lock after this input. A higher one that the log lacks frees the entries of the old one."""
        if self.uses_locks():
            expect(self.log.last.term < self.state["term"], "rule 2: no entry of the current term is cut", "no cut", index)
            expect(index > self.commit, "rule 5: no committed entry is cut", f"> {self.commit}", index)
            expect(index > lock.index or not self.log.holds(lock), "rule 6: locked entries are cut only for a higher lock",
                   f"> {lock.index}", index)
        self.log.cut(index)
        self.cut_from_disk(index)

    def append(self, line, entries):
        configurations = dict(line.get("configurations", ()))
        for entry, (leaf, size) in zip(entries, line["leaves"], strict=True):
            self.log.append(entry, leaf, size, configurations.get(entry[0]))

    def judge_room(self, entry, window_begins):
        index, term, kind, _ = entry
        expect(term <= self.state["term"], "rule 1: no entry of a later term is taken", self.state["term"], entry)
        unproved, window = self.log.bytes_between(max(window_begins, self.log.switch()), index), self.options["window_bytes"]
        expect(unproved < window or self.log.at(index - 1).term < term,
               "rule 7: a full window takes only a term's first entry", f"< {window} bytes", unproved)
        if kind == "configuration":
            (earlier, before), (_, after) = [step for step in self.log.steps if step[0] <= index][-2:]
            apart = len(before.nodes ^ after.nodes) + abs(before.liars - after.liars)
            expect(apart <= 1, "rule 9: a step changes one voter, or f by one", before, after)
            expect(earlier <= self.commit or before.liars == 0 or self.exchanges,
                   "rule 9: a step is stored only when the one before is proved", earlier, self.commit)

    # ---- locks and commits

    def change_locks(self, locks, lock):
        if self.leads:  # it makes certificates and proofs itself
            self.offered.add(self.certified(locks.get("certificate"), "ack"))
            self.proved.add(self.certified(locks.get("proof"), "lock"))
        proof = Claim.read(locks["proof"]).position if "proof" in locks else NO_POSITION
        expect(proof in self.proved, "rule 5: a commit proof has a quorum's LOCK signatures", "a good proof", locks.get("proof"))
        expect(max(lock.term, proof.term) <= self.state["term"], "rule 1: no lock of a later term is taken",
               self.state["term"], lock)
        expect(lock == self.lock or lock.rank > self.lock.rank, "rule 6: locks only rise", self.lock, lock)
        expect(lock.rank >= proof.rank >= self.proof.rank, "rule 6: the lock is at least the highest proof", self.proof, locks)
        if lock not in (self.lock, proof):
            expect(lock in self.offered, "rule 4: only a good certificate from the leader locks", "a good certificate", locks)
            expect(self.log.holds(lock), "rule 4: a certificate locks only with its entries", lock, self.log.last)
        self.lock, self.proof = lock, proof

    def judge_commit(self):
        commit = self.state["commit"]
        expect(commit >= self.commit, "rule 5: what is committed stays so", self.commit, commit)
        if commit > self.commit:
            rule = "rule 5" if self.lock != NO_POSITION else "rule 11"
            expect(self.log.at(commit) in self.proved, rule + ": only a commit proof, or a path to one, commits",
                   self.commit, commit)
        if self.proof.index > commit:
            expect(not self.log.holds(self.proof), "rule 5: a commit proof commits its position", self.proof, commit)
        expect(self.state["applied"] <= commit, "rule 5: only committed entries are applied", commit, self.state["applied"])

    def commit_up_to(self, commit):
        if commit > self.commit:
            self.history.update(self.log.at(index) for index in range(self.commit + 1, commit + 1))
            self.commit = commit

    def judge_recovery(self, before):
        if "promised" in self.state:
            expect(self.state["promised"] == before.get("promised"), "rule 10: a leader's word does not move the mark",
                   before.get("promised"), self.state["promised"])

    # ---- what is handed out

    def judge_effects(self, line):
        expect(line["applicable"] <= self.commit, "rule 5: only committed entries are applied", self.commit, line["applicable"])
        for name in ("messages_now", "messages_after_persist"):
            for message in line[name]:
                if message["type"] == "sign_reply":
                    self.judge_sign_reply(message, line, name == "messages_after_persist")
                elif message["type"] == "append_reply" and message["accepted"] and message["term"] == self.state["term"]:
                    expect(message["last"] <= self.matched, "rule 2: an append is accepted as far as the roots match",
                           self.matched, message["last"])
        self.judge_signing_is_done()
        self.judge_election_messages(line["messages_now"] + line["messages_after_persist"])

    def follow_time_and_disk(self, line):
        if line["result"] != "ok":
            return
        if line["input"] == "tick":
            self.clock += 1
        elif line["input"] == "take_effects":
            self.hand_out(line)
            self.requests = []
        elif line["input"] == "persisted":
            self.confirm(line["token"])
