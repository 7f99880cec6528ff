"""A passport's chip: its office attests what the state has signed on it, and a gate compares the chip of a traveller with that."""
import base64
import csv
import hashlib
import subprocess
import sys
import unittest

from network import BIN, ROOT, SAMPLES, Network, symbolon

sys.path.append(str(ROOT / 'tests' / 'service'))
from served import Served  # noqa: E402

LDS = """asn1 = SEQUENCE:lds
[lds]
version = INTEGER:0
algorithm = SEQUENCE:algorithm
hashes = SEQUENCE:hashes
[algorithm]
id = OID:sha256
none = NULL
[hashes]
"""

CA = """[ca]
default_ca = state
[state]
database = {}
default_md = sha256
default_crl_days = 90
"""


def openssl(*arguments):
    subprocess.run(['openssl', *map(str, arguments)], check=True, capture_output=True)


def data_group_1(row):
    lines = (row['mrz_line1'] + row['mrz_line2']).encode()
    return b'\x61\x5b\x5f\x1f\x58' + lines


def tlv(tag, *parts):
    value = b''.join(parts)
    return bytes.fromhex(tag) + b'\x82' + len(value).to_bytes(2, 'big') + value


def data_group_2(picture):
    """By ISO/IEC 19794-5."""
    face = (32 + len(picture)).to_bytes(4, 'big') + bytes(28) + picture
    record = b'FAC\x00010\x00' + (14 + len(face)).to_bytes(4, 'big') + b'\x00\x01' + face
    return tlv('75', tlv('7f61', b'\x02\x01\x01', tlv('7f60', tlv('5f2e', record))))


class ChipMaker:
    """Signs chips with files in `self.folder`."""

    def sign(self, dg1, portrait=b'face', dg15=None):
        """EF.SOD by the openssl program."""
        groups = {1: dg1, 2: portrait} | ({15: dg15} if dg15 else {})
        names = ''.join(f'dg{number} = SEQUENCE:dg{number}\n' for number in groups)
        hashes = ''.join(f'[dg{number}]\nnumber = INTEGER:{number}\nhash = FORMAT:HEX,OCT:{hashlib.sha256(file).hexdigest()}\n'
                         for number, file in groups.items())
        (self.folder / 'lds.conf').write_text(LDS + names + hashes)
        lds, out = self.folder / 'lds.der', self.folder / 'cms.der'
        openssl('asn1parse', '-genconf', self.folder / 'lds.conf', '-noout', '-out', lds)
        openssl('cms', '-sign', '-binary', '-nodetach', '-econtent_type', '2.23.136.1.1.1', '-in', lds, '-outform', 'DER',
                '-signer', self.folder / 'signer.crt', '-inkey', self.folder / 'signer.key', '-out', out)
        return b'\x77\x82' + out.stat().st_size.to_bytes(2, 'big') + out.read_bytes()

    def certify(self, name, *more, country='VN'):
        """A key with explicit curve parameters, and its certificate."""
        key, certificate = self.folder / f'{name}.key', self.folder / f'{name}.crt'
        openssl('ecparam', '-name', 'brainpoolP256r1', '-param_enc', 'explicit', '-genkey', '-noout', '-out', key)
        openssl('req', '-x509', '-key', key, '-subj', f'/C={country}/CN={name}', '-out', certificate, *more)
        return certificate

    def crl(self, name, *revoked):
        config = self.file('ca.conf', CA.format(self.file('index.txt', b'')).encode())
        ca = ('ca', '-config', config, '-cert', self.folder / 'csca.crt', '-keyfile', self.folder / 'csca.key')
        for certificate in revoked:
            openssl(*ca, '-revoke', certificate)
        openssl(*ca, '-gencrl', '-crl_lastupdate', '20200101000000Z', '-out', self.folder / name)
        return self.folder / name

    def file(self, name, content):
        (self.folder / name).write_bytes(content)
        return self.folder / name


class Chip(ChipMaker, unittest.TestCase):
    def check_chips_by_themselves(self, net, rows, csca):
        picture = bytes.fromhex('ffd8 ffc0 000b 08 0213 019d 01011100 ffd9')
        dg1, dg2 = data_group_1(rows[0]), data_group_2(picture)
        sod = self.sign(dg1, dg2)
        folder, gate = self.folder / 'reader', net.profile('PHL-PSA', 'verifier')
        folder.mkdir()
        saved = {'a': dg1, 'b': dg2 + bytes(5), 'c': sod, 'log.txt': b'written by a reader', 'csca.crt': csca.read_bytes()}
        for name, content in saved.items():
            (folder / name).write_bytes(content)
        dtc = self.file('traveller', tlv('30', b'\x02\x01\x01', tlv('30', tlv('80', sod), tlv('81', dg1), tlv('82', dg2))))
        zones = [self.file(f'zone{i}.txt', f'{row["mrz_line1"]}\r\n{row["mrz_line2"]}\r\n'.encode())
                 for i, row in enumerate(rows)]

        def verify(*more, how=('--profile', gate, '--linearizable')):
            done = symbolon('verify', *more, *how)
            return (done.code, done.json.get('reason')), done.json

        flags = ('--chip', folder / 'a', '--dg2', folder / 'b', '--sod', folder / 'c')
        for given in ((folder,), (dtc,), flags, (zones[0], '--dtc', dtc)):
            verdict, said = verify(*given, '--csca', csca)
            self.assertEqual(verdict, (0, 'accepted'), said)
            self.assertEqual(said['chip']['data_groups'], {'1': 'same', '2': 'same'})
            self.assertEqual(said['chip']['zone'], 'same' if zones[0] in given else 'not_read')
            self.assertNotIn('base64', said['chip']['picture'])
        self.assertEqual(base64.b64decode(verify(dtc, '--portrait')[1]['chip']['picture']['base64']), picture)
        verdict, said = verify(folder)  # the certificate in it does not count
        self.assertEqual((verdict, said['chip']['picture']['confirmed']), ((3, 'chip_not_checked'), False))
        verdict, said = verify(zones[1], '--chip', folder, '--csca', csca)  # a valid passport, with another's chip
        self.assertEqual((verdict, said['chip']['record_reason']), ((1, 'dg1_mismatch'), 'accepted'))
        self.assertNotIn('picture', said['chip'])
        self.assertEqual(verify(self.file('empty.txt', b''), '--dtc', dtc, '--csca', csca)[0][0], 5)

        net.must('member', 'trust', '--profile', gate, '--out', self.folder / 'trust.json')
        offline = ('--offline', '--trust', self.folder / 'trust.json')
        verdict, said = verify(dtc, '--csca', csca, how=offline)
        self.assertEqual((verdict, said['chip']['reason']), ((3, 'office_not_asked'), 'accepted'))
        (folder / 'b').write_bytes(data_group_2(picture + b'another face'))
        self.assertEqual(verify(folder, '--csca', csca, how=offline)[0], (1, 'dg1_mismatch'))
        (folder / 'last person').write_bytes(data_group_1(rows[1]))
        self.assertIn('one chip only', verify(folder, how=offline)[1]['error']['message'])

    def check_challenges(self, net, row, csca):
        self.certify('chip')
        key, challenge = self.folder / 'chip.key', bytes(range(248, 256))
        openssl('pkey', '-in', key, '-pubout', '-outform', 'DER', '-out', self.folder / 'public')
        openssl('dgst', '-sha256', '-sign', key, '-out', self.folder / 'response', self.file('challenge', challenge))
        response = (self.folder / 'response').read_bytes()
        chip = {'dg1': data_group_1(row), 'dg15': tlv('6f', (self.folder / 'public').read_bytes())}
        chip['sod'] = self.sign(chip['dg1'], dg15=chip['dg15'])
        gate = net.profile('PHL-PSA', 'verifier')

        def verify(sent, *more):
            dg1, dg15, sod = (self.file(name, content) for name, content in chip.items())
            done = symbolon('verify', '--chip', dg1, '--dg15', dg15, '--sod', sod, '--csca', csca, '--profile', gate,
                            '--challenge', sent, *more)
            return done.code, done.json.get('chip', {}).get('copy')
        self.assertEqual(verify(challenge.hex().upper(), '--response', response.hex(' ')), (0, 'answered'))
        self.assertEqual(verify('00' * 8, '--response', response.hex()), (1, 'failed'))
        self.assertEqual(verify(challenge.hex()), (3, 'withheld'))
        self.assertEqual(verify(''), (2, None), "a script's empty variable does not switch the check off")

        served = Served(gate, '--csca', csca)
        self.addCleanup(served.end)

        def in_base64(fields):
            return {name: base64.b64encode(value).decode() for name, value in fields.items()}
        right = {'chip': in_base64(chip), **in_base64({'challenge': challenge, 'response': response})}
        papers = right, right | in_base64({'challenge': bytes(8)}), {'code': 'any', 'challenge': right['challenge']}
        self.assertEqual([verdict['reason'] for verdict in served.call('verify-many', {'papers': papers})['verdicts']],
                         ['accepted', 'challenge_failed', 'error'])

    def test_a_chip_is_compared_with_its_record_and_its_state(self):
        with Network() as net:
            self.folder = net.folder
            net.must('member', 'lookup-keys', '--profile', net.profile('VNM-XNC', 'registrar'), '--steward',
                     net.path / 'VNM-XNC/steward/steward.toml', '--budget', 'all:travel_document:all:border:100')
            net.settle()
            csca = self.certify('csca')
            signer = self.certify('signer', '-CA', csca, '-CAkey', self.folder / 'csca.key')
            with (SAMPLES / 'travel_documents_vnm.csv').open(encoding='utf-8-sig', newline='') as source:
                rows = list(csv.DictReader(source))[:3]
            for row in rows:
                row['chip'] = self.sign(data_group_1(row)).hex()
            mapping = (SAMPLES / 'travel_documents_vnm.mapping.toml').read_text(encoding='utf-8')
            kept = [line for line in mapping.splitlines() if 'hash' not in line]
            (self.folder / 'm.toml').write_text('ef_sod = "chip"\n' + '\n'.join(kept), encoding='utf-8')

            def publish(*more):
                with (self.folder / 'p.csv').open('w', encoding='utf-8', newline='') as out:
                    writer = csv.DictWriter(out, rows[0].keys())
                    writer.writeheader()
                    writer.writerows(rows)
                return net.publish('VNM-XNC', self.folder / 'p.csv', self.folder / 'm.toml', *more)

            own = rows[2]['chip']
            altered = own[:-2] + f'{int(own[-2:], 16) ^ 1:02x}'
            for chip, reason in ((rows[1]['chip'], 'dg1_mismatch'), (altered, 'bad_sod'), ('x', 'bad_bytes')):
                rows[2]['chip'] = chip
                self.assertEqual([(r['line'], r['column'], r['reason']) for r in publish('--check').json['refusals']],
                                 [(4, 'chip', reason)])
            rows[2]['chip'] = ''  # an old passport without a chip
            self.assertEqual(publish().json['attested'], 3)

            number, dg1 = rows[0]['so_ho_chieu'], data_group_1(rows[0])
            sod = bytes.fromhex(rows[0]['chip'])
            shown = net.present('VNM-XNC', number, 'dg1_hash,hash_algorithm,sod_hash')
            gate = net.profile('PHL-PSA', 'verifier')

            def verify(*chip):
                done = symbolon('verify', shown, '--profile', gate, '--linearizable', *chip)
                return done.code, done.json.get('reason')

            good, good_sod = self.file('DG1.bin', dg1), self.file('SOD.bin', sod)
            self.assertEqual(verify('--chip', good, '--sod', good_sod), (0, 'accepted'))
            attributes = symbolon('verify', shown, '--profile', gate).json['attributes']
            self.assertEqual(attributes, {'hash_algorithm': 'sha256', 'dg1_hash': hashlib.sha256(dg1).hexdigest(),
                                          'sod_hash': hashlib.sha256(sod).hexdigest(), 'expiry_date': '2029-05-20'})
            cloned = dg1[:-10] + bytes([dg1[-10] ^ 1]) + dg1[-9:]
            self.assertEqual(verify('--chip', self.file('clone.bin', cloned)), (1, 'dg1_mismatch'))
            self.assertEqual(verify('--sod', self.file('other.bin', self.sign(cloned))), (1, 'dg1_mismatch'))
            altered = sod[:-1] + bytes([sod[-1] ^ 1])
            self.assertEqual(verify('--sod', self.file('altered.bin', altered)), (1, 'dg1_mismatch'))
            self.assertEqual(verify('--sod', good_sod, '--csca', net.path / 'VNM-XNC/registrar/tls.crt'), (3, 'chip_not_checked'))
            self.assertEqual(verify('--sod', good_sod, '--csca', csca, '--csca', signer), (0, 'accepted'))
            self.assertEqual(verify('--sod', good_sod, '--csca', csca, '--crl', self.crl('revoked.crl', signer)), (1, 'chip_signer_revoked'))
            other_face = self.file('face.bin', self.sign(dg1, b'another face'))
            self.assertEqual(verify('--sod', other_face), (1, 'dg1_mismatch'))
            chip = symbolon('verify', '--csca', csca, shown, '--profile', gate, '--sod', good_sod, '--crl', self.crl('none.crl')).json['chip']
            self.assertEqual([name for name, state in chip['attributes'].items() if state == 'same'], ['hash_algorithm', 'dg1_hash', 'sod_hash'])
            self.assertEqual((chip['portrait'], chip['signer']['state'], chip['signer']['country']), ('same', 'trusted', 'VN'))
            self.assertEqual((chip['revocation']['state'], chip['revocation']['issued_at']), ('not_revoked', '2020-01-01 00:00:00 UTC'))
            self.assertGreater(chip['revocation']['age_seconds'], 365 * 86400)
            self.assertEqual(verify('--sod', good_sod, '--csca', good), (2, None))  # no certificate
            self.assertEqual(verify('--chip', good_sod), (2, None))  # not data group 1

            shown = net.present('VNM-XNC', number, 'dg1_hash')
            text = subprocess.run([BIN / 'symbolon', 'verify', shown, '--profile', gate, '--sod', other_face],
                                  check=True, capture_output=True, text=True).stdout
            self.assertRegex(text, r'(?s)VERIFIED.*portrait +not compared.*signer +not checked.*revocation of signer +not checked')

            shown = net.present('VNM-XNC', number, 'birth_date')
            self.assertEqual(verify('--chip', good), (2, None))  # nothing to compare it with

            self.check_challenges(net, rows[0], csca)
            self.check_chips_by_themselves(net, rows, csca)


if __name__ == '__main__':
    unittest.main(verbosity=2)
