symbolon_room(provision COLD . DEPENDS symbolon_client symbolon_storage)
