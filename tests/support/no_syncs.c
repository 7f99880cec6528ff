// With LD_PRELOAD, this leaves written data in the kernel's cache, where it survives the kill of a process just as well.
// Tests of power cuts use simulated disks.
#include <unistd.h>

int fsync(int file) {
  (void)file;
  return 0;
}

int fdatasync(int file) {
  return fsync(file);
}
