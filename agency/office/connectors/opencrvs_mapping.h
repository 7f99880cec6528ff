#pragma once
// The forms of OpenCRVS's reference country, in the words of office.toml. A country changes what is different in its own. What
// no line names is never read: informants, addresses, telephone numbers, causes of death, documents.

namespace symbolon::office {

// These fields are computed (opencrvs_event.cc).
inline constexpr char kRegistrationNumber[] = "REGISTRATION_NUMBER";
inline constexpr char kRegistrationDate[] = "REGISTRATION_DATE";
inline constexpr char kCountryOfEvent[] = "COUNTRY";
inline constexpr char kAreaOfEvent[] = "AREA";

// The usual residence of somebody who has died is an address, which is not read.
inline constexpr char kDefaultForms[] = R"(
[birth]
event = "birth"
place_kind = "child.placeOfBirth"
place_fields = { HEALTH_FACILITY = "child.birthLocation", PRIVATE_HOME = "child.birthLocation.privateHome", OTHER = "child.birthLocation.other" }
unknown_if = { mother = "mother.detailsNotAvailable", father = "father.detailsNotAvailable" }
[birth.fields]
registration_date = "REGISTRATION_DATE"
family_name = "child.name/surname"
given_name = ["child.name/firstname", "child.name/middlename"]
birth_date = "child.dob"
sex = "child.gender"
personal_number = "child.nid"
birth_country = "COUNTRY"
birth_subdivision = "AREA"
birth_type = "child.birthType"
mother_family_name = "mother.name/surname"
mother_given_name = ["mother.name/firstname", "mother.name/middlename"]
mother_nationality = "mother.nationality"
mother_personal_number = "mother.nid"
father_family_name = "father.name/surname"
father_given_name = ["father.name/firstname", "father.name/middlename"]
father_nationality = "father.nationality"
father_personal_number = "father.nid"
[birth.values]
birth_type = { SINGLE = "single", TWIN = "twin", TRIPLET = "triplet", QUADRUPLET = "quadruplet", HIGHER_MULTIPLE_DELIVERY = "higher_multiple" }

[death]
event = "death"
place_kind = "eventDetails.placeOfDeath"
place_fields = { HEALTH_FACILITY = "eventDetails.deathLocation", OTHER = "eventDetails.deathLocationOther" }
[death.fields]
registration_date = "REGISTRATION_DATE"
family_name = "deceased.name/surname"
given_name = ["deceased.name/firstname", "deceased.name/middlename"]
birth_date = "deceased.dob"
sex = "deceased.gender"
nationality = "deceased.nationality"
personal_number = "deceased.nid"
marital_status = "deceased.maritalStatus"
death_date = "eventDetails.date"
death_country = "COUNTRY"
death_subdivision = "AREA"
death_place_type = "eventDetails.placeOfDeath"
[death.values]
marital_status = { SINGLE = "single", MARRIED = "married", WIDOWED = "widowed", DIVORCED = "divorced", SEPARATED = "separated", NOT_STATED = "unknown" }
death_place_type = { HEALTH_FACILITY = "health_facility", DECEASED_USUAL_RESIDENCE = "residence", OTHER = "other" }
)";

}  // namespace symbolon::office
