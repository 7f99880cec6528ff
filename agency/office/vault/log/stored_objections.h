#pragma once
// Decodes the objections that cases, requests for approval and the audit log store as text.

#include <string>

#include "office/model/objection.h"

namespace symbolon::office {

// Reverses EncodeObjections. Objections of an unknown kind are left out.
Objections DecodeObjections(const std::string& text);

}  // namespace symbolon::office
