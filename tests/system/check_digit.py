"""The check digit of ICAO Doc 9303, for tests that make their own zones."""


def checked(field):
    """The field of a machine-readable zone, with its check digit."""
    return field + str(sum(int(letter.replace('<', '0'), 36) * (7, 3, 1)[i % 3] for i, letter in enumerate(field)) % 10)
