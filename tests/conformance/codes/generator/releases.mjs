// Codes that the releases' own programs have made. The files in releases/ are copies from their data in tests/compatibility/releases.
import { gets } from './story.mjs';

// A time within a day after each release has printed its certificate.
const CHECKED_AT = {
  '0.1.0': '2026-12-26T01:00:00Z',
  '0.2.0': '2026-12-28T14:00:00Z',
  '0.3.0': '2026-12-29T17:00:00Z',
  '0.4.0': '2026-12-31T10:00:00Z',
  '0.5.0': '2027-01-02T08:00:00Z',
  '0.6.0': '2027-01-03T17:00:00Z',
  '0.7.0': '2027-01-04T22:00:00Z',
  '0.8.0': '2027-01-08T20:00:00Z',
};

// What the certificate of this child in the sample table of births prints.
const PRINTED = {
  family_name: 'ใจดี',
  given_name: 'กานต์',
  family_name_latin: 'JAIDEE',
  given_name_latin: 'KAN',
  birth_date: '2024-01-12',
  sex: 'M',
  birth_country: 'THA',
  nationality: 'THA',
  mother_family_name_latin: 'JAIDEE',
  mother_given_name_latin: 'SOMYING',
  father_family_name_latin: 'JAIDEE',
  father_given_name_latin: 'SOMCHAI',
};

function madeBy(version, file, about, attributes) {
  const code = { path: `releases/${version}/${file}.txt`, record: { issuer: 'THA-DOPA', record_type: 'birth', attributes } };
  const post = { trust: { path: `releases/${version}/trust.json` }, now: Date.parse(CHECKED_AT[version]) };
  return gets('accepted', `release-${version}-${file}`, about, code, post);
}

export default [
  madeBy('0.1.0', 'full', 'Release 0.1.0 has made this attestation proof, and a bundle with later changes of members.', {
    given_name: PRINTED.given_name,
    birth_date: PRINTED.birth_date,
  }),
  ...Object.keys(CHECKED_AT).map((version) => madeBy(version, 'printed', `Release ${version} has printed this birth certificate.`, PRINTED)),
];
