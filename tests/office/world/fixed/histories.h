#pragma once
// Histories whose steps and expected results are written out.

#include <string>
#include <vector>

namespace symbolon::world {

class Stage;

struct FixedHistory {
  std::string name;
  void (*play)(Stage&);
};

// Each of these repeats a fault that a random history has found.
std::vector<FixedHistory> Regressions();

// One register sends weekly exports, and nobody overrules it. It is asked only whether an edited mapping is its own,
// and its records follow its rows.
void ASingleRegisterHasAQuietYear(Stage& stage);

}  // namespace symbolon::world
