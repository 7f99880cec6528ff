#pragma once
// What the built-in certificate of each record type shows, in order. The verifier names by it what a code leaves
// unconfirmed.

#include <span>
#include <string_view>
#include <vector>

#include "identity/catalogue/catalogue.h"

namespace symbolon::identity {

struct CertificateRow {
  std::string_view label;  // a key of office/certificate/words.h
  std::string_view value;  // a text with placeholders
  // The same for readers of English, in the column beside it: Latin names, and values in English. Empty when
  // the value needs no translation.
  std::string_view english = {};
};

struct CertificateSection {
  std::string_view heading;  // a key of office/certificate/words.h
  std::span<const CertificateRow> rows;
};

std::span<const CertificateSection> SectionsOf(const identity::RecordType& type);

// The attributes that a row prints, in slot order.
std::vector<const Slot*> SlotsOf(const CertificateRow& row, const RecordType& type);

}  // namespace symbolon::identity
