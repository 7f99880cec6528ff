// The OpenAPI file, from the .proto file. Its schemas follow the JSON mapping of Protocol Buffers.

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>
#include <string>

#include "app/registering/stored_replies.h"
#include "client/json.h"
#include "identity/catalogue/catalogue.h"
#include "office/model/act.h"
#include "proto/service/service.pb.h"
#include "serve/internal/descriptors.h"
#include "serve/internal/messages.h"
#include "serve/service.h"

namespace symbolon::serve {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

template <typename Part>
std::string CommentOf(const Part& part) {
  google::protobuf::SourceLocation location;
  part.GetSourceLocation(&location);
  return std::string(
      absl::StripAsciiWhitespace(absl::StrReplaceAll(location.leading_comments, {{"\n", ""}})));
}

// The attributes that a caller may give, each with the record types that have it.
Json AttributeSchemas() {
  std::map<std::string, std::set<std::string_view>> types;
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    for (const identity::Slot& slot : type->slots) {
      if (slot.presence != identity::Presence::kReserved && slot.presence != identity::Presence::kDerived)
        types[std::string(slot.name)].insert(type->name);
    }
  }
  Json all = Json::object();
  for (const auto& [name, in] : types)
    all[name] = {{"type", "string"}, {"description", fmt::format("In: {}.", fmt::join(in, ", "))}};
  return all;
}

// A request calls a field `optional` only so that a missing one can be refused. VerifyRequest is the exception: it tells
// an empty challenge or file from none.
void AddRulesOfInput(const Descriptor& message, Json& schema) {
  for (int i = 0; i < message.field_count(); ++i) {
    const FieldDescriptor& field = *message.field(i);
    Json& property = schema["properties"][field.json_name()];
    if (internal::IsRequired(field) && field.message_type() == nullptr && message.name() != "VerifyRequest")
      schema["required"].push_back(field.json_name());
    if (field.name() == "attributes" && field.is_map()) property["properties"] = AttributeSchemas();
    if (field.name() != "ground") continue;
    property["enum"] = office::kGrounds;
    property["enum"].push_back("");
  }
}

// Gathers the schemas that are referred to.
class Schemas {
 public:
  const Json& all() const { return all_; }

  Json Of(const Descriptor& message) {
    if (message.full_name() == "google.protobuf.Timestamp")
      return {{"type", "string"}, {"format", "date-time"}};
    if (message.full_name() == "google.protobuf.Struct")
      return {{"type", "object"}, {"additionalProperties", true}};
    const std::string name = std::string(message.containing_type() ? message.containing_type()->name() : "")
                                 .append(message.name());
    // A message may contain itself.
    if (!seen_.insert(name).second) return Reference(name);
    Json properties = Json::object();
    for (int i = 0; i < message.field_count(); ++i)
      properties[message.field(i)->json_name()] = Of(*message.field(i));
    Json schema = {{"type", "object"}, {"description", CommentOf(message)}, {"properties", properties}};
    if (name.ends_with("Request") || name == "Record") AddRulesOfInput(message, schema);
    return Named(name, std::move(schema));
  }

 private:
  static Json Reference(const std::string& name) { return {{"$ref", "#/components/schemas/" + name}}; }

  Json Named(const std::string& name, Json schema) {
    all_[name] = std::move(schema);
    return Reference(name);
  }

  Json Of(const google::protobuf::EnumDescriptor& choice) {
    std::string description = CommentOf(choice) + "\n";
    Json names = Json::array();
    for (int i = 0; i < choice.value_count(); ++i) {
      names.push_back(choice.value(i)->name());
      description += "\n- `" + std::string(choice.value(i)->name()) + "` " + CommentOf(*choice.value(i));
    }
    return Named(std::string(choice.name()),
                 {{"type", "string"}, {"description", description}, {"enum", names}});
  }

  Json OfOne(const FieldDescriptor& field) {
    switch (field.type()) {
      case FieldDescriptor::TYPE_MESSAGE:
        return Of(*field.message_type());
      case FieldDescriptor::TYPE_ENUM:
        return Of(*field.enum_type());
      case FieldDescriptor::TYPE_BOOL:
        return {{"type", "boolean"}};
      case FieldDescriptor::TYPE_BYTES:
        return {{"type", "string"}, {"format", "byte"}};
      case FieldDescriptor::TYPE_UINT32:
        return {{"type", "integer"}, {"format", "int64"}, {"minimum", 0}};
      case FieldDescriptor::TYPE_UINT64:
        return {{"type", "string"}, {"format", "uint64"}};
      default:
        return {{"type", field.type_name()}};
    }
  }

  Json Of(const FieldDescriptor& field) {
    Json schema = field.is_map()        ? Json{{"type", "object"},
                                        {"additionalProperties", OfOne(*field.message_type()->map_value())}}
                  : field.is_repeated() ? Json{{"type", "array"}, {"items", OfOne(field)}}
                                        : OfOne(field);
    const std::string comment = CommentOf(field);
    if (comment.empty()) return schema;
    if (schema.contains("$ref"))
      schema = {{"allOf", Json::array({schema})}};  // nothing counts beside a reference
    schema["description"] = comment;
    return schema;
  }

  Json all_ = Json::object();
  std::set<std::string> seen_;
};

Json JsonBody(Json schema) {
  return {{"application/json", {{"schema", std::move(schema)}}}};
}

Json OperationOf(const google::protobuf::MethodDescriptor& method, bool has_body, Schemas& schemas) {
  const std::string comment = CommentOf(method);
  const Json error = JsonBody(schemas.Of(*method.file()->FindMessageTypeByName("Error")));
  Json operation = {{"operationId", method.name()},
                    {"tags", Json::array({method.service()->name()})},
                    {"summary", comment.substr(0, comment.find(". "))},
                    {"description", comment}};
  if (has_body)
    operation["requestBody"] = {{"required", true}, {"content", JsonBody(schemas.Of(*method.input_type()))}};
  if (method.input_type()->FindFieldByName("idempotency_key") != nullptr) {
    operation["parameters"] =
        Json::array({{{"name", "Idempotency-Key"},
                      {"in", "header"},
                      {"required", false},
                      {"description", "Stands in for the request's idempotencyKey."},
                      {"schema", {{"type", "string"}, {"maxLength", app::kMaxKeyBytes}}}}});
  }
  operation["responses"] = {
      {"200",
       {{"description", CommentOf(*method.output_type())},
        {"content", JsonBody(schemas.Of(*method.output_type()))}}},
      {"4XX",
       {{"description", "The request is refused. Repeat it only after 408, 409 ABORTED or 429."},
        {"content", error}}},
      {"5XX", {{"description", "The outcome is unknown. Repeat the request."}, {"content", error}}}};
  return operation;
}

}  // namespace

std::string OpenApiText(const std::string& version) {
  const google::protobuf::FileDescriptor& file = internal::CommentedProto();
  Schemas schemas;
  Json paths = Json::object(), tags = Json::array();
  for (int s = 0; s < file.service_count(); ++s) {
    tags.push_back({{"name", file.service(s)->name()}, {"description", CommentOf(*file.service(s))}});
    for (int m = 0; m < file.service(s)->method_count(); ++m) {
      const google::protobuf::MethodDescriptor& method = *file.service(s)->method(m);
      const std::string& post = method.options().GetExtension(service::v1::post);
      const std::string& get = method.options().GetExtension(service::v1::get);
      if (!post.empty()) paths[post]["post"] = OperationOf(method, true, schemas);
      if (!get.empty()) paths[get]["get"] = OperationOf(method, false, schemas);
    }
  }
  const Json info = {
      {"title", "Symbolon"},
      {"version", version},
      {"description", "Verify papers and publish records. A client certificate may stand in for the token."},
      {"license", {{"name", "Apache-2.0"}, {"url", "https://www.apache.org/licenses/LICENSE-2.0"}}}};
  const Json document = {{"openapi", "3.0.3"},
                         {"info", info},
                         {"servers", Json::array({{{"url", "/"}}})},
                         {"security", Json::array({{{"token", Json::array()}}})},
                         {"tags", tags},
                         {"paths", paths},
                         {"components",
                          {{"securitySchemes", {{"token", {{"type", "http"}, {"scheme", "bearer"}}}}},
                           {"schemas", schemas.all()}}}};
  return document.dump(2) + "\n";
}

}  // namespace symbolon::serve
