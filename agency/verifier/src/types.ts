// What callers give and get. Results have the field names of `symbolon --json verify` (docs/reference/json-output.md).

/** A moment: a `Date`, or milliseconds since 1970. */
export type Time = Date | number;

export type Answer = 'verified' | 'not_verified' | 'not_checked' | 'status_unknown' | 'unreadable';

export type Status = 'valid' | 'revoked' | 'suspended';

/** Whom a verifier trusts: the members of one network. Only `readTrust` makes one. */
export interface Trust {
  /** The network id, in hexadecimal. */
  readonly network: string;
  /** The name of the network. Anybody can choose any name: compare `network`. */
  readonly origin: string;
  /** The network is for training, so none of its papers is real. */
  readonly training: boolean;
  /** When the voters dated the bundle. null: nothing dates it, so former voters could deceive it. */
  readonly asOf: Date | null;
  /** How many decisions of the stewards it has followed. */
  readonly registryVersion: number;
  readonly agencies: readonly { id: string; name: string; standing: 'member' | 'suspended' | 'former' }[];
}

/** The status of every attestation, under a head that the voters have signed. Only `readSnapshot` makes one. */
export interface Snapshot {
  readonly asOf: Date;
  /** The number of entries in the ledger. Of two snapshots, keep the one with the larger size, then the later one. */
  readonly headSize: number;
  readonly attestations: number;
  /** null: the number is newer than the snapshot. Checks the one segment that has it. Throws `bad_snapshot`. */
  statusOf(attestationNumber: number | bigint): Status | 'void' | null;
  /** Checks every segment now, instead of each at its first use. Throws `bad_snapshot`. */
  checkAll(): void;
  /** The names of the files in `status.snapshot.segments/` that this index needs. A whole snapshot needs none. */
  readonly segmentFiles: readonly string[];
  /** Throws `bad_snapshot` unless `bytes` are right for this one of `segmentFiles`. */
  checkSegment(segmentFile: string, bytes: Uint8Array): void;
}

export interface SnapshotOptions {
  /** Gives a file of `status.snapshot.segments/` when a paper needs it, or undefined. Without it, an index is refused. */
  readSegment?: ((segmentFile: string) => Uint8Array | undefined) | undefined;
}

export interface VerifyOptions {
  trust: Trust;
  /** Without one, only the status in the code is known, and that is soon too old. */
  snapshot?: Snapshot | undefined;
  /** The verifier's clock. */
  now: Time;
  /** An older status gives `too_old`. Default: a day. */
  maxAgeSeconds?: number | undefined;
  /** An older trust bundle gives `trust_too_old`. Default: 30 days. */
  maxTrustAgeSeconds?: number | undefined;
  /** How many voters must have signed. Default, and at least: a majority. */
  signatures?: number | undefined;
  /** Names of nodes. A code that needs one of their signatures gives `signer_distrusted`. */
  distrust?: readonly string[] | undefined;
  /** A genuine paper that has expired, or hides its end, counts as verified. A marriage that shows its end never does. */
  acceptExpired?: boolean | undefined;
  /** The state, such as `THA`, whose visas count here. Any other visa gives `other_destination`. Other papers ignore it. */
  visaFor?: string | undefined;
}

/** A line of the printed certificate that the code does not confirm. */
export interface UnconfirmedLine {
  section: string;
  line: string;
  confirmed: 'nothing' | 'part' | 'latin';
  attributes: string[];
}

/** What is proved about a genuine record, which may still be revoked. Times look like `2026-12-25 20:12:16 UTC`. */
export interface Facts {
  record_type: string;
  /** As the issuer committed to them: escape them. null: the record has no such value. */
  attributes: Record<string, string | null>;
  issuer: string;
  issuer_name: string;
  attestation_number: number;
  attested_at: string;
  /** 0 if the status is that of a statement. */
  head_size: number;
  status: { value: Status; as_of: string; age_seconds: number };
  trust_as_of: string | null;
  not_confirmed: UnconfirmedLine[];
  /** A paper does not prove who holds it. */
  proves_holder: false;
  /** Nobody can revoke the record any more. */
  issuer_has_left?: true;
  /** The last two are of marriages. Absent: the paper shows that it has not ended, or is of a kind that does not. */
  validity?: 'expired' | 'expiry_not_disclosed' | 'ended' | 'end_not_disclosed';
}

/** The verdict. The fields of `Facts` are there, all together, only for a genuine record. */
export interface Result extends Partial<Facts> {
  /** Both are true only if `answer` is `verified`. */
  ok: boolean;
  verified: boolean;
  answer: Answer;
  /** A name of docs/specification/verdicts.md, or `not_supported` for an SD-JWT credential, a seal or a passport. */
  reason: string;
  /** The reason in English. */
  sentence: string;
  /** Where the check failed, in English. */
  part: string;
  /** The status is that of the snapshot. */
  by_snapshot?: true;
  /** As in `Trust`. */
  training?: true;
}

/** What a holder can choose from. Nothing of it is verified. */
export interface Holding {
  record_type: string;
  /** Of a credential all values, of a code those that it shows. */
  attributes: Record<string, string>;
}

export interface PresentOptions {
  /** false leaves the voters' signatures out. That code is smaller, but needs a verifier with a network. */
  offline?: boolean | undefined;
  /** Adds neither the expiry date nor whether a marriage has ended. Without `acceptExpired`, such a code is not verified. */
  withholdEnd?: boolean | undefined;
}

export interface Presented {
  /** For a QR code in the alphanumeric mode, which holds up to 4,296 characters: `SYMBOLON:…`. */
  code: string;
  /** For a file: `symbolon-presentation-v3:…`. */
  line: string;
  /** The names of all that it shows, including the paper's end. */
  disclosed: string[];
  /** What the voters' signatures in it say. null: it has none, so only a verifier with a network can check it. */
  status: Status | null;
}
