// Verifies each line of standard input, such as the QR code of a certificate.
//   verify client.toml ""            online
//   verify "" trust.json             offline
//   verify client.toml trust.json    online, and offline when no node answers
#include <symbolon/verifier.h>

#include <iostream>
#include <string>

int main(int argc, char** argv) {
  if (argc != 3) {
    std::cerr << "usage: verify PROFILE TRUST_BUNDLE < codes\n";
    return 2;
  }
  symbolon::VerifierOptions options;
  options.profile = argv[1];
  options.trust_bundle = argv[2];
  symbolon::Verifier verifier(options);

  int exit_code = -1;
  for (std::string code; std::getline(std::cin, code);) {
    const symbolon::Verdict verdict = verifier.Check(code);
    const bool verified = verdict.answer == symbolon::Answer::kVerified;
    std::cout << (verified ? "verified" : "not accepted") << (verdict.offline ? " offline: " : " online: ")
              << verdict.reason << verdict.error << ": " << verdict.sentence << ' ' << verdict.detail << '\n';
    for (const auto& [name, value] : verdict.attributes) std::cout << "  " << name << ": " << value << '\n';
    std::cout << std::endl;
    if (exit_code != 1) exit_code = verified ? 0 : 1;
  }
  return exit_code == 0 ? 0 : 1;  // no code is no success
}
