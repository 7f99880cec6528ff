#pragma once
// Makes machine-readable zones with correct check digits for tests.

#include <fmt/format.h>

#include <string>

#include "identity/canonical/mrz.h"

namespace symbolon::identity {

struct MadeZone {
  std::string start = "P<THA";  // the document's code and its state
  std::string number = "N1234567", expiry = "340810", nationality = "THA";
  std::string name = "SUK<<MALI", born = "800215", visa_number{};

  // A card gets two lines of 36 characters.
  std::string Text(const char* between = "\n") const {
    const auto checked = [](const std::string& field) { return field + MrzCheckDigit(field); };
    const bool is_card = start[0] != 'P' && start[0] != 'V';
    const std::string own = checked(fmt::format("{:<<9}", number));
    std::string rest = checked(expiry) + (is_card ? std::string(7, '<') : checked(std::string(14, '<')));
    rest += MrzCheckDigit(own + checked(born) + rest);
    if (start[0] == 'V') rest = fmt::format("{}{:<<16}", checked(expiry), visa_number);
    return fmt::format("{:<<{}}{}{}{}{}F{}", start + name, is_card ? 36 : 44, between, own, nationality,
                       checked(born), rest);
  }
};

}  // namespace symbolon::identity
