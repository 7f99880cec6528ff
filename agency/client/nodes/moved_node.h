#pragma once
// Finds a node again that no longer answers at the address that a profile knows.

#include <string>

#include "client/profile/profile.h"

namespace symbolon {

// Asks the other voters whether the node with this name has another address by now, or was replaced. Stores what they prove,
// so that the profile's next connection goes there.
bool LearnsOfMove(const ClientProfile& profile, const std::string& name);

}  // namespace symbolon
