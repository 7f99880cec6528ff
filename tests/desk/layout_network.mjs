// A network after some work, for the layout test: decisions, revocations, look-ups, long names, clerks and a failed node.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { samples, startNetwork, symbolon } from './desk.mjs';

export const LONG_AGENCY = 'Department of Provincial Administration, Bureau of Registration Administration, Ministry of Interior';
export const CLERK = 'maria.fernandez-delacruz';
export const passphraseOf = (name) => `the words of ${name}`;
/** The registration number of the child with the long names. */
export const LONG_RECORD = '910-2567-00002';

function withLongNames(table) {
  const names = ',Maria de los Angeles Guadalupe,Pena de la Cruz Wolfeschlegelstein,';
  return table.replace(',Kan,Jaidee,', names).replace(',Somying,Jaidee,', ',Nandhanapornchai Sirikanya,Charoenrungruangsakul,');
}

export function startUsedNetwork() {
  const network = startNetwork();
  const file = (name) => join(network.folder, name);
  const as = (agency, role) => ['--profile', network.profile(agency, role)];
  const steward = (agency) => ['--steward', join(network.net, agency, 'steward', 'steward.toml')];
  const registrar = as('THA-DOPA', 'registrar');
  const operator = as('THA-DOPA', 'operator');
  const propose = (name, signers, ...what) => {
    symbolon('member', 'propose', ...what, '--out', file(name), ...operator);
    for (const agency of signers) symbolon('member', 'sign', file(name), '--yes', ...steward(agency));
    return file(name);
  };

  symbolon('member', 'submit', propose('name.proposal', ['THA-DOPA', 'VNM-XNC', 'PHL-PSA'], 'agency', 'THA-DOPA', '--name', LONG_AGENCY), ...operator);
  symbolon('member', 'lookup-keys', ...registrar, ...steward('THA-DOPA'), '--budget', 'all:all:all:registration:200', '--budget', 'VNM-XNC:birth:all:border:20');
  symbolon('member', 'lookup-keys', ...as('VNM-XNC', 'registrar'), ...steward('VNM-XNC'), '--budget', 'all:travel_document:all:border:50');

  const births = withLongNames(readFileSync(join(samples, 'births_tha.csv'), 'utf8'));
  const wrongRow = births.split(/\r?\n/)[1].replace('-00001', '-09999').replace('14/03/2564', '31/02/2564');
  writeFileSync(file('births.csv'), `${births}${wrongRow}\n`);
  symbolon('publish', file('births.csv'), '--mapping', join(samples, 'births_tha.mapping.toml'), '--skip-bad', '--yes', ...registrar);
  network.publish('VNM-XNC', 'travel_documents_vnm');
  symbolon('records', 'certificate', LONG_RECORD, '--out', file('valid.png'), ...registrar);
  symbolon('records', 'certificate', '910-2567-00003', '--out', file('revoked.png'), ...registrar);
  symbolon('records', 'export', LONG_RECORD, '--out', file('credential.json'), ...registrar);
  symbolon('records', 'revoke', '910-2567-00003', '--yes', '--ground', 'duplicate', '--reason', 'Registered twice, in two districts', ...registrar);
  symbolon('records', 'revoke', 'X9014002', '--yes', ...as('VNM-XNC', 'registrar'));

  for (const [name, role] of Object.entries({ [CLERK]: 'clerk', ben: 'clerk', eva: 'auditor' })) {
    writeFileSync(file(name), passphraseOf(name));
    symbolon('clerk', 'add', name, '--role', role, '--new-passphrase-file', file(name), ...registrar);
  }
  symbolon('clerk', 'rule', 'revoke', ...registrar);
  propose('waiting.proposal', ['THA-DOPA'], 'agency', 'BGD-ORG', '--suspend');

  writeFileSync(
    file('new_births_of_the_district_office_december.csv'),
    `Registration number,Registration date,Family name,Given names,Sex,Date of birth,Place of birth,Remarks of the registration office
2026-000101,2026-02-03,Peña de la Cruz Wolfeschlegelstein,María de los Ángeles Guadalupe,F,2026-01-28,Nakhon Si Thammarat,
2026-000102,2026-02-03,Charoenrungruangsakul,Nandhanapornchai,M,2026-02-30,Ubon Ratchathani,late
2026-000103,2026-02-04,Jaidee,Kan,M,2026-01-30,Bangkok,
`,
  );
  writeFileSync(
    file('crew.csv'),
    `Family name,Given names,Passport number,Issuing state
NGUYEN,THI<MAI<LINH,X9007001,VNM
TRAN,LE MINH ANH,X9014002,VNM
PENA<DE<LA<CRUZ<WOLFESCHLEGELSTEIN,MARIA DE LOS ANGELES,12AB34567,FRA
`,
  );
  writeFileSync(file('zone.txt'), readFileSync(join(samples, 'travel_documents_vnm.csv'), 'utf8').split('\n')[1].split(',', 2).join('\n'));
  writeFileSync(file('empty.pdf'), '');
  network.kill('PHL-PSA');
  return { ...network, file };
}
