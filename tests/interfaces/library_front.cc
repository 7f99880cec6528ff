// library-front PROFILE PAPER...: the installed library's verdicts, as JSON lines.
#include <symbolon/verifier.h>

#include <iostream>

int main(int argc, char** argv) {
  symbolon::Verifier verifier({.profile = argv[1]});
  for (int i = 2; i < argc; ++i) std::cout << verifier.Check(argv[i]).json << '\n';
}
