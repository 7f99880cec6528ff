// The record types of docs/specification/records.md section 1. A test compares them with samples/catalogue.json.

export interface RecordType {
  number: number;
  version: number;
  name: string;
  /** The names of the 32 slots. */
  slots: string[];
  /** The slots whose values are bytes, not text. */
  binary: string[];
}

export const SLOT_COUNT = 32;

function recordType(number: number, name: string, slots: string, binary = ''): RecordType {
  return { number, version: 1, name, slots: slots.split(/\s+/), binary: binary.match(/\w+/g) ?? [] };
}

const PERSON = `family_name given_name family_name_latin given_name_latin birth_date sex birth_country birth_subdivision birth_place
  nationality personal_number birth_year`;

export const RECORD_TYPES: readonly RecordType[] = [
  recordType(
    1,
    'birth',
    `${PERSON} registration_number registration_date registration_office birth_type birth_order late_registration
     mother_family_name mother_given_name mother_family_name_latin mother_given_name_latin mother_nationality
     mother_personal_number father_family_name father_given_name father_family_name_latin father_given_name_latin
     father_nationality father_personal_number parents_known adult_from`,
  ),
  recordType(
    2,
    'death',
    `${PERSON} registration_number registration_date registration_office death_date death_country death_subdivision
     death_place death_place_type death_year age_at_death marital_status spouse_family_name_latin spouse_given_name_latin
     mother_family_name_latin mother_given_name_latin father_family_name_latin father_given_name_latin
     birth_registration_number reserved_30 reserved_31`,
  ),
  recordType(
    3,
    'marriage',
    `party_1_family_name party_1_given_name party_1_family_name_latin party_1_given_name_latin party_1_birth_date
     party_1_sex party_1_birth_country party_1_nationality party_1_personal_number party_2_family_name party_2_given_name
     party_2_family_name_latin party_2_given_name_latin party_2_birth_date party_2_sex party_2_birth_country
     party_2_nationality party_2_personal_number registration_number registration_date registration_office marriage_date
     marriage_country marriage_subdivision marriage_place marriage_kind party_1_family_name_after party_2_family_name_after
     dissolution_date dissolution_kind both_over_18 marriage_year`,
  ),
  recordType(
    4,
    'identity_document',
    `${PERSON} document_kind document_number issuing_country issuing_authority issue_date expiry_date over_18_at_issue
     over_15_at_issue over_21_at_issue middle_name name_suffix family_name_birth given_name_birth resident_country
     resident_subdivision birth_registration_number replaces_document_number reserved_29 reserved_30 reserved_31`,
  ),
  recordType(
    5,
    'travel_document',
    `${PERSON} document_code issuing_state document_number issue_date expiry_date issuing_authority mrz mrz_format
     optional_data hash_algorithm dg1_hash dg2_hash dg11_hash dg14_hash dg15_hash sod_hash dsc_fingerprint over_18_at_issue
     birth_registration_number replaces_document_number`,
    `dg1_hash dg2_hash dg11_hash dg14_hash dg15_hash sod_hash dsc_fingerprint`,
  ),
  recordType(
    6,
    'protection_status',
    `${PERSON} status_kind individual_number case_number granting_country granting_authority mandate legal_basis
     granted_date expiry_date former_habitual_residence travel_document_number right_to_work name_basis birth_date_basis
     over_18_at_issue resident_subdivision birth_registration_number reserved_29 reserved_30 reserved_31`,
  ),
];

export const findRecordType = (number: number, version: number) =>
  RECORD_TYPES.find((type) => type.number === number && type.version === version);

export const isRecordType = (number: number) => RECORD_TYPES.some((type) => type.number === number);

export const isReserved = (slotName: string) => slotName.startsWith('reserved_');
