symbolon_room(files DEPENDS symbolon_base)
