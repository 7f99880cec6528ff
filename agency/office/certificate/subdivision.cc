#include "office/certificate/subdivision.h"

#include <boost/locale/generator.hpp>
#include <boost/locale/message.hpp>
#include <boost/version.hpp>
#include <fstream>
#include <locale>
#include <map>
#include <nlohmann/json.hpp>

namespace symbolon::office {
namespace {

// Some names have another one behind them: "Galicia [Galicia]".
std::map<std::string, Subdivision> ReadSubdivisions() {
  std::map<std::string, Subdivision> parts;
  std::ifstream file("/usr/share/iso-codes/json/iso_3166-2.json");
  const auto all = nlohmann::json::parse(file, nullptr, /*allow_exceptions=*/false);
  if (!all.is_object() || !all.contains("3166-2")) return parts;
  for (const auto& one : all["3166-2"]) {
    const std::string code = one.value("code", ""), name = one.value("name", "");
    std::string parent = one.value("parent", "");
    if (!parent.empty() && parent.find('-') == std::string::npos) parent = code.substr(0, 3) + parent;
    parts[code] = {name.substr(0, name.find(" [")), one.value("type", ""), std::move(parent)};
  }
  return parts;
}

// Translates as the package iso-codes does. Making one reads its file.
const std::locale& TranslatorFor(std::string_view language) {
  thread_local std::map<std::string, std::locale, std::less<>> translators;
  const auto found = translators.find(language);
  if (found != translators.end()) return found->second;
  boost::locale::generator generator;
#if BOOST_VERSION >= 108100
  generator.categories(boost::locale::category_t::message);
#else
  generator.categories(boost::locale::message_facet);
#endif
  generator.add_messages_path("/usr/share/locale");
  generator.add_messages_domain("iso_3166-2");
  return translators.emplace(language, generator(std::string(language) + ".UTF-8")).first->second;
}

}  // namespace

const std::map<std::string, Subdivision>& AllSubdivisions() {
  static const std::map<std::string, Subdivision> all = ReadSubdivisions();
  return all;
}

std::string SubdivisionInWords(std::string_view code, std::string_view language) {
  const auto found = AllSubdivisions().find(std::string(code));
  if (found == AllSubdivisions().end()) return "";
  return boost::locale::translate(found->second.name).str(TranslatorFor(language));
}

}  // namespace symbolon::office
