"""What a node believes only with proof, where the header says so (tests/model/trace-format.md 6.11)."""

from raft_rules import expect


class Proofs:
    """The part of Node that remembers which proofs it was shown."""

    def start_proofs(self, stored):
        """The proof of the own term is on the disk, together with the term."""
        self.shown = set()
        if stored:
            self.remember_proof(stored)
        if "terms" in self.proven and self.world and self.term > 0:
            expect(stored and stored["term"] == self.term, "proof: stored together with its term (format 6.11)", self.term, stored)

    def remember_proof(self, proof):
        self.shown.add((proof["kind"], proof["term"], proof["candidate"]))

    def on_proof(self, line):
        if self.world:
            self.world.judge_proof(line["proof"])
        self.remember_proof(line["proof"])

    def judge_term(self, term):
        expect("terms" not in self.proven or any(t == term for _, t, _ in self.shown),
               "proof: a later term is entered only with a proof of it (format 6.11)", "a proof of term %d" % term, sorted(self.shown))

    def judge_leader(self, leader):
        expect("terms" not in self.proven or ("votes", self.term, leader) in self.shown,
               "proof: a leader is followed only with the proof of its votes (format 6.11)", "votes for %d" % leader, sorted(self.shown))

    def on_enter_term(self, line):
        expect(self.result == "ok", "enter_term: never fails", "ok", self.result)
        if line["term"] > self.term:
            self.follow(line["term"], None)

    def on_committed(self, line):
        index, term = line["entry"]
        expect(self.result == "ok", "committed: never fails", "ok", self.result)
        if self.role != "follower" or index > len(self.log) or self.term_at(index) != term:
            return
        if self.world:
            expect(index <= self.world.largest_commit(), "committed: what a leader has committed (format 6.11)",
                   "<= %d" % self.world.largest_commit(), index)
        self.commit = max(self.commit, index)
