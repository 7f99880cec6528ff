symbolon_room(app
              COLD admin connectors notices operations papers publishing tasks
                   core/lapsed_requests.cc core/request_watch.cc finish_request.cc table.cc
                   verifying/file_papers.cc verifying/lookup_table.cc verifying/lookups.cc
              DEPENDS symbolon_office prometheus-cpp::core)
