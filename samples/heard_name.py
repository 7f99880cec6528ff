"""Reference for the field heard_name of ../docs/specification/records.md (section 2.9). Standard library only."""
import re

DROPPED = set('AL EL UL AD AR AS AT AZ ED ER ES EZ UD UR BIN BEN IBN BINT ABDUR ABDER'.split())
SHORT = {'MD': 'MOHAMMED', 'MOHD': 'MOHAMMED'}
V = '[AEIOUY]'
PREFIXES = (('^[AEU]L(?=[^AEIOUYL]..)', ''), (rf'^ABD{V}*(L(?!L))?', ''))
SOUNDS = ((r'(.)\1+', r'\1'), ('^TR', 'C'), (f'((?<={V})|^)OU(?={V})', 'W'), (f'(?<=[BFLPRSVW])J(?={V})', 'Y'),
          (f'(?<={V})J$', 'Y'),
          ('D(?=[CJSZ])', ''), ('T(?=[CJSZ])', ''), ('(?<=N)G', ''), ('(?<=[NR])D$', ''), ('(?<=[NR])T$', ''),
          (f'W(?!{V})', 'U'), (f'F(?!{V})', ''), (f'V(?!{V})', ''), (f'R(?!{V})', ''))
CONSONANTS = str.maketrans('BFPVWCGJKQSXZDTAEIOUYH', 'BBBBBKKKKKKKKTT-------')
RESPELLED = (('^$', ''), ('[JW]', ''), ('H', 'J'), ('[JWY]', 'J'), ('[YZ]', 'D'), ('[DT]', 'S'))


def replace(word, rules):
    for pattern, by in rules:
        word = re.sub(pattern, by, word)
    return word


def heard_word(word):
    word = replace(word, SOUNDS)
    heard = re.sub(r'(.)\1+', r'\1', word.translate(CONSONANTS)).replace('-', '')
    return heard if len(heard) > 2 else heard + ('O' if set(word) & set('OU') else 'A')


def variants(family, given):
    """What a desk asks for, in this order. The first is the field heard_name, which an issuer publishes."""
    words = [w for w in f'{family}<{given}'.split('<') if w]
    kept = [replace(SHORT.get(w, w), PREFIXES) for w in words if w not in DROPPED]
    kept = [w for w in kept if w] or words
    return list(dict.fromkeys('<'.join(sorted(heard_word(replace(w, [rule])) for w in kept)) for rule in RESPELLED))
