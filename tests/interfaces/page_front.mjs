// page_front.mjs FOLDER PAPER...: the verdicts of the public page's verifier, as JSON lines.
import { readFileSync } from 'node:fs';
import { readSnapshot, readTrust, verify } from '../../agency/verifier/build/index.js';

const [folder, ...papers] = process.argv.slice(2);
const trust = readTrust(readFileSync(`${folder}/trust.json`));
const snapshot = readSnapshot(readFileSync(`${folder}/status.snapshot`), trust);
for (const paper of papers) console.log(JSON.stringify(verify(paper, { trust, snapshot, now: Date.now() })));
