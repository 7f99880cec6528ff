// library-front PROFILE [PAPER...]: the installed library's verdicts, as JSON lines. Without papers, it reads one from each line
// of its input.
#include <symbolon/verifier.h>

#include <iostream>
#include <string>

int main(int argc, char** argv) {
  symbolon::Verifier verifier({.profile = argv[1]});
  for (int i = 2; i < argc; ++i) std::cout << verifier.Check(argv[i]).json << '\n';
  for (std::string paper; argc == 2 && std::getline(std::cin, paper);)
    std::cout << verifier.Check(paper).json << '\n' << std::flush;
}
