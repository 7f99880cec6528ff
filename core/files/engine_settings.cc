#include "files/engine_settings.h"

#include <absl/cleanup/cleanup.h>
#include <openssl/conf.h>
#include <openssl/err.h>

#include "base/openssl.h"

namespace symbolon::files {

// The sections lead to each other as in config(5ssl), "Engine Configuration".
std::string Pkcs11EngineSetting(const char* name) {
  const Owned<CONF, NCONF_free> settings(NCONF_new(nullptr));
  char* const file = CONF_get1_default_config_file();
  const absl::Cleanup end = [file] {
    OPENSSL_free(file);
    ERR_clear_error();
  };
  if (!settings || file == nullptr || NCONF_load(settings.get(), file, nullptr) != 1) return "";
  const auto get = [&](const std::string& section, const char* key, const char* otherwise = "") {
    const char* const value = NCONF_get_string(settings.get(), section.c_str(), key);
    return std::string(value == nullptr ? otherwise : value);
  };
  const auto* const engines =
      NCONF_get_section(settings.get(), get(get("default", "openssl_conf"), "engines").c_str());
  for (int i = 0; i < sk_CONF_VALUE_num(engines); ++i) {
    const CONF_VALUE* const engine = sk_CONF_VALUE_value(engines, i);
    if (get(engine->value, "engine_id", engine->name) == "pkcs11") return get(engine->value, name);
  }
  return "";
}

}  // namespace symbolon::files
