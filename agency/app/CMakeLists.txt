symbolon_room(app COLD "^(admin|connectors|notices|operations|papers|publishing|tasks)/" "^(finish_request|table)" ^verifying/lookup
              DEPENDS symbolon_office prometheus-cpp::core)
