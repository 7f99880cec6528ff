"""Fails on a green verdict with a note that the table "Limits of green" in docs/specification/verdicts.md lacks.

A verdict is read as lines such as "pair.passport_reason=unchecked". A pattern without a value covers all below its field.
"""
import fnmatch
import functools
import json
import pathlib
import re

PAGE = pathlib.Path(__file__).resolve().parents[2] / 'docs/specification/verdicts.md'

# These say what was checked, or repeat another field. Verdicts within a verdict are checked by themselves.
PLAIN = '''
    ok=true verified=true answer=verified answer=ANSWER_VERIFIED reason=accepted sentence part="" id party papers
    record_type attributes absent_attributes display_names issuer issuer_name attestation_number attested_at head_size
    status.value=valid status=STATUS_VALID status.as_of status_as_of status.age_seconds status_age_seconds
    trust_as_of=*UTC list_is_current holder_signed=true
    *passport.outcome=valid *passport.why="" *passport.detail *passport.zone_matches *passport.expired *passport.office
    *passport.left_today passport.zone.kind=passport passport.zone.kind=card *.zone.format *.zone.document_code
    *.zone.issuing_state *.zone.document_number *.zone.*_name *.zone.nationality *.zone.*_date *.zone.sex
    pair.at_fault=null pair.paper_answer=verified pair.paper_reason=accepted pair.passport_reason=accepted
    holder.matches=true holder.record_reason=accepted holder.party holder.passport holder.passport_expired holder.passport_reason
    seal.kind seal.genuine=true seal.header seal.signature=valid seal.document seal.on seal.printed_zone_compared=true
    seal.passport seal.passport_reason seal.terms.passport_number seal.terms.passport_state=[A-Z]* seal.terms.valid_from=[0-9]*
    seal.terms.stay seal.terms.category
    chip.*=same chip.copy=answered chip.reason=accepted chip.record_reason=accepted chip.picture
    *.signer.state=trusted *.signer.name *.signer.issuer *.signer.country *.signer.file *.signed_at *.signer.valid_until
    *.master_list.signer *.master_list.anchored=true
    *.revocation.state=not_revoked *.revocation.file *.revocation.issued_at *.revocation.age_seconds
    found=one issuers.issuer issuers.answer=found issuers.answer=none issuers.records issuers.by issuers.confirmed
    issuers.queries issuers.further_queries issuers.left_today
'''


@functools.cache
def limits():
    """Returns each row's patterns, and the option or command that its last cell demands with "Only", if any."""
    section = re.search(r'^## Limits of green\n(.*?)^## ', PAGE.read_text(encoding='utf-8'), re.M | re.S)[1]
    rows = re.findall(r'^\| (`.*`) \| .* \| (?:Only `(.*?)`)?.* \|$', section, re.M)
    return [(re.findall('`(.*?)`', fields), demanded) for fields, demanded in rows]


@functools.cache
def allowed(options):
    patterns = PLAIN.split() + [field for fields, demanded in limits() if not demanded or demanded in options for field in fields]
    return re.compile('|'.join(fnmatch.translate(pattern if '=' in pattern else pattern + '[.=]*') for pattern in patterns))


def snake_case(name):
    return re.sub('[A-Z]', lambda capital: '_' + capital[0].lower(), name)


def lines(value, field, omits_defaults):
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from lines(inner, f'{field}.{snake_case(name)}'.lstrip('.'), omits_defaults)
    elif isinstance(value, list):
        for inner in value:
            yield from lines(inner, field, omits_defaults)
    elif field == 'call_warnings':
        yield f'warning={value.removeprefix("warning: ")}'
    elif not omits_defaults or value and not str(value).endswith('_UNSPECIFIED'):
        yield f'{field}={value if value and isinstance(value, str) else json.dumps(value)}'


def green_verdicts(value):
    if isinstance(value, dict):
        if value.get('verified') is True or value.get('found') == 'one':
            yield value
        value = list(value.values())
    if isinstance(value, list):
        for inner in value:
            yield from green_verdicts(inner)


def check(replies, words, omits_defaults):
    covers = allowed(frozenset(demanded for _, demanded in limits() if demanded in words)).match
    for verdict in green_verdicts(replies):
        unknown = [line for line in lines(verdict, '', omits_defaults) if not covers(line)]
        assert not unknown, f'a green verdict has {unknown}, which "Limits of green" in {PAGE.name} does not allow here'


def check_command(words, result):
    if words and words[0] in ('verify', 'lookup'):
        warnings = re.findall('^warning: .*', result.err, re.M) if result.code == 0 else []
        check([{**said, 'call_warnings': warnings} for said in result.objects], words, omits_defaults=False)


def check_call(method, requests, options, replies):
    """`method` is a route or a gRPC method. A request's field counts as the command's option of the same name."""
    command = method.rpartition('/')[2].replace('-', '').lower()
    if command.startswith(('verify', 'lookup')):
        fields = ['--' + snake_case(name).replace('_', '-') for name in re.findall(r'''['"](\w+)['"]:''', str(requests))]
        check(replies, [command, *options, *fields], omits_defaults=True)
