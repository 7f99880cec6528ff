symbolon_room(front DEPENDS symbolon_office)
symbolon_cold(symbolon_front)
