symbolon_room(front COLD . DEPENDS symbolon_office)
