symbolon_room(lookup DEPENDS symbolon_base)
